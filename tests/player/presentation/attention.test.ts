import { describe, expect, test } from 'vitest';
import { loadBuiltInScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';
import {
  emphasisOf,
  DIAGRAM_LAYERS,
  keyMomentsOf,
  endingAt,
  layersLeftWithheld,
  layersOfActions,
  layersOfEvent,
  layersOfFocus,
  sentenceFor,
  stopTimesOf,
  partsNamed,
} from '#presentation';

const runOf = (scenario: string, ...actions: string[]) =>
  runTimedActions(planOf(loadBuiltInScenario(scenario)), actions);
const frameAt = (run: ReturnType<typeof runOf>, seconds: number) =>
  run.frameAt((run.firstActionAt ?? run.plan.scenario.start) + seconds * 1_000);

describe('names', () => {
  test('“database” and “logs” mean the disks of whichever copy is active', () => {
    const run = runOf('lcr', '0s fail E', '10m activate-copy SG1');
    const disksAt = (seconds: number) =>
      ['database', 'logs'].flatMap((name) => partsNamed(frameAt(run, seconds), name));
    expect(disksAt(1)).toEqual(['E', 'L']);
    expect(disksAt(900)).toEqual(['E-copy', 'L-copy']);
  });

  test('“active node” follows a failover', () => {
    const run = runOf('scc-two-nodes', '0s power-off NODE1');
    expect(partsNamed(frameAt(run, 50), 'active node')).toEqual(['NODE2']);
  });

  test('a name that the design does not have stands for nothing', () => {
    const frame = frameAt(runOf('scc-two-nodes'), 0);
    expect(['passive copy', 'copy queue'].flatMap((name) => partsNamed(frame, name))).toEqual([]);
  });
});

describe('focus', () => {
  test('nothing stands out without a step or a name, even while a log travels', () => {
    const frame = frameAt(runOf('lcr'), 5.3);
    expect(frame.copy?.logShipping.transit?.stage).toBe('copy');
    expect(emphasisOf(frame)).toEqual([]);
  });

  test('a failed disk is the subject, not its server', () => {
    expect(emphasisOf(frameAt(runOf('lcr', '0s fail L'), 0))).toEqual(['L']);
  });

  test('a storage group means its link and its uncopied logs', () => {
    const focus = emphasisOf(frameAt(runOf('lcr', '0s suspend-copy SG1'), 30));
    expect(focus).toEqual(expect.arrayContaining(['SG1', 'current log', 'log at risk']));
  });

  test('names replace the step’s subject', () => {
    const frame = frameAt(runOf('scc-two-nodes', '0s power-off NODE1'), 39);
    expect(emphasisOf(frame).toSorted()).toEqual(['E', 'mailbox-database']);
    expect(emphasisOf(frame, ['users'])).toEqual(['users']);
  });
});

test.each([
  ['lcr', ['0s fail E'], []],
  ['lcr', ['0s fail L'], []],
  ['lcr', ['0s fail L', '10m activate-copy SG1'], []],
  ['lcr', ['0s crash information-store'], ['logs', 'resources']],
  ['lcr', ['0s stop-service replication'], ['shipping']],
  ['lcr', ['0s suspend-copy SG1'], ['queues']],
  ['lcr', ['0s damage-log SG1'], ['shipping']],
  ['lcr', ['0s remove-log SG1 open'], ['shipping', 'resources']],
  [
    'scc-two-nodes',
    ['0s power-off NODE1'],
    ['cluster', 'locks', 'name', 'heartbeats', 'networks', 'quorum', 'resources'],
  ],
  [
    'scc-two-nodes',
    ['0s cut NODE1.public'],
    ['transport', 'locks', 'name', 'networks', 'resources'],
  ],
  ['scc-two-nodes', ['0s cut private'], ['transport', 'cluster', 'heartbeats', 'networks']],
  ['scc-two-nodes', ['0s fail Q'], ['cluster', 'locks', 'quorum']],
  // Microsoft, "Mechanics and guidelines of lease, cluster, and health check timeouts": the lease
  // and the health check monitor only the primary replica, and the lease has its own thread.
  ['ag-three-replicas', ['0s hang-service SQL2.sql'], ['session']],
  ['ag-three-replicas', ['0s hang-service SQL1.sql', '9.5s wake SQL1.sql'], ['lease']],
  ['ag-three-replicas', ['0s hang-check SQL1.sql', '30s wake SQL1.sql'], ['health-check']],
])('in %s, the key moments and ending of %j reveal only %j', (scenario, actions, revealed) => {
  const run = runOf(scenario, ...actions);
  const from = run.firstActionAt ?? 0;
  const until = stopTimesOf(run)[0] ?? run.end;
  const shown = [...keyMomentsOf(run, { from, until }), endingAt(run, until)];
  const withheld = layersLeftWithheld(
    DIAGRAM_LAYERS,
    shown.flatMap(({ layers }) => layers),
  );
  expect(layersLeftWithheld(DIAGRAM_LAYERS, withheld)).toEqual(revealed);
});

test.each([
  ['scc-two-nodes', '0s power-off NODE1', []],
  ['scc-two-nodes', '0s fail Q', ['cluster', 'quorum']],
  ['ccr', '0s power-off NODE1', []],
  ['ccr', '0s fail share', ['cluster', 'quorum']],
  ['ccr', '0s stop-service NODE2.replication', ['shipping']],
])('in %s, "%s" overrides an author’s hide of only %j', (scenario, action, layers) => {
  const { plan, execution, firstActionAt, end } = runOf(scenario, action);
  expect([...new Set(layersOfActions(plan, execution.occurrences, end))]).toEqual(layers);
  expect(layersOfActions(plan, execution.occurrences, (firstActionAt ?? 0) - 1)).toEqual([]);
});

test.each([
  ['scc-two-nodes', 'Q', ['cluster', 'quorum']],
  ['scc-two-nodes', 'quorum disk', ['cluster', 'quorum']],
  ['scc-two-nodes', 'private network', ['networks']],
  ['scc-two-nodes', 'heartbeat', ['heartbeats', 'networks']],
  ['scc-two-nodes', 'disk lock', ['locks']],
  ['scc-two-nodes', 'database', []],
  ['scc-two-nodes', 'network name', ['name']],
  ['scc-two-nodes', 'NODE1.public', []],
  ['ccr', 'vote', ['cluster', 'votes']],
  ['ccr', 'witness', ['cluster', 'votes']],
  ['lcr', 'replication service', ['shipping']],
  ['lcr', 'information store', ['logs']],
  ['ag-three-replicas', 'vote', ['votes']],
  ['ag-three-replicas', 'lease', ['lease']],
  ['ag-three-replicas', 'health check timeout', ['health-check']],
])('in %s, a focus on "%s" draws the layers %j', (scenario, name, layers) => {
  const run = runOf(scenario);
  expect(layersOfFocus(run.plan, frameAt(run, 0), name)).toEqual(layers);
});

test.each([
  ['lcr', ['0s fail L', '10m activate-copy SG1']],
  ['lcr', ['0s purge-mailbox SG1']],
  ['lcr-night', ['0s write SG1']],
  ['ccr', ['0s power-off NODE1', '10m power-on NODE1']],
  ['scr', ['0s purge-mailbox SG1', '5h suspend-copy SG1']],
])('in %s, no event of %j names a log before the numbers are revealed', (scenario, actions) => {
  const { plan, execution } = runOf(scenario, ...actions);
  const { occurrences } = execution;
  // `layers.css` hides the numbers only while both of these layers are withheld.
  const revealedAt = occurrences.findIndex((event) =>
    layersOfEvent(plan, event).some((layer) => layer === 'shipping' || layer === 'queues'),
  );
  const sentences = occurrences
    .slice(0, revealedAt === -1 ? undefined : revealedAt)
    .map((event) => sentenceFor(plan, event));
  expect(sentences).not.toEqual([]);
  for (const { text, why } of sentences) expect(`${text} ${why}`).not.toMatch(/\blog \d/i);
});
