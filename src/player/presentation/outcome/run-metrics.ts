import {
  countMail,
  formatCount,
  passiveCopyReportOf,
  formatElapsedClockTime,
  describeDuration,
  nameOf,
  type PassiveCopyReport,
  type Instant,
  type Milliseconds,
} from '#model';
import { runCostAt } from './run-cost.ts';
import { ownerOf, serviceOf } from './service-state.ts';
import type { PhaseKey } from '../timeline/failover-phases.ts';
import { totalDurationOf } from './outcome.ts';
import type { NarratedRun } from '../narration/narrated-run.ts';

/** The names of the simulation results, such as downtime, that an article can show in its text. */
export const RUN_METRIC_NAMES = [
  'outage',
  'detection',
  'regroup',
  'arbitration',
  'disks',
  'services',
  'recovery',
  'clients',
  'messages-lost',
  'messages-late',
  'messages-waiting',
  'owner',
  'service',
  'instant',
  'copy-status',
  'copy-queue',
  'replay-queue',
  'changes-at-risk',
  'logs-lost',
  'mail-sent-again',
  'mail-lost',
  'edits-lost',
  'reseed',
] as const;

export type RunMetricName = (typeof RUN_METRIC_NAMES)[number];

/** Maps each duration that an article can display to the failover phases that it sums. */
const PHASES_BY_METRIC: Partial<Readonly<Record<RunMetricName, readonly PhaseKey[]>>> = {
  detection: ['fault', 'silence', 'detection'],
  regroup: ['regroup'],
  arbitration: ['arbitration'],
  disks: ['disks'],
  services: ['services'],
  recovery: ['recovery'],
  clients: ['clients'],
};

const SERVICE_LABELS = {
  online: 'online',
  degraded: 'degraded',
  'coming-back': 'recovering',
  down: 'down',
} as const;

/** The values that an article can display about the first replicated storage group. */
export const PASSIVE_COPY_METRICS: Partial<
  Readonly<Record<RunMetricName, (report: PassiveCopyReport) => string | number>>
> = {
  'copy-status': ({ copyStatus }) => copyStatus,
  'copy-queue': ({ copyQueue }) => copyQueue,
  'replay-queue': ({ replayQueue }) => replayQueue,
  'changes-at-risk': ({ changesAtRisk }) => changesAtRisk ?? 'all',
  'logs-lost': ({ logsLost }) => logsLost,
  'mail-sent-again': ({ mailSentAgain }) => mailSentAgain,
  'mail-lost': ({ mailLost }) => mailLost,
  'edits-lost': ({ editsLost }) => editsLost,
  reseed: ({ reseed }) => reseed,
};

/** True if a displayed value describes one point in time, instead of accumulating over the run. */
export const isPointInTimeMetric = (name: RunMetricName): boolean =>
  name in PASSIVE_COPY_METRICS ||
  ['owner', 'service', 'instant', 'messages-waiting'].includes(name);

/** Formats a value from a run for display in an article's text, such as `43 s`, `0` or `NODE2`. */
export function formatRunMetric(name: RunMetricName, run: NarratedRun, at: Instant): string {
  const { plan, execution, timeline } = run;
  const world = run.worldAt(at);
  const phases = PHASES_BY_METRIC[name];
  if (phases) return describeDuration(totalDurationOf(timeline.phases, phases, at));
  const copyMetric = PASSIVE_COPY_METRICS[name];
  const [copy] = plan.copies;
  if (copyMetric) {
    const value = copy ? copyMetric(passiveCopyReportOf({ plan, world, copy }, at)) : 'no copy';
    return typeof value === 'number' ? formatCount(value) : value;
  }
  const mail = countMail(plan, world, at);
  switch (name) {
    case 'outage': {
      if (run.staysDown && at >= execution.steadyAt) return 'until an administrator intervenes';
      return describeDuration(runCostAt(run, at).downtimeMs);
    }
    case 'messages-lost':
      return String(mail.lost);
    case 'messages-late':
      return String(mail.late);
    case 'messages-waiting':
      return String(mail.waiting);
    case 'owner':
      return nameOf(plan, ownerOf(plan, world));
    case 'service':
      return SERVICE_LABELS[serviceOf(plan, world)];
    default:
      return formatElapsedClockTime(at, execution.occurrences[0]?.at ?? at);
  }
}

/**
 * Returns the value that a sentence about a run shows, and the time that it describes: `after` the
 * first action, or else the end of the run. A total always covers the whole run. The returned
 * `instant` is limited to the timeline, so that a diagram can show it.
 */
export function runMetricForDisplay(
  name: RunMetricName,
  narratedRun: NarratedRun,
  after?: Milliseconds,
): { readonly run: NarratedRun; readonly instant: Instant; readonly text: string } {
  const start = narratedRun.firstActionAt ?? narratedRun.plan.scenario.start;
  const requestedAt = after === undefined ? narratedRun.end : start + after;
  const run = narratedRun.staysDown ? narratedRun.extendedTo(requestedAt) : narratedRun;
  const instant = Math.min(requestedAt, run.end);
  // The state of a finished run is also known after the end of its timeline.
  const measuredAt = run.execution.unfinished ? instant : requestedAt;
  const isAtGivenTime = after !== undefined && isPointInTimeMetric(name);
  return {
    run,
    instant,
    text: formatRunMetric(name, run, isAtGivenTime ? measuredAt : run.execution.steadyAt),
  };
}
