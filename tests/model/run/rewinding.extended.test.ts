// Rewinding replays from a snapshot, and must give the same state as the original run.
import { expect, test } from 'vitest';
import { createWorldReader, execute, worldAt, type Execution } from '#model';
import { cluster } from '../support/cluster.ts';
import { START } from '../support/scenario.ts';

const eightNodeScript = cluster({ nodes: 8, mailboxServers: 4, publicRole: 'client' }).do(
  '0s power-off NODE1',
  '40s hang NODE2',
  '70s wake NODE2',
  '2m power-on NODE1',
  '3m cut NODE3.private',
  '5m mend NODE3.private',
);

/** Returns the simulation state at an instant, without its cached derived data. */
function stateAt(execution: Execution, at: number): object {
  return { ...worldAt(execution, at), known: null };
}

test('replaying from a snapshot gives the same state as replaying from the start', () => {
  const execution = eightNodeScript.run().execution;
  expect(execution.snapshots.length).toBeGreaterThan(1);
  const withoutSnapshots: Execution = { ...execution, snapshots: [] };
  const instants = execution.occurrences.map(({ at }) => at);
  for (const at of new Set([...instants, ...instants.map((instant) => instant + 700)]))
    expect(stateAt(execution, at)).toEqual(stateAt(withoutSnapshots, at));
});

test('a world reader agrees with a replay in both directions, and leaves its earlier results intact', () => {
  const { execution } = eightNodeScript.run();
  const instants = [...new Set(execution.occurrences.flatMap(({ at }) => [at - 1, at]))];
  const visits = [...instants, ...instants.toReversed(), execution.steadyAt];
  const readWorld = createWorldReader(execution);
  expect(visits.map(readWorld)).toEqual(visits.map((at) => worldAt(execution, at)));
});

test('continuing a run does not modify its earlier snapshots', () => {
  const { plan, actions } = eightNodeScript;
  const partialRun = execute({ plan, actions }, START + 100_000);
  const fullRun = execute({ plan, actions });
  for (const [index, { at, world }] of partialRun.snapshots.entries()) {
    expect(fullRun.snapshots[index]?.at).toBe(at);
    expect(fullRun.snapshots[index]?.world).toEqual(world);
  }
});
