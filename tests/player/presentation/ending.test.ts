import { describe, expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { planOf } from '#model';
import { endingAt, narrateRun, runCostsAt, stopTimesOf } from '#presentation';
import { playFrom, press, startOf, type Stop } from './support/playthrough.ts';

const HOUR = 3_600_000;

/** Plays actions that are a minute apart. */
const play = (scenario: string, ...actions: readonly string[]): Stop =>
  playFrom(startOf(scenario, ...actions.map((action, index) => `${index}m ${action}`)));

const elapsed = ({ run, at }: Stop): number => at - run.plan.scenario.start;

describe('the main button does what an administrator would', () => {
  test.each([
    ['scc-two-nodes', 'power-off NODE1', ['power-on NODE1']],
    ['lcr', 'fail E-copy', ['repair E-copy', 'seed-copy SG1']],
    ['lcr', 'fail E', ['activate-copy SG1', 'repair E', 'seed-copy SG1']],
    ['lcr', 'fail L', ['activate-copy SG1', 'repair L', 'seed-copy SG1']],
    ['lcr', 'cut SERVER1.path-1', ['mend SERVER1.path-1', 'bring-online SG1']],
    ['lcr', 'fill L 160kB', ['free L 2GB', 'bring-online SG1', 'schedule-backups L']],
    ['ccr', 'fail E', ['move EXMBX NODE2', 'repair E', 'seed-copy SG1']],
    ['one-server', 'crash information-store', ['bring-online information-store']],
    [
      'one-server',
      'fill L 160kB',
      ['free L 2GB', 'bring-online mailbox-database', 'schedule-backups L'],
    ],
    [
      'one-server',
      'fail L',
      ['repair L', 'restore-backup mailbox-database', 'back-up mailbox-database'],
    ],
  ])('%s, %s: %j', (scenario, fault, repairs) => {
    let stop = play(scenario, fault);
    for (const action of repairs) {
      expect(stop.ending.next?.action).toBe(action);
      stop = press(stop, action);
    }
    expect(stop.ending).toMatchObject({
      state: 'repaired',
      warning: '',
      partNames: [],
      canContinue: false,
    });
    expect(stop.run.isRestored).toBe(true);
  });
});

test.each([
  ['scc-two-nodes', ['power-off NODE1'], 'restored', /NODE2 took over.*No spare node/],
  ['scc-two-nodes', ['cut private'], 'tolerated', /private network.*public network/],
  ['scc-two-nodes', ['fail array'], 'down', /Both nodes need the failed disk array/],
  [
    'scc-two-nodes',
    ['crash information-store'],
    'restored',
    /Information Store crashed.*restarted/,
  ],
  ['one-server', ['fail array', 'repair array'], 'down', /disks work again.*must be mounted/],
  [
    'one-server',
    ['hang SERVER1', 'fail E', 'wake SERVER1'],
    'down',
    /failed disk.*restore the backup/,
  ],
  ['one-server', ['fail L'], 'down', /Keep a copy of the database file/],
  ['one-server', ['fill L 160kB'], 'down', /backup truncates/],
  ['lcr', ['fail E'], 'down', /never activates the passive copy automatically/],
  ['lcr', ['fail E-copy', 'repair E-copy'], 'tolerated', /must be reseeded.*no second copy/],
  ['lcr', ['suspend-copy SG1'], 'tolerated', /5 uncopied logs/],
  ['lcr', ['purge-mailbox SG1'], 'damaged', /from the passive copy too/],
  ['lcr-night', ['write SG1'], 'changed', /reached the passive copy after 15 min/],
  ['ccr', ['power-off NODE1'], 'restored', /Two messages.*one draft/],
  ['ccr', ['fail share'], 'tolerated', /If NODE1 or NODE2 fails now, mail stops/],
  ['lcr', ['purge-mailbox SG1', 'purge-mailbox SG1'], 'damaged', /the mailboxes from/],
  ['dag-late', ['purge-mailbox DB1'], 'damaged', /from the lagged copy too/],
  ['scc-two-nodes', ['power-off NODE1', 'power-off NODE2'], 'down', /Both nodes are powered off/],
  ['scc-two-nodes', ['fail Q', 'fail L'], 'down', /log disk L.*Also, the quorum disk/],
  ['lcr', ['suspend-copy SG1', 'fail L', 'activate-copy SG1'], 'restored', /suspension/],
  ['ag-no-witness', ['power-off SQL2'], 'down', /no quorum/],
])('%s after %j is %s, and says %s', (scenario, actions, state, text) => {
  const { ending } = play(scenario, ...actions);
  expect(ending.state).toBe(state);
  expect(
    [ending.headline, ending.cause, ending.detail, ending.warning, ending.why].join(' '),
  ).toMatch(text);
});

test.each([
  ['lcr', ['power-off SERVER1', 'fail E'], /SERVER1 lost power and database disk E failed/],
  ['scc-two-nodes', ['fail Q', 'fail L'], /quorum disk and log disk L failed/],
])('the recovery of %s from %j names both failures', (scenario, faults, text) => {
  let stop = play(scenario, ...faults);
  while (stop.ending.state === 'down' && stop.ending.next)
    stop = press(stop, stop.ending.next.action);
  expect(stop.ending.cause).toMatch(text);
});

test('CCR offers the lossy move as well as the repair of the storage', () => {
  const { next, alternative } = play('ccr', 'fail disks-1').ending;
  expect([next?.action, alternative?.action]).toEqual(['repair disks-1', 'move EXMBX NODE2']);
  expect(next?.cost).toContain('no data loss');
  expect(alternative?.cost).toContain('loses 1 draft');
});

test.each([
  [[], 'already-so'],
  [['fill L 160kB'], 'no-space'],
])('scheduling backups after %j is refused with %s', (faults, code) => {
  const { refusals } = play('one-server', ...faults, 'schedule-backups L').run.execution;
  expect(refusals).toMatchObject([{ reason: { code } }]);
});

test('a button promises nothing about data that the model does not simulate', () => {
  const scenario = loadScenario('scc-two-nodes');
  const groups = scenario.groups.map((group) => ({
    ...group,
    resources: group.resources.filter(({ type }) =>
      ['physical-disk', 'ip-address', 'network-name'].includes(type),
    ),
  }));
  const run = narrateRun({ plan: planOf({ ...scenario, groups }), actions: [] });
  const { ending } = press({ run, at: scenario.start }, 'fail E');
  expect(ending).toMatchObject({ state: 'down', next: { action: 'repair E' } });
  expect(JSON.stringify(ending)).not.toMatch(/data loss|\bmail\b/i);
});

test('a small earlier loss does not hide the mail that a restore would lose', () => {
  const { run, at } = ['activate-copy SG1', 'fail L-copy'].reduce(press, play('lcr', 'fail L'));
  expect(runCostsAt(run, run.frameAt(at)).data?.additionalLoss).toMatch(/of mail at risk/);
});

describe('playback stops', () => {
  test.each(['power-off SERVER1', 'cut public'])(
    'at once after %s, with or without LCR',
    (fault) => {
      const stops = [play('one-server', fault), play('lcr', fault)];
      expect(stops.map(elapsed)).toEqual([1_000, 1_000]);
    },
  );

  test('at a decision, from which it can continue', () => {
    const stop = play('scr', 'purge-mailbox SG1');
    expect(elapsed(stop) / HOUR).toBeCloseTo(5);
    expect(stop.ending).toMatchObject({ canContinue: true, next: { action: 'suspend-copy SG1' } });
    expect(elapsed(playFrom(stop)) / HOUR).toBeCloseTo(24, 1);
  });

  test.each(['fail L', 'cut public', 'lose private 30%'])(
    'only once after %s, whose retries or bursts change nothing',
    (fault) => {
      const { run, at, ending } = play('scc-two-nodes', fault);
      expect([stopTimesOf(run), ending.canContinue]).toEqual([[at], false]);
    },
  );

  test('nowhere in a run without actions', () => {
    expect(stopTimesOf(startOf('lcr').run)).toEqual([]);
  });

  test('at the same instant from any earlier position', () => {
    const { run, at } = play('scc-two-nodes', 'power-off NODE1');
    expect(playFrom({ run, at: at - 30_000 }).at).toBe(at);
  });
});

test('an early ending ignores later actions, and gives no verdict during a failover', () => {
  const { run, at } = startOf('scc-two-nodes', '0s power-off NODE1', '4h fail array');
  expect(endingAt(run, at + 10_000)).toMatchObject({ state: 'unfinished', next: null });
  expect(endingAt(run, at + HOUR)).toEqual({
    ...play('scc-two-nodes', 'power-off NODE1').ending,
    next: expect.objectContaining({ action: 'power-on NODE1', readyAt: at + HOUR + 1 }),
    canContinue: true,
  });
});

test('a script that would only press the main button does not offer to continue', () => {
  const { run, at } = startOf('scc-two-nodes', '0s power-off NODE1', '4h power-on NODE1');
  expect(endingAt(run, at + HOUR)).toMatchObject({
    canContinue: false,
    next: { action: 'power-on NODE1' },
  });
});
