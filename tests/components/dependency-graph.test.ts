import { loadScenario, runTimedActions, staticDiagramFrameAt } from '#authoring';
import {
  dependencyGraphOf,
  type DependencyGraph,
} from '#components/shared/static-diagram/dependency-graph.ts';
import { describeDuration, planOf } from '#model';
import { resourceHistoriesAt } from '#widgets/failover-steps/index.ts';
import { expect, test } from 'vitest';

const scenario = 'scc-two-nodes';

function graphAt(at: string): DependencyGraph {
  const { nodes, clusteredServer } = staticDiagramFrameAt({
    scenario,
    run: 'pull-the-plug',
    at,
  }).frame;
  return dependencyGraphOf(nodes[clusteredServer.ownerIndex]?.resources ?? []);
}

test('the graph has one arrow for each dependency in the scenario', () => {
  const { groups, subject } = loadScenario(scenario);
  const dependencies = (groups.find(({ id }) => id === subject)?.resources ?? []).flatMap(
    ({ id, dependsOn }) => dependsOn.map((dependency) => `${dependency} → ${id}`),
  );
  const arrows = graphAt('22s').arrows.map(({ from, to }) => `${from.id} → ${to.id}`);
  expect(arrows).toHaveLength(6);
  expect(arrows.toSorted()).toEqual(dependencies.toSorted());
});

test('a resource waits only for the dependencies that are not online yet', () => {
  const databaseStateAt = (at: string): string | undefined =>
    graphAt(at).resources.find(({ box }) => box.id === 'mailbox-database')?.state;
  expect(databaseStateAt('22s')).toBe('waits for Information Store');
  expect(databaseStateAt('5m')).toBe('online');
});

test.each([
  [['0s power-off NODE1'], [], 7],
  [['0s crash information-store'], ['information-store'], 2],
  [['0s cut NODE1.public'], ['ip-address'], 7],
  [['0s crash information-store', '5m power-off NODE1'], [], 7],
])('the ending of %j marks %j as failed, and keeps %i start times', (actions, failed, started) => {
  const run = runTimedActions(planOf(loadScenario(scenario)), actions);
  const { nodes, clusteredServer } = run.frameAt(run.end);
  const histories = resourceHistoriesAt(run, run.end);
  const { resources } = dependencyGraphOf(
    nodes[clusteredServer.ownerIndex]?.resources ?? [],
    histories,
  );
  expect(resources.filter(({ failure }) => failure).map(({ box }) => box.id)).toEqual(failed);
  expect(resources.filter(({ state }) => /\d/.test(state))).toHaveLength(started);
  const restored = run.execution.occurrences.findLast(({ kind }) => kind === 'service-restored');
  expect(histories.get('mailbox-database')?.onlineAt).toBe(
    describeDuration((restored?.at ?? 0) - run.plan.scenario.start),
  );
});

test('a restarted resource says when it crashed', () => {
  const run = runTimedActions(planOf(loadScenario(scenario)), ['0s crash information-store']);
  const history = resourceHistoriesAt(run, run.end).get('information-store');
  expect(history?.failure).toContain(describeDuration(0));
});
