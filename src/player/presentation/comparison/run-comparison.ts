import { describeDuration, type Milliseconds, type Plan } from '#model';
import { describeData } from '../phrases/describe-loss.ts';
import { runCostAt } from '../outcome/run-cost.ts';
import { nameComparedRuns, serviceNameOf } from './compared-run-labels.ts';
import {
  differenceRowsOf,
  toComparedRun,
  type DifferenceRow,
  type ComparedRun,
} from './run-comparison-rows.ts';
import { describeSeconds } from '../timeline/outage-breakdown.ts';
import type { NarratedRun } from '../run/narrated-run.ts';
import type { DowntimeStep } from '../run/downtime-steps.ts';

/** A recovery step that takes equally long in both runs, with its start time in each. */
interface SharedStep {
  readonly length: Milliseconds;
  readonly from: readonly [Milliseconds, Milliseconds];
}

/** Durations that differ by less than this count as equal. */
const TOLERANCE: Milliseconds = 500;

/** Finds the recovery steps that take equally long in both runs, merging consecutive ones. */
function findSharedSteps(
  first: readonly DowntimeStep[],
  second: readonly DowntimeStep[],
): readonly SharedStep[] {
  const shared: SharedStep[] = [];
  for (const step of first) {
    const length = step.to - step.from;
    const sameKindSteps = second.filter(({ key }) => key === step.key);
    const [counterpart] = sameKindSteps;
    const occursOnceInEach =
      sameKindSteps.length === 1 && first.filter(({ key }) => key === step.key).length === 1;
    if (
      !counterpart ||
      !occursOnceInEach ||
      Math.abs(counterpart.to - counterpart.from - length) >= TOLERANCE
    )
      continue;
    const last = shared.at(-1);
    const followsLast = (from: Milliseconds, lastFrom = 0): boolean =>
      last !== undefined && Math.abs(from - lastFrom - last.length) < TOLERANCE;
    if (last && followsLast(step.from, last.from[0]) && followsLast(counterpart.from, last.from[1]))
      shared[shared.length - 1] = { ...last, length: last.length + length };
    else shared.push({ length, from: [step.from, counterpart.from] });
  }
  return shared;
}

/** The result of comparing the outages of two runs. */
export interface RunDifference {
  readonly headline: string;
  /** A sentence for each run that lost data. Empty if neither did. */
  readonly dataLoss?: string;
  readonly names: readonly [string, string];
  readonly downtimeSteps: readonly [readonly DowntimeStep[], readonly DowntimeStep[]];
  /** The downtime of each run. Null if the service is still down at the end. */
  readonly seconds: readonly [number | null, number | null];
  readonly shared: readonly SharedStep[];
  readonly rows: readonly DifferenceRow[];
  /** The total row. Null if the rows cannot be summed. */
  readonly sum: DifferenceRow | null;
}

const formatWholeSeconds = (seconds: number): string => describeDuration(seconds * 1_000);

/** Summarises the difference in one sentence. `downtimeLabel` is text such as `mail downtime`. */
function headlineOf(longer: ComparedRun, shorter: ComparedRun, downtimeLabel: string): string {
  const [longerRun, shorterRun] = [longer, shorter].map(({ letter }) => `run ${letter}`);
  if (!longer.isRestored && !shorter.isRestored)
    return 'The service does not fully recover in either run';
  if (!longer.isRestored)
    return `The service is fully online after ${shorterRun}, but not after ${longerRun}`;
  // An outage of under half a second rounds to 0 s, but still has steps.
  if (longer.seconds === 0)
    return longer.downtimeSteps.length + shorter.downtimeSteps.length === 0
      ? 'Neither run had an outage'
      : `Neither run had more than 1 s of ${downtimeLabel}`;
  if (shorter.downtimeSteps.length === 0)
    return `Only ${longerRun} had downtime (${formatWholeSeconds(longer.seconds)})`;
  const differenceSeconds = longer.seconds - shorter.seconds;
  if (differenceSeconds === 0)
    return `Both runs had ${formatWholeSeconds(longer.seconds)} of ${downtimeLabel}`;
  return `Run ${longer.letter} had ${formatWholeSeconds(differenceSeconds)} more ${downtimeLabel}`;
}

