import type { Action, Instant, Plan } from '#model';
import { everyAction } from '../support/random-runs.ts';
import { cycleOf, sampleInstants, type IdleCycle } from './sample-instants.ts';
import { newReport, recordFailure, type SearchReport } from './report.ts';
import {
  acceptedActions,
  forkWithAction,
  idleRunBefore,
  forkRun,
  instantsSince,
  advanceChecked,
  advanceUntilSteady,
  type RunProgress,
} from './checked-run.ts';

const FAULTS: ReadonlySet<string> = new Set([
  'power-off',
  'hang',
  'cut',
  'fail',
  'crash',
  'hang-service',
  'stop-service',
  'damage-page',
]);

const REPAIRS: ReadonlySet<string> = new Set([
  'power-on',
  'wake',
  'mend',
  'repair',
  'start-service',
  'start-cluster-service',
  'force-quorum',
  'bring-online',
  'restore-backup',
]);

function idleCycleOf(plan: Plan): IdleCycle {
  const { start } = plan.scenario;
  return cycleOf(plan, idleRunBefore(plan, start).state.world, start);
}

/** Performs an action and lets the run settle. On failure, records it and returns null. */
function tryAction(
  report: SearchReport,
  from: RunProgress,
  at: Instant,
  action: Action,
): RunProgress | null {
  try {
    const run = forkWithAction(from, at, action);
    advanceUntilSteady(run);
    report.runs += 1;
    return run;
  } catch (error) {
    recordFailure(report, from.plan, [...from.actions, { at, action }], error);
    return null;
  }
}

/** Tries every action on an idle cluster, both when a periodic task is due and between such tasks. */
export function exploreSingleActions(plan: Plan): SearchReport {
  const report = newReport();
  const actions = everyAction(plan);
  const { boundaries, gaps } = idleCycleOf(plan);
  for (const at of [...boundaries, ...gaps]) {
    const from = idleRunBefore(plan, at);
    report.states += 1;
    for (const action of acceptedActions(from, at, actions)) tryAction(report, from, at, action);
  }
  return report;
}

/**
 * Performs the first action, then yields the run between each pair of resulting events. The same
 * run object keeps advancing, so callers must copy it to keep that state.
 */
function* statesAfter(
  report: SearchReport,
  plan: Plan,
  first: Action,
): Generator<readonly [RunProgress, Instant]> {
  const { start } = plan.scenario;
  const from = idleRunBefore(plan, start);
  const finishedRun = tryAction(report, from, start, first);
  if (!finishedRun) return;
  const runInProgress = forkWithAction(from, start, first);
  for (const at of sampleInstants(plan, instantsSince(finishedRun, 0))) {
    advanceChecked(runInProgress, at - 1);
    yield [runInProgress, at];
  }
}

/** Tries every pair of actions, placing the second in each gap between the events of the first. */
export function exploreActionPairs(plan: Plan): SearchReport {
  const report = newReport();
  const actions = everyAction(plan);
  const { start } = plan.scenario;
  for (const first of acceptedActions(idleRunBefore(plan, start), start, actions)) {
    for (const [from, at] of statesAfter(report, plan, first)) {
      report.states += 1;
      for (const second of acceptedActions(from, at, actions)) tryAction(report, from, at, second);
    }
  }
  return report;
}

/** A simulation run in which one fault has happened, plus the next fault to inject and when. */
interface FaultPair {
  readonly from: RunProgress;
  readonly at: Instant;
  readonly fault: Action;
}

function pairsOfFaults(report: SearchReport, plan: Plan): FaultPair[] {
  const faults = everyAction(plan).filter(({ verb }) => FAULTS.has(verb));
  const { start } = plan.scenario;
  const pairs: FaultPair[] = [];
  for (const first of acceptedActions(idleRunBefore(plan, start), start, faults)) {
    for (const [runInProgress, at] of statesAfter(report, plan, first)) {
      const from = forkRun(runInProgress);
      for (const fault of acceptedActions(from, at, faults)) pairs.push({ from, at, fault });
    }
  }
  return pairs;
}

/** The step through the fault pairs: a large prime, so that a capped search samples evenly. */
const STRIDE = 7_919;

/**
 * Tries two faults and a repair, placing each action in every gap between the events of the
 * previous one. Samples the combinations evenly and stops after about `limit` runs.
 */
export function exploreFaultsAndRepair(plan: Plan, limit: number): SearchReport {
  const report = newReport();
  const repairs = everyAction(plan).filter(({ verb }) => REPAIRS.has(verb));
  const pairs = pairsOfFaults(report, plan);
  for (let count = 0; count < pairs.length && report.runs < limit; count += 1) {
    const { from, at, fault } = pairs[(count * STRIDE) % pairs.length] as FaultPair;
    const finishedRun = tryAction(report, from, at, fault);
    if (!finishedRun) continue;
    const runInProgress = forkWithAction(from, at, fault);
    for (const repairAt of sampleInstants(plan, instantsSince(finishedRun, from.events.length))) {
      advanceChecked(runInProgress, repairAt - 1);
      report.states += 1;
      for (const repair of acceptedActions(runInProgress, repairAt, repairs))
        tryAction(report, runInProgress, repairAt, repair);
    }
  }
  return report;
}
