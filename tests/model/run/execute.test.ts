import { expect, test } from 'vitest';
import { endOf, execute, LIMITS, RunLimitError, type TimedAction } from '#model';
import { cluster } from '../support/cluster.ts';
import { clusterPlan, START } from '../support/scenario.ts';

const plan = clusterPlan();
const cut = (at: number): TimedAction => ({ at, action: { verb: 'cut', part: 'private' } });
const reconnect = (at: number): TimedAction => ({ at, action: { verb: 'mend', part: 'private' } });

test('a simulation run without actions has no pending tasks from the start', () => {
  const idle = execute({ plan, actions: [] });
  expect(idle.occurrences).toEqual([]);
  expect(idle.steadyAt).toBe(0);
  expect(idle.unfinished).toBe(false);
  expect(endOf(idle)).toBe(START + 60_000);
});

test('ten years without a fault record no events', () => {
  const tenYears = execute({ plan, actions: [] }, 10 * 365 * 86_400_000);
  expect(tenYears.occurrences).toEqual([]);
});

test('the cluster settles, with no tasks pending, within five minutes of each common fault', () => {
  for (const fault of [
    'power-off NODE1',
    'power-off NODE2',
    'cut private',
    'cut public',
    'fail array',
    'move EXMBX',
  ]) {
    const { execution } = cluster().at('0s', fault).run();
    expect(execution.unfinished).toBe(false);
    expect(execution.steadyAt - START).toBeLessThan(300_000);
  }
});

test('a resource that was recovered manually leaves no pending retry (RetryPeriodOnFailure)', () => {
  const leftFailed = cluster({ profile: 'windows-server-2008' })
    .at('0s', 'crash information-store')
    .at('60s', 'crash information-store');
  expect(leftFailed.run().all('resource-retried')).toHaveLength(1);
  const recovered = leftFailed.at('200s', 'bring-online EXMBX');
  const poweredOff = recovered.at('500s', 'power-off NODE1');
  const moved = leftFailed.at('200s', 'move EXMBX').at('500s', 'power-off NODE2');
  for (const { execution } of [recovered.run(), poweredOff.run(), moved.run()]) {
    expect(execution.unfinished).toBe(false);
    expect(execution.steadyAt - START).toBeLessThan(700_000);
  }
});

test('a run includes events at exactly its `until` time, and sets `unfinished` if tasks are still pending', () => {
  const script = cluster().at('0s', 'power-off NODE1');
  const first = script.run('0s');
  expect([...first.kinds]).toEqual(['node-powered-off', 'resource-offline', 'service-lost']);
  expect(first.execution.unfinished).toBe(true);
  const declaredDownAt = script.run().when('node-declared-down');
  expect(script.run(`${declaredDownAt}ms`).all('regroup-started')).toHaveLength(1);
  expect(script.run(`${declaredDownAt - 1}ms`).all('regroup-started')).toHaveLength(0);
});

test('actions are sorted by time, and simultaneous actions keep their order', () => {
  const { occurrences, refusals } = execute({
    plan,
    actions: [reconnect(500), cut(100), reconnect(100)],
  });
  expect(occurrences.slice(0, 2).map(({ kind }) => kind)).toEqual([
    'network-cut',
    'network-mended',
  ]);
  expect(refusals.map(({ at }) => at)).toEqual([500]);
});

test('too many actions or an invalid time throw an error with the scenario, seed and time', () => {
  const tooManyActions = Array.from({ length: LIMITS.actionsPerRun + 1 }, (_, index) => cut(index));
  expect(() => execute({ plan, actions: tooManyActions })).toThrow(RunLimitError);
  for (const at of [-1, 0.5, Number.NaN, LIMITS.longestRun + 1]) {
    expect(() => execute({ plan, actions: [cut(at)] })).toThrow(
      /scenario two-nodes, seed 1, simulated time/,
    );
  }
});

test('200 actions can occur at one instant without exceeding the event limit', () => {
  const flapping = Array.from({ length: 200 }, (_, index) => (index % 2 ? reconnect(9) : cut(9)));
  expect(execute({ plan, actions: flapping }).occurrences).toHaveLength(200);
  expect(LIMITS.eventsPerInstant).toBeGreaterThan(LIMITS.actionsPerRun);
});

test('a run that repeats itself for ever is cut off an hour after the last action', () => {
  const { execution } = cluster({ profile: 'windows-server-2008' })
    .at('0s', 'set information-store.PendingTimeout 1s')
    .at('1s', 'move EXMBX')
    .run();
  expect(execution.unfinished).toBe(true);
  expect(execution.steadyAt - START).toBeLessThanOrEqual(3_601_000);
});
