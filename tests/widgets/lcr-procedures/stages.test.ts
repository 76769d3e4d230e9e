import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { copyOf } from '#widgets/lcr-procedures/derived-states.ts';
import { LCR_STAGES } from '#widgets/lcr-procedures/index.ts';
import type { Stage, WalkthroughState } from '#widgets/stages.ts';
import { outputOf, stageOf } from '#widgets/walkthrough/index.ts';

const source = { scenario: loadBuiltInScenario('lcr'), set: LCR_STAGES };
const stage = (name: string): Stage => stageOf(source, { stage: name });
const played = (result: Stage): WalkthroughState[] => [
  ...(result.precedingStates?.() ?? []),
  result,
];
const sidesOf = (state: WalkthroughState) => copyOf(state).logShipping.sides;
const logNumbersOf = (state: WalkthroughState, side: 0 | 1): number[] =>
  sidesOf(state)[side].logs.map(({ log }) => log);
const lettersOf = (state: WalkthroughState): string[] =>
  sidesOf(state).map(({ role, database, logDisk }) =>
    `${role} ${database.disk.letter}${logDisk.letter}`.trim(),
  );

test('enabling LCR seeds empty disks, with no earlier copy or suspension (TechNet aa995973)', () => {
  const states = played(stage('seeding'));
  expect([...new Set(states.map((state) => copyOf(state).status))]).toEqual([
    'Disabled',
    'Seeding',
  ]);
  expect(states.flatMap((state) => sidesOf(state)[1].logs)).toEqual([]);
  expect(lettersOf(stage('not-enabled'))).toEqual(['active E:L:', 'spare F:M:']);
});

test('a new copy lacks the logs that were written during seeding, and has received none', () => {
  const { copySeedDuration, logGenerationPeriod } = source.scenario.parameters;
  const state = stage('simple-behind');
  expect(copyOf(state).copyQueueLength).toBe(copySeedDuration / logGenerationPeriod);
  expect(copyOf(state).logShipping).toMatchObject({ link: 'absent', transit: null });
  expect(logNumbersOf(state, 1)).toEqual([]);
});

test.each(['seeded', 'verified', 'disk-failed', 'resumed', 'reseeded'])(
  'the copy is healthy and up to date at %s',
  (name) => {
    expect(outputOf(source, 'copy', stage(name))).toBe(
      'SummaryCopyStatus : Healthy\nCopyQueueLength   : 0\nReplayQueueLength : 0',
    );
  },
);

test.each([0, 1] as const)('the newest log number on side %i never goes down', (side) => {
  // Activation in place is an alternative, which returns to the same failure.
  const newest = Object.keys(LCR_STAGES.stages)
    .filter((name) => !name.endsWith('-in-place'))
    .flatMap((name) => logNumbersOf(stage(name), side).slice(-1));
  expect(newest).toEqual(newest.toSorted((a, b) => a - b));
});

test('a slow copy stays healthy, and its output reports the queue in the diagram', () => {
  const state = stage('falling-behind');
  const { copyQueueLength } = copyOf(state);
  expect(copyQueueLength).toBeGreaterThan(3);
  expect(outputOf(source, 'copy', state)).toContain(
    `Healthy\nCopyQueueLength   : ${copyQueueLength}\n`,
  );
});

test.each(['restored', 'letters-swapped', 'restored-in-place'])(
  'at %s, the last log is copied and replication has ended, but nothing is mounted (TechNet aa996024)',
  (name) => {
    const state = stage(name);
    const lastLog = sidesOf(state)[1].logs.at(-1);
    expect(logNumbersOf(state, 1)).toEqual(logNumbersOf(stage('disk-failed'), 0));
    expect(lastLog?.state).not.toBe('missing');
    expect(copyOf(state).logShipping.link).toBe('ended');
    expect(state.frame.displayedService).toBe('down');
    expect(outputOf(source, 'mounted', state)).toBe('Mounted : False');
  },
);

test.each([
  ['mounted', ['former', 'active E:L:']],
  ['mounted-in-place', ['former E:L:', 'active F:M:']],
])('%s has the drive letters of its method throughout (TechNet aa998823)', (name, letters) => {
  for (const state of played(stage(name))) expect(lettersOf(state)).toEqual(letters);
  expect(outputOf(source, 'mounted', stage(name))).toBe('Mounted : True');
});

test.each(['restored', 'letters-swapped', 'mounted', 'restored-in-place', 'mounted-in-place'])(
  'at %s, the old logs are still intact',
  (name) => {
    expect(logNumbersOf(stage(name), 0)).toEqual(logNumbersOf(stage('disk-failed'), 0));
    expect(sidesOf(stage(name))[0].logs.filter(({ state }) => state !== 'safe')).toEqual([]);
  },
);

test('the new copy is seeded onto F, while the disk that became E stays mounted', () => {
  const state = stage('new-copy');
  const [target, live] = sidesOf(state);
  expect(lettersOf(state)).toEqual(['passive F:M:', 'active E:L:']);
  expect(target.database.seedProgress).toBeGreaterThan(0);
  expect(live.database).toMatchObject({
    isMounted: true,
    seedProgress: null,
    disk: { id: 'E-copy' },
  });
});

test('reseeding empties a suspended copy (TechNet aa998853)', () => {
  const [before, first] = played(stage('reseeding')).map(copyOf);
  expect(before).toMatchObject({ status: 'Suspended', hasPassiveCopy: true });
  expect(first?.logShipping.sides[1]).toMatchObject({ logs: [], database: { seedProgress: 0 } });
});

test('a command in a scripted run plays from the instant before it, and stops before the next', () => {
  const copies = played(stageOf(source, { run: 'suspend-and-resume', from: '0s', at: '59s' })).map(
    copyOf,
  );
  expect([...new Set(copies.map(({ status }) => status))]).toEqual(['Healthy', 'Suspended']);
  expect([...new Set(copies.map(({ copyQueueLength }) => copyQueueLength))]).toEqual([
    0, 1, 2, 3, 4,
  ]);
});
