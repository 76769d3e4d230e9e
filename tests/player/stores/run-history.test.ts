import { expect, test } from 'vitest';
import { displayedEventKinds, createTestSimulation } from './support/simulation.ts';

test('acting after rewinding starts a new run and keeps the earlier run in the history', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const powerOffAt = simulation.$view.get().cursor;
  simulation.seek(powerOffAt + 30_000);
  simulation.seek(powerOffAt + 2_000);
  simulation.act('cut private');

  const { history, cursor } = simulation.$view.get();
  expect(cursor).toBe(powerOffAt + 2_001);
  expect(history.branches).toHaveLength(2);
  expect(history.current).toBe(1);
  expect(displayedEventKinds(simulation)).toEqual(
    expect.arrayContaining(['node-powered-off', 'network-cut']),
  );
});

test('showBranch switches back to an earlier run and remembers how much of it was played', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.seek(simulation.$view.get().cursor + 30_000);
  const { seenUntil } = simulation.$view.get();
  simulation.seek(seenUntil - 29_000);
  simulation.act('cut private');

  simulation.showBranch(0);
  expect(displayedEventKinds(simulation)).not.toContain('network-cut');
  expect(simulation.$view.get().seenUntil).toBe(seenUntil);
  simulation.showBranch(1);
  expect(displayedEventKinds(simulation)).toContain('network-cut');
});

test('a second action adds no entry to the run history if the rest of the current run has not been played yet', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.act('power-off NODE2');
  expect(simulation.$view.get().history.branches).toHaveLength(1);
  expect(simulation.$view.get().frame.owner).toBe('none');
});

test('startOver adds one empty run to the history, even when it is called twice', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  simulation.startOver();
  simulation.startOver();
  const { history, frame, narratedRun } = simulation.$view.get();
  expect(history.branches).toHaveLength(2);
  expect(frame.phase).toBe('rest');
  expect(narratedRun.firstActionAt).toBeNull();
  simulation.showBranch(0);
  expect(displayedEventKinds(simulation)).toContain('node-powered-off');
});

test('the same actions produce the same diagram regardless of earlier runs', () => {
  const fresh = createTestSimulation();
  fresh.act('power-off NODE1');
  fresh.seek(fresh.$view.get().cursor + 20_000);

  const reused = createTestSimulation();
  reused.act('cut public');
  reused.seek(reused.$view.get().cursor + 50_000);
  reused.startOver();
  reused.act('power-off NODE1');
  reused.seek(reused.$view.get().cursor + 20_000);
  expect(reused.$view.get().frame).toEqual(fresh.$view.get().frame);
});
