import { expect, test } from 'vitest';
import { createRunComparisonStore, type RunComparisonStore, type ComparisonView } from '#stores';
import { FakeFrameScheduler } from './support/fake-frame-scheduler.ts';
import { createTestSimulation } from './support/simulation.ts';

/** Performs two actions in separate runs and seeks to the end of each. */
function setUpTwoRuns(first: string, second: string) {
  const simulation = createTestSimulation();
  const frames = new FakeFrameScheduler();
  const comparison = createRunComparisonStore(simulation, frames);
  simulation.act(first);
  simulation.seek(Number.MAX_SAFE_INTEGER);
  const couldOpen = comparison.canOpen();
  simulation.startOver();
  simulation.act(second);
  simulation.seek(Number.MAX_SAFE_INTEGER);
  return { simulation, comparison, frames, couldOpen };
}

function currentComparisonView({ $view }: RunComparisonStore): ComparisonView {
  const view = $view.get();
  if (!view) throw new Error('no comparison is open');
  return view;
}

test('a comparison cannot be opened until there are two runs', () => {
  const { comparison, couldOpen } = setUpTwoRuns('power-off NODE1', 'move EXMBX NODE2');
  expect(couldOpen).toBe(false);
  expect(comparison.canOpen()).toBe(true);
});

test('when a power cut is compared with a planned move, the differences per outage phase add up to the difference in downtime', () => {
  const { comparison } = setUpTwoRuns('power-off NODE1', 'move EXMBX NODE2');
  comparison.open();
  const { headline, rows, sum, seconds, shared } = currentComparisonView(comparison).difference;
  const [powerCutSeconds = 0, moveSeconds = 0] = seconds.map((duration) => duration ?? 0);
  expect(powerCutSeconds).toBeGreaterThan(moveSeconds);
  expect(headline).toContain(`${powerCutSeconds - moveSeconds} s more mail downtime`);
  expect(rows.reduce((all, row) => all + (row.seconds ?? 0), 0)).toBe(
    powerCutSeconds - moveSeconds,
  );
  expect(sum?.seconds).toBe(powerCutSeconds - moveSeconds);
  expect([...rows, sum].map((row) => `${row?.amount} ${row?.text}`)).toEqual([
    expect.stringMatching(
      /^\+\d+ s Unlike run B, run A spent time detecting the failure and confirming/,
    ),
    expect.stringMatching(/^−\d+ s Run A spent no time stopping resources cleanly\.$/),
    '0 s No difference in the time spent bringing resources online and starting services.',
    expect.stringMatching(/^\+\d+ s Run A spent more time mounting the database\.$/),
    `+${powerCutSeconds - moveSeconds} s In total, run A had ${powerCutSeconds} s of mail downtime and run B had ${moveSeconds} s.`,
  ]);
  expect(shared).toHaveLength(1);
});

test('the comparison table shows an unresolved outage as ongoing and omits the total row', () => {
  const { comparison } = setUpTwoRuns('fail array', 'power-off NODE1');
  comparison.open();
  const { headline, rows, sum } = currentComparisonView(comparison).difference;
  expect(headline).toBe('The service is fully online after run B, but not after run A');
  expect(rows[0]?.amount).toBe('Ongoing');
  expect(sum).toBeNull();
});

test('two compared runs are aligned on their first action and play together', () => {
  const { comparison, frames } = setUpTwoRuns('power-off NODE1', 'move EXMBX NODE2');
  comparison.open();
  comparison.seek(15_000);
  const { frames: comparedFrames, difference } = currentComparisonView(comparison);
  expect(comparedFrames.map(({ service }) => service)).toEqual(['down', 'coming-back']);
  comparison.nextDifference();
  expect(currentComparisonView(comparison).at).toBeGreaterThan(15_000);
  comparison.play();
  frames.paintUntilIdle();
  expect(currentComparisonView(comparison).at).toBe(currentComparisonView(comparison).end);
  expect(currentComparisonView(comparison).frames.map(({ owner }) => owner)).toEqual([
    'NODE2',
    'NODE2',
  ]);
  expect(difference.names).toEqual(['You power off NODE1', 'You move EXMBX to NODE2']);
});

test('compared runs with the same actions are labelled with the timing of those actions', () => {
  const simulation = createTestSimulation('ag-three-replicas');
  const comparison = createRunComparisonStore(simulation);
  for (const id of ['freeze-25', 'freeze-15']) simulation.playScriptedRun(id);
  comparison.open();
  expect(currentComparisonView(comparison).difference.names).toEqual([
    'You freeze SQL1, then you unfreeze SQL1 after 25 s',
    'You freeze SQL1, then you unfreeze SQL1 after 15 s',
  ]);
});

test('showOnly closes the comparison and continues one run from the same playback position', () => {
  const { simulation, comparison } = setUpTwoRuns('power-off NODE1', 'move EXMBX NODE2');
  comparison.open();
  comparison.seek(15_000);
  comparison.showOnly(0);
  expect(comparison.$view.get()).toBeNull();
  const { cursor, narratedRun, frame } = simulation.$view.get();
  expect(cursor - (narratedRun.firstActionAt ?? 0)).toBe(15_000);
  expect(frame.service).toBe('down');
});

test('a new action closes the comparison', () => {
  const { simulation, comparison } = setUpTwoRuns('power-off NODE1', 'move EXMBX NODE2');
  comparison.open();
  simulation.act('cut private');
  expect(comparison.$view.get()).toBeNull();
});
