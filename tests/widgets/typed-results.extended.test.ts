// The series gives some results in rounded words, which no `<Reading>` can compute. If a change to
// the model fails a test here, correct the part of the series that the test names.
import { expect, test } from 'vitest';
import { getById } from '#helpers';
import { loadBuiltInScenario } from '#authoring';
import { availabilityStatsOf } from '#availability';
import { actionsOfScriptedRun, HOUR, MINUTE, planOf, runTry } from '#model';
import { narrateRun, outcomeOf, type NarratedRun } from '#presentation';
import { incidentOf, simulateRecoveries } from '#widgets/uptime-and-recovery/index.ts';
import { simulateThresholds } from '#widgets/failover-steps/index.ts';
import { SWEEPS, type Sweep } from '#widgets/replication-limits/index.ts';
import { simulateOneChange } from '#widgets/replication-loss/index.ts';
import { simulateDefaultYears } from '#widgets/yearly-downtime/index.ts';

const stopsOf = <Picture>(sweep: Sweep<Picture>) =>
  sweep.simulate(loadBuiltInScenario(sweep.scenario));
const numberIn = (verdict?: { text: string }): number =>
  Number(/\d+/.exec(verdict?.text ?? '')?.[0]);

test('part 1: a restore replays logs for 24 minutes, and the outage lasts five hours', () => {
  const scenario = loadBuiltInScenario('all-faults-one-server');
  const run = runTry(planOf(scenario), getById(scenario.tries, 'database-disk'));
  const timeOf = (kind: string) => run.occurrences.find((event) => event.kind === kind)?.at ?? NaN;
  expect(timeOf('disk-repaired') - timeOf('disk-failed')).toBe(4 * HOUR);
  expect(timeOf('restore-started') - timeOf('disk-repaired')).toBe(10 * MINUTE);
  expect((timeOf('recovery-ended') - timeOf('recovery-started')) / MINUTE).toBeCloseTo(24, 0);
  expect(outcomeOf(run).downtimeMs / HOUR).toBeCloseTo(5, 0);
});

test('part 1: losing both disks takes almost 5 hours, and a replica cuts the loss to seconds', () => {
  const results = simulateRecoveries(loadBuiltInScenario);
  const early = incidentOf(results, { design: 'backup', age: 2 });
  expect(early.downtime).toSatisfy((hours: number) => hours > 4.5 && hours < 5);
  expect(early).toMatchObject({ rto: 8, rpo: 4, meetsRto: true, meetsRpo: true });
  expect(incidentOf(results, { design: 'backup', age: 20 }).meetsRpo).toBe(false);
  const replicated = incidentOf(results, { design: 'lcr', age: 20 });
  expect(replicated.loss * HOUR).toBeLessThan(MINUTE);
  expect(replicated.downtime).toBeLessThan(1);
});

test('part 1: a second server prevents about two thirds of the downtime in 1,000 years', () => {
  const years = simulateDefaultYears(loadBuiltInScenario('scc-two-nodes'));
  const cluster = availabilityStatsOf(years);
  const single = availabilityStatsOf(simulateDefaultYears(loadBuiltInScenario('one-server')));
  expect(1 - cluster.minutesAYear / single.minutesAYear).toBeCloseTo(2 / 3, 1);
  expect(single.medianMs / HOUR).toBeCloseTo(4, 0);
  expect(cluster.medianMs / MINUTE).toBeCloseTo(4, 0);
  expect(Math.floor(single.minutesAYear / 60)).toBe(4);
  expect(cluster.minutesAYear).toSatisfy((minutes: number) => minutes > 75 && minutes < 90);

  const longOutages = years.flatMap(({ faults }) => faults).filter((f) => f.outageMs > 10 * MINUTE);
  const longMinutes = longOutages.reduce((sum, { outageMs }) => sum + outageMs / MINUTE, 0);
  expect(years.length / longOutages.length).toBeCloseTo(3, 0);
  expect(longMinutes / years.length / cluster.minutesAYear).toBeGreaterThan(0.9);
});

test('part 2: a draft reaches the passive database in 15 seconds, mostly in the current log', () => {
  const { steps } = simulateOneChange(planOf(loadBuiltInScenario('lcr')));
  const [written = NaN, closed = NaN] = steps.map(({ at }) => at);
  const total = (steps.at(-1)?.at ?? NaN) - written;
  expect(total / 1_000).toBeCloseTo(15, 0);
  expect((closed - written) / total).toBeGreaterThan(0.85);
});

test('part 3: detection, regroup and arbitration take nearly half of a failover', () => {
  const scenario = loadBuiltInScenario('scc-two-nodes');
  const run = runTry(planOf(scenario), getById(scenario.tries, 'pull-the-plug'));
  const { phases, downtimeMs } = outcomeOf(run);
  const preparation = phases
    .filter(({ key }) => ['detection', 'regroup', 'arbitration'].includes(key))
    .reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0);
  expect(preparation / downtimeMs).toSatisfy((share: number) => share > 0.4 && share < 0.5);
});

test('part 3: a threshold of 6 costs 5 seconds', () => {
  const [power = NaN, powerByDefault = NaN] = simulateThresholds(
    loadBuiltInScenario('scc-two-nodes'),
  )
    .filter(({ threshold }) => threshold === 2 || threshold === 6)
    .map(({ silences }) => numberIn(silences[0].verdict));
  expect(powerByDefault - power).toBe(5);
});

test('part 3: after a false alarm, NODE2 leaves the cluster for about a minute', () => {
  const plan = planOf(loadBuiltInScenario('scc-two-nodes'));
  const eventsAfterHang = (duration: string): NarratedRun['execution']['occurrences'] => {
    const actions = actionsOfScriptedRun(plan, { do: ['0s hang NODE1', `${duration} wake NODE1`] });
    return narrateRun({ plan, actions }).execution.occurrences;
  };
  const stopped = eventsAfterHang('20s').find(({ kind }) => kind === 'cluster-service-stopped');
  expect(stopped?.subject).toBe('NODE1');
  const occurrences = eventsAfterHang('12s');
  const left = occurrences.findLast(({ kind }) => kind === 'cluster-service-stopped');
  const joined = occurrences.findLast(({ kind }) => kind === 'node-joined');
  expect(left?.subject).toBe('NODE2');
  expect(((joined?.at ?? NaN) - (left?.at ?? NaN)) / MINUTE).toBeCloseTo(1, 0);
});

test('part 5: the slow link leaves 180 logs at noon, and two hours of work at 17:00', () => {
  const stops = stopsOf(SWEEPS.SlowLink);
  expect(getById(stops, '12:00').picture.logsLost).toBeCloseTo(180, -1);
  expect((getById(stops, '17:00').picture.logsLost * 15_000) / HOUR).toBeCloseTo(2, 0);
});
