import { execute, parseTimedAction, planOf } from '#model';
import { describe, expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import {
  createYearSimulator,
  FAILURE_RATES,
  availabilityStatsOf,
  type CrashRateAndRepairTime,
  type Fault,
  type FailureRate,
  type SimulatedYear,
} from '#availability';
import { HOUR, DEFAULT_CONDITIONS } from './support/simulation-inputs.ts';

function yearsOf(
  scenario: string,
  count: number,
  conditions: CrashRateAndRepairTime = DEFAULT_CONDITIONS,
): SimulatedYear[] {
  const simulator = createYearSimulator(loadScenario(scenario), conditions, 1);
  return Array.from({ length: count }, (_, yearIndex) => simulator.year(yearIndex));
}

const yearlyDowntimeMinutes = (scenario: string, conditions?: CrashRateAndRepairTime): number =>
  availabilityStatsOf(yearsOf(scenario, 120, conditions)).minutesAYear;

describe('a simulated year', () => {
  test('atInRunMs points to a fault’s own action, even if its run has earlier faults', () => {
    const plan = planOf(loadScenario('scc-two-nodes'));
    // Frequent crashes and slow repairs make faults overlap.
    const conditions = { crashesAYear: 12, comesAfterMs: 720 * HOUR };
    const faults = yearsOf('scc-two-nodes', 12, conditions).flatMap((year) => year.faults);
    const actionsOf = ({ run }: Fault) => run.map((text) => parseTimedAction(plan, text));
    const ownActionOf = (fault: Fault) =>
      actionsOf(fault).find(({ after }) => after === fault.atInRunMs)?.action;
    const arrayFaults = faults.filter(({ kind }) => kind === 'array');
    expect(faults.filter((fault) => !ownActionOf(fault))).toEqual([]);
    expect(arrayFaults.some(({ run }) => run.length > 3)).toBe(true);
    for (const fault of arrayFaults)
      expect(ownActionOf(fault)).toMatchObject({ verb: 'fail', part: 'array' });
  });

  test('a simulated year has the same result regardless of which years were simulated before it', () => {
    const inOrder = yearsOf('scc-two-nodes', 12);
    const simulator = createYearSimulator(loadScenario('scc-two-nodes'), DEFAULT_CONDITIONS, 1);
    const reversedIndexes = inOrder.map(({ number }) => number).reverse();
    expect(reversedIndexes.map((number) => simulator.year(number)).reverse()).toEqual(inOrder);
  });

  test('a simulated year has the same result whether the cache of simulation results is empty or full', () => {
    const last = yearsOf('scc-two-nodes', 12).at(-1);
    const uncachedScenario = structuredClone(loadScenario('scc-two-nodes'));
    expect(createYearSimulator(uncachedScenario, DEFAULT_CONDITIONS, 1).year(11)).toEqual(last);
  });

  test('a simulated year differs from other years and changes with the random seed', () => {
    const [firstYear, secondYear] = yearsOf('one-server', 2);
    expect(secondYear?.faults).not.toEqual(firstYear?.faults);
    expect(
      createYearSimulator(loadScenario('one-server'), DEFAULT_CONDITIONS, 2).year(0).faults,
    ).not.toEqual(firstYear?.faults);
  });

  test('a simulated year lists its faults in time order, and their outages add up to the year’s downtime', () => {
    for (const { faults, downtimeMs } of yearsOf('scc-two-nodes', 20)) {
      const instants = faults.map(({ atMs }) => atMs);
      expect(instants).toEqual(instants.toSorted((a, b) => a - b));
      expect(faults.reduce((sum, { outageMs }) => sum + outageMs, 0)).toBe(downtimeMs);
    }
  });
});

/** Runs the actions that reproduce a fault, and returns the length of the outage. */
function reproducedOutageOf(scenario: string, { run }: Fault): number {
  const plan = planOf(loadScenario(scenario));
  const actions = run.map((text) => {
    const { after: at, action } = parseTimedAction(plan, text);
    return { at, action };
  });
  const { occurrences: events, refusals } = execute({ plan, actions });
  expect(refusals).toEqual([]);
  const lastRestore = events.findLast(({ kind }) => kind === 'service-restored');
  return lastRestore?.kind === 'service-restored' ? lastRestore.values.outageMs : 0;
}

test.each(['one-server', 'scc-two-nodes', 'lcr'])(
  '%s: replaying the actions of one fault in a new run reproduces the outage that it caused',
  (scenario) => {
    const allFaults = yearsOf(scenario, 12).flatMap(({ faults }) => faults);
    const faultsWithOutage = allFaults.filter(({ outageMs }) => outageMs > 0);
    expect(faultsWithOutage).not.toEqual([]);
    for (const fault of faultsWithOutage) {
      // The replay can differ by seconds because of heartbeat and health check timing, or by a
      // minute if the cluster service restarts.
      const replayedOutageMs = reproducedOutageOf(scenario, fault);
      expect(replayedOutageMs, fault.run.join(', ')).toBeGreaterThan(0);
      expect(Math.abs(replayedOutageMs - fault.outageMs), fault.run.join(', ')).toBeLessThan(
        62_000,
      );
    }
  },
);

test.each(['one-server', 'scc-two-nodes'])(
  '%s: the replay of a fault leaves out a log disk failure that was repaired long before',
  (scenario) => {
    const { faults } = createYearSimulator(loadScenario(scenario), DEFAULT_CONDITIONS, 1).year(39);
    const hasLogDiskFailure = ({ run }: Fault): boolean => run.join().includes('fail L');
    expect(faults.filter(hasLogDiskFailure).map(({ kind }) => kind)).toEqual(['disk']);
    const laterFaults = faults.slice(faults.findIndex(hasLogDiskFailure) + 1);
    expect(laterFaults).not.toEqual([]);
    for (const fault of laterFaults)
      expect(Math.abs(reproducedOutageOf(scenario, fault) - fault.outageMs)).toBeLessThan(62_000);
  },
);

describe('yearly downtime', () => {
  test('yearly downtime falls with a second server, a second switch or a second database copy', () => {
    const [oneServer, twoNodes, twoOfEach, withLocalCopy] = [
      'one-server',
      'scc-two-nodes',
      'two-of-each',
      'lcr',
    ].map((scenario) => yearlyDowntimeMinutes(scenario)) as [number, number, number, number];
    expect(twoNodes).toBeLessThan(oneServer / 2);
    expect(twoOfEach).toBeLessThan(twoNodes);
    expect(withLocalCopy).toBeLessThan(oneServer);
  });

  test('a standalone server’s yearly downtime falls with faster repairs and rises with more crashes', () => {
    const baseline = yearlyDowntimeMinutes('one-server');
    expect(
      yearlyDowntimeMinutes('one-server', { ...DEFAULT_CONDITIONS, comesAfterMs: HOUR }),
    ).toBeLessThan(baseline / 2);
    expect(
      yearlyDowntimeMinutes('one-server', { ...DEFAULT_CONDITIONS, crashesAYear: 20 }),
    ).toBeGreaterThan(baseline + 60);
  });
});

test('service is restored even if more components fail during a repair', () => {
  const years = yearsOf('one-server', 30, { crashesAYear: 52, comesAfterMs: 12 * HOUR });
  const outages = years.flatMap(({ faults }) => faults.map(({ outageMs }) => outageMs));
  expect(Math.max(...outages)).toBeLessThan(72 * HOUR);
});

test('every failure rate has a source or is marked as an assumption', () => {
  const rates: readonly FailureRate[] = Object.values(FAILURE_RATES);
  const unsourced = rates.filter(
    ({ confidence, source }) => confidence !== 'assumption' && !source,
  );
  expect(unsourced).toEqual([]);
});
