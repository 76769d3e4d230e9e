import { describeList } from '#helpers';
import type { Milliseconds } from '#model';
import {
  RUN_LABELS,
  countReplayedLogs,
  describeLogReplayDifference,
} from './compared-run-labels.ts';
import { describeSeconds } from '../timeline/outage-breakdown.ts';
import type { NarratedRun } from '../run/narrated-run.ts';
import { DOWNTIME_CATEGORIES, type DowntimeCategory } from '../timeline/downtime-categories.ts';
import { totalDowntimeOf, downtimeStepsOf, type DowntimeStep } from '../run/downtime-steps.ts';

/**
 * Rounds times to whole seconds that add up to `sum` (largest remainder method). Whole values stay
 * unchanged, so equal times stay equal. `sum` must be within a second of the exact total.
 */
function roundSecondsToSum(times: readonly Milliseconds[], sum: number): readonly number[] {
  const floors = times.map((time) => Math.floor(time / 1_000));
  const missing = sum - floors.reduce((total, floor) => total + floor, 0);
  const remainders = times.map((time, index) => ({
    index,
    rest: time / 1_000 - (floors[index] ?? 0),
  }));
  const roundedUpIndexes = new Set(
    remainders
      .toSorted((a, b) => b.rest - a.rest)
      .slice(0, Math.max(0, missing))
      .map(({ index }) => index),
  );
  return floors.map((seconds, index) => seconds + (roundedUpIndexes.has(index) ? 1 : 0));
}

/** A row of the table that compares the downtime of two runs. */
export interface DifferenceRow {
  /** The seconds by which the slower run exceeded the faster in this step. Null if no total. */
  readonly seconds: number | null;
  readonly amount: string;
  readonly text: string;
  /** A further explanation of the row, shown if there is space. */
  readonly detail: string;
  /** When the step happened, timed from the first action. Null if it took equally long in both runs. */
  readonly interval: { readonly from: Milliseconds; readonly to: Milliseconds } | null;
}

export interface ComparedRun {
  readonly run: NarratedRun;
  readonly letter: string;
  readonly downtimeSteps: readonly DowntimeStep[];
  readonly seconds: number;
  readonly isRestored: boolean;
}

export function toComparedRun(run: NarratedRun, index: number): ComparedRun {
  const downtimeSteps = downtimeStepsOf(run);
  return {
    run,
    letter: RUN_LABELS[index] ?? '',
    downtimeSteps,
    seconds: Math.round(totalDowntimeOf(downtimeSteps) / 1_000),
    isRestored: run.timeline.service.at(-1)?.value === 'online',
  };
}

/** Compares the time that two runs spent on one category of step, such as starting Windows. */
function compareCategory(category: DowntimeCategory, longer: ComparedRun, shorter: ComparedRun) {
  const stepsInCategory = ({ downtimeSteps }: ComparedRun): readonly DowntimeStep[] =>
    downtimeSteps.filter(({ key }) => category.stepKinds.includes(key));
  const longerSteps = stepsInCategory(longer);
  const shorterSteps = stepsInCategory(shorter);
  return {
    category,
    longerSteps,
    shorterSteps,
    differenceMs: totalDowntimeOf(longerSteps) - totalDowntimeOf(shorterSteps),
  };
}

type CategoryComparison = ReturnType<typeof compareCategory>;

function rowOf(
  { category, longerSteps, shorterSteps, differenceMs }: CategoryComparison,
  seconds: number,
  [longer, shorter]: readonly [ComparedRun, ComparedRun],
): DifferenceRow {
  const isLongerRunSlower = differenceMs > 0;
  const [slowerRun, fasterRun] = isLongerRunSlower ? [longer, shorter] : [shorter, longer];
  const slowerSteps = isLongerRunSlower ? longerSteps : shorterSteps;
  const letters = [slowerRun.letter, fasterRun.letter];
  const logReplayNote = category.stepKinds.includes('database')
    ? describeLogReplayDifference(
        countReplayedLogs(slowerRun.run),
        countReplayedLogs(fasterRun.run),
        letters,
      )
    : '';
  // Every row describes the run with the longer outage, so that the words match the sign.
  const comparative = isLongerRunSlower ? 'more' : longerSteps.length > 0 ? 'less' : 'no';
  const timeSpent =
    shorterSteps.length === 0
      ? `Unlike run ${shorter.letter}, run ${longer.letter} spent time`
      : `Run ${longer.letter} spent ${comparative} time`;
  return {
    seconds,
    amount: `${seconds < 0 ? '−' : '+'}${describeSeconds(Math.abs(seconds))}`,
    text: `${timeSpent} ${describeList(category.activities)}.`,
    detail: logReplayNote,
    interval: { from: slowerSteps[0]?.from ?? 0, to: slowerSteps.at(-1)?.to ?? 0 },
  };
}

/** Returns the rows that add up to the downtime difference. Equal steps share one row. */
export function differenceRowsOf(
  longer: ComparedRun,
  shorter: ComparedRun,
): readonly DifferenceRow[] {
  const compared = DOWNTIME_CATEGORIES.map((category) =>
    compareCategory(category, longer, shorter),
  ).filter(({ longerSteps, shorterSteps }) => longerSteps.length + shorterSteps.length > 0);
  const seconds = roundSecondsToSum(
    compared.map(({ differenceMs }) => differenceMs),
    longer.seconds - shorter.seconds,
  );
  const equalCategories = compared.filter((_, index) => seconds[index] === 0);
  return compared.flatMap((comparison, index) => {
    const difference = seconds[index] ?? 0;
    if (difference !== 0) return [rowOf(comparison, difference, [longer, shorter])];
    if (comparison !== equalCategories[0]) return [];
    const activities = equalCategories.flatMap(({ category }) => category.activities);
    const text = `No difference in the time spent ${describeList(activities)}.`;
    return [{ seconds: 0, amount: '0 s', text, detail: '', interval: null }];
  });
}
