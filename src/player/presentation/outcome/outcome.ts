import {
  countMail,
  endOf,
  hasMailboxServer,
  type Execution,
  type Instant,
  type MailCount,
  type Milliseconds,
} from '#model';
import { describeData } from '../phrases/describe-loss.ts';
import type { Interval } from '../timeline/timeline.ts';
import type { PhaseKey } from '../timeline/failover-phases.ts';
import { NarratedRun } from '../run/narrated-run.ts';
import { runCostAt, type RunCost } from './run-cost.ts';

/** The downtime, data loss and message counts of a run. Times are in scenario milliseconds. */
export interface Outcome {
  readonly downtimeMs: Milliseconds;
  readonly outages: readonly { readonly from: Instant; readonly to: Instant }[];
  readonly messages: MailCount;
  readonly messagesLost: number;
  /** The loss that the status band reports, in the units in which the design counts it. */
  readonly dataLost: {
    readonly mailboxes: number;
    readonly messages: number;
    /** Mailbox changes other than messages, such as drafts. */
    readonly edits: number;
    readonly logs: number;
    readonly commits: number;
    /** If all mail since the backup is lost, the period that it covers, until a restore counts it. */
    readonly sinceBackupMs: Milliseconds | null;
  };
  readonly phases: readonly { key: PhaseKey; fromMs: Instant; toMs: Instant }[];
}

/** Returns the total time before `until` spent in intervals with any of the given values. */
export function totalDurationOf<Value extends string>(
  intervals: readonly Interval<Value>[],
  values: readonly Value[],
  until: Instant,
): Milliseconds {
  return intervals
    .filter(({ value, from }) => values.includes(value) && from < until)
    .reduce((sum, { from, to }) => sum + Math.min(to, until) - from, 0);
}

function dataLostIn(run: NarratedRun, { lost, outages }: RunCost): Outcome['dataLost'] {
  const { mailboxes, messages, edits, logs, commits, sinceBackup } = lost;
  // A DAG has no backup times. Its restore assumes a backup from the start of the scenario.
  const backupAt = run.worldAt(run.end).databases[0]?.backupAt ?? 0;
  const sinceBackupMs =
    sinceBackup === 'unknown' ? (outages.at(-1)?.from ?? run.end) - backupAt : sinceBackup;
  return { mailboxes, messages, edits, logs, commits, sinceBackupMs };
}

/** Describes the data lost by a design whose `messagesLost` is always 0, as in `8 logs`. Empty if there is none. */
export const describeUncountedLoss = (run: NarratedRun): string =>
  hasMailboxServer(run.plan) ? '' : describeData(runCostAt(run).lost);

export function finalOutcomeOfRun(run: NarratedRun): Outcome {
  const { plan, timeline, end } = run;
  const cost = runCostAt(run);
  const { downtimeMs, outages } = cost;
  const messages = countMail(plan, run.worldAt(end), end);
  return {
    downtimeMs,
    outages,
    messages,
    messagesLost: messages.lost,
    dataLost: dataLostIn(run, cost),
    phases: timeline.phases.map(({ value, from, to }) => ({ key: value, fromMs: from, toMs: to })),
  };
}

/** Returns a run's downtime, data loss and message counts at a time (default: 60 s after it settles). */
export function outcomeOf(execution: Execution, until: Instant = endOf(execution)): Outcome {
  return finalOutcomeOfRun(new NarratedRun(execution, until));
}