/** Returns a sentence about the data that a run lost, or '' if it lost none. */
function dataLossOf({ letter, run }: ComparedRun): string {
  const loss = describeData(runCostAt(run).lost);
  return loss && `Run ${letter} lost ${loss}.`;
}

/** Returns a table row for one run alone, used when an outage never ends and so has no total. */
function singleRunRow(
  { letter, downtimeSteps, seconds, isRestored, run }: ComparedRun,
  downtimeLabel: string,
): DifferenceRow {
  const interval = { from: downtimeSteps[0]?.from ?? 0, to: downtimeSteps.at(-1)?.to ?? 0 };
  const baseRow = { seconds: null, interval: downtimeSteps.length > 0 ? interval : null };
  const text = `of ${downtimeLabel} in run ${letter}.`;
  if (isRestored) return { ...baseRow, amount: describeSeconds(seconds), text, detail: '' };
  return run.execution.unfinished
    ? {
        ...baseRow,
        amount: `At least ${describeSeconds(seconds)}`,
        text,
        detail: 'The service had not recovered when the simulation ended.',
      }
    : {
        ...baseRow,
        amount: 'Ongoing',
        text: `outage at the end of run ${letter}.`,
        detail: 'The service does not recover automatically.',
      };
}

function sumRow(longer: ComparedRun, shorter: ComparedRun, downtimeLabel: string): DifferenceRow {
  const differenceSeconds = longer.seconds - shorter.seconds;
  const downtime = `${describeSeconds(longer.seconds)} of ${downtimeLabel}`;
  return {
    seconds: differenceSeconds,
    amount: `${differenceSeconds > 0 ? '+' : ''}${describeSeconds(differenceSeconds)}`,
    text:
      differenceSeconds === 0
        ? `Both runs had ${downtime}.`
        : `In total, run ${longer.letter} had ${downtime} and run ${shorter.letter} had ${describeSeconds(shorter.seconds)}.`,
    detail: '',
    interval: null,
  };
}

/**
 * Compares two runs step by step, relative to the run with the longer outage. `originalPlan` has
 * the scenario's own parameters, and is used to detect whether the reader changed any.
 */
export function compareRunOutages(
  runs: readonly [NarratedRun, NarratedRun],
  originalPlan: Plan,
): RunDifference {
  const first = toComparedRun(runs[0], 0);
  const second = toComparedRun(runs[1], 1);
  const effectiveDowntime = ({ isRestored, seconds }: ComparedRun): number =>
    isRestored ? seconds : Infinity;
  const [longer, shorter] =
    effectiveDowntime(second) > effectiveDowntime(first) ? [second, first] : [first, second];
  const serviceName = serviceNameOf(runs[0]);
  const isPartial = runs.some(({ timeline }) =>
    timeline.service.some(({ value }) => value === 'degraded'),
  );
  const downtimeLabel = isPartial
    ? 'downtime (including partial outages)'
    : `${serviceName} downtime`;
  const areBothRestored = longer.isRestored && shorter.isRestored;
  return {
    headline: headlineOf(longer, shorter, downtimeLabel),
    dataLoss: [first, second].map(dataLossOf).join(' ').trim(),
    names: nameComparedRuns(runs, originalPlan),
    downtimeSteps: [first.downtimeSteps, second.downtimeSteps],
    seconds: [first.isRestored ? first.seconds : null, second.isRestored ? second.seconds : null],
    shared: findSharedSteps(first.downtimeSteps, second.downtimeSteps),
    rows: areBothRestored
      ? differenceRowsOf(longer, shorter)
      : [first, second].map((side) => singleRunRow(side, downtimeLabel)),
    sum: areBothRestored ? sumRow(longer, shorter, downtimeLabel) : null,
  };
}
