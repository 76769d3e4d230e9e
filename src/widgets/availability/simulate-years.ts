import {
  formatDuration,
  MINUTE,
  planOf,
  seededRandom,
  YEAR,
  type Milliseconds,
  type Scenario,
} from '#model';
import { SteadyStateCache } from './steady-state-cache.ts';
import { failureModesOf } from './failure-modes.ts';
import { remoteRecoveryActionsOf } from './remote-recovery.ts';
import type { CrashRateAndRepairTime, Fault, YearSimulator } from './types.ts';
import { YearSimulation, type ComponentFailure } from './year-simulation.ts';

/** The downtime caused by a failure. `stepCount` is the year's action count at the outage's end. */
interface Outage {
  /** Zero if the failure occurred during an outage that another failure caused. */
  outageMs: Milliseconds;
  stepCount: number;
}

/** Returns the outages of a simulated year, keyed by each failure that caused or overlapped one. */
function outagesIn({
  steps,
  changes,
  failures,
}: YearSimulation): ReadonlyMap<ComponentFailure, Outage> {
  const outages = new Map<ComponentFailure, Outage>();
  let stepCount = 0;
  let outageStart: { readonly at: Milliseconds; readonly failure: ComponentFailure } | null = null;
  // An outage that never ends counts until the end of the year.
  const end = { at: Math.max(YEAR, changes.at(-1)?.at ?? 0), isOnline: true };
  for (const { at, isOnline } of [...changes, end]) {
    while ((steps[stepCount]?.at ?? Infinity) <= at) stepCount += 1;
    const failure = steps[stepCount - 1]?.failure;
    if (!isOnline && failure) outageStart = { at, failure };
    if (!isOnline || !outageStart) continue;
    const outageMs = (outages.get(outageStart.failure)?.outageMs ?? 0) + at - outageStart.at;
    outages.set(outageStart.failure, { outageMs, stepCount });
    for (const other of failures)
      if (other !== outageStart.failure && other.at >= outageStart.at && other.at < at)
        outages.set(other, { outageMs: 0, stepCount });
    outageStart = null;
  }
  return outages;
}

/** Returns a script of timed actions that reproduces one outage from the start of the scenario. */
function scriptReproducing(
  cache: SteadyStateCache,
  { steps }: YearSimulation,
  failure: ComponentFailure,
  end: number,
): Pick<Fault, 'run' | 'atInRunMs'> {
  const { incrementalRun, readyAt } = failure.origin.settledRun;
  const replayedSteps = steps.slice(failure.firstStep, end);
  const firstStepAt = replayedSteps[0]?.at ?? 0;
  const timeOffset = readyAt - (firstStepAt - (firstStepAt % MINUTE));
  const run = [
    ...cache
      .groupMovesToReach(incrementalRun.world)
      .map((move) => ({ at: cache.plan.scenario.start, labelledAction: move })),
    ...replayedSteps.map(({ at, labelledAction }) => ({ at: at + timeOffset, labelledAction })),
  ].map(({ at, labelledAction }) => `${formatDuration(at)} ${labelledAction.text}`);
  return { run, atInRunMs: failure.at + timeOffset };
}

/** Returns every fault of a year with the downtime that it caused. */
function faultsOf(cache: SteadyStateCache, yearSimulation: YearSimulation): Fault[] {
  const outages = outagesIn(yearSimulation);
  return yearSimulation.failures.map((failure) => {
    const { outageMs = 0, stepCount = failure.step + 1 } = outages.get(failure) ?? {};
    const script = scriptReproducing(cache, yearSimulation, failure, stepCount);
    const isDuringOtherOutage = outageMs === 0 && outages.has(failure);
    return {
      atMs: failure.at,
      kind: failure.failureMode.kind,
      outageMs,
      isDuringOtherOutage,
      ...script,
    };
  });
}

/** A fault always has the same outcome, so all simulators of a scenario share one cache. */
const clusterCaches = new WeakMap<Scenario, SteadyStateCache>();

/** Returns a scenario's cache of cluster states, starting a new cache if the old one is full. */
function clusterCacheOf(scenario: Scenario): SteadyStateCache {
  let cache = clusterCaches.get(scenario);
  if (!cache || cache.isFull)
    clusterCaches.set(scenario, (cache = new SteadyStateCache(cache?.plan ?? planOf(scenario))));
  return cache;
}

/**
 * Creates a simulator that gives the faults and downtime of each year. The same scenario,
 * conditions and seed give the same years. The first thousand years are the slowest, because the
 * outcome of each fault is computed on first use and cached per scenario until the cache is full.
 */
export function createYearSimulator(
  scenario: Scenario,
  operatingConditions: CrashRateAndRepairTime,
  seed: number,
): YearSimulator {
  const { plan } = clusterCacheOf(scenario);
  const failureModes = failureModesOf(plan, operatingConditions);
  const recoveryActions = remoteRecoveryActionsOf(plan);
  return {
    year(yearIndex) {
      const cache = clusterCacheOf(scenario);
      const yearSimulation = new YearSimulation(
        { cache, failureModes, recoveryActions },
        seededRandom(seed, 'year', yearIndex),
      );
      const faults = faultsOf(cache, yearSimulation);
      const downtimeMs = faults.reduce((sum, { outageMs }) => sum + outageMs, 0);
      return { number: yearIndex, downtimeMs, faults };
    },
  };
}
