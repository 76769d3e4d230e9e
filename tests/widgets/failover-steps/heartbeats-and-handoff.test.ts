import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, planOf, type Scenario, type SimulationEvent } from '#model';
import { narrateRun } from '#presentation';
import { outageBarsOf, simulateThresholds } from '#widgets/failover-steps/index.ts';

const scenario = loadBuiltInScenario('scc-two-nodes');
const scenarioWith = (parameters: Partial<Scenario['parameters']>): Scenario => ({
  ...scenario,
  parameters: { ...scenario.parameters, ...parameters },
});

function eventsOf(changed: Scenario, ...script: string[]): readonly SimulationEvent[] {
  const plan = planOf(changed);
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: script }) }).execution
    .occurrences;
}

const outageIn = (events: readonly SimulationEvent[]): number =>
  events.find((event) => event.kind === 'service-restored')?.values.outageMs ?? NaN;
const numberIn = (text: string): number => Number(/(\d+)\ss$/.exec(text)?.[1]);

// KB 892422: a node is declared down after a number of consecutive missed heartbeats.
test.each([1_200, 1_000])(
  'with a heartbeat every %i ms, each verdict agrees with the model',
  (heartbeatPeriod) => {
    const results = simulateThresholds(scenarioWith({ heartbeatPeriod }));
    for (const {
      threshold,
      silences: [power, hang],
    } of results) {
      const changed = scenarioWith({ heartbeatPeriod, missedHeartbeatsUntilNodeDown: threshold });
      const outage = outageIn(eventsOf(changed, '0s power-off NODE1'));
      expect(numberIn(power.verdict.text)).toBe(Math.round(outage / 1_000));

      const events = eventsOf(changed, '0s hang NODE1', '5s wake NODE1');
      const left = events.find((event) => event.kind === 'cluster-service-stopped');
      expect(hang.verdict.tone).toBe(left ? 'failed' : 'online');
      expect(threshold <= (hang.missed ?? 0)).toBe(left !== undefined);
      expect(hang.declaredAfter).toBe(left ? power.declaredAfter : null);
      expect(numberIn(hang.verdict.details?.[0] ?? '')).toBe(Math.round(outageIn(events) / 1_000));
      expect(left?.subject ?? 'NODE2').toBe('NODE2');
    }
    expect(new Set(results.map(({ silences }) => silences[1].verdict.tone)).size).toBe(2);
  },
);

// KB 309186: the challenger wins the quorum disk if the owner does not renew its reservation in time.
test('with a threshold of 2, a 15 s hang causes a failover, as the SCC article says', () => {
  const events = eventsOf(
    scenarioWith({ missedHeartbeatsUntilNodeDown: 2 }),
    '0s hang NODE1',
    '15s wake NODE1',
  );
  expect(events.map(({ kind }) => kind)).toContain('group-taken');
});

test('each bar is as long as its outage, and only the handoff begins with a clean shutdown', () => {
  const bars = outageBarsOf(scenario);
  expect(bars.map(({ duration }) => duration)).toEqual(
    ['0s power-off NODE1', '0s move EXMBX NODE2'].map((action) =>
      outageIn(eventsOf(scenario, action)),
    ),
  );
  expect(bars.map(({ steps }) => steps[0]?.state)).toEqual(['down', 'stopping']);
  const moved = eventsOf(scenario, '0s move EXMBX NODE2').find(
    ({ kind }) => kind === 'group-moved',
  );
  expect(bars[1]?.steps[0]?.to).toBe((moved?.at ?? NaN) - scenario.start);
  expect(bars.flatMap(({ stages }) => stages).filter(({ label }) => label === '')).toEqual([]);
});
