import { formatCount } from '#helpers';
import {
  countMail,
  passiveCopyReportOf,
  formatElapsedClockTime,
  describeDuration,
  nameOf,
  type PassiveCopyReport,
  type Instant,
} from '#model';
import { downtimeUntil } from './run-cost.ts';
import { ownerOf, serviceOf } from '../state/service-state.ts';
import type { PhaseKey } from '../timeline/failover-phases.ts';
import { totalDurationOf } from './outcome.ts';
import type { NarratedRun } from '../run/narrated-run.ts';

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

/**
 * Formats a value from a run for display in an article's text, such as `43 s`, `0` or `NODE2`.
 * @param since the instant after which a total starts to count
 */
export function formatRunMetric(
  name: RunMetricName,
  run: NarratedRun,
  at: Instant,
  since?: Instant,
): string {
  const { plan, execution, timeline } = run;
  const world = run.worldAt(at);
  const totalOf = (totalAt: (instant: Instant) => number): number =>
    totalAt(at) - (since === undefined ? 0 : totalAt(since));
  const phases = PHASES_BY_METRIC[name];
  if (phases)
    return describeDuration(
      totalOf((instant) => totalDurationOf(timeline.phases, phases, instant)),
    );
  const copyMetric = PASSIVE_COPY_METRICS[name];
  const [copy] = plan.copies;
  if (copyMetric) {
    const value = copy ? copyMetric(passiveCopyReportOf({ plan, world, copy }, at)) : 'no copy';
    return typeof value === 'number' ? formatCount(value) : value;
  }
  const mailAt = (instant: Instant): ReturnType<typeof countMail> =>
    countMail(plan, run.worldAt(instant), instant);
  switch (name) {
    case 'outage': {
      if (run.staysDown && at >= execution.steadyAt) return 'until an administrator intervenes';
      return describeDuration(totalOf((instant) => downtimeUntil(run, instant)));
    }
    case 'messages-lost':
      return String(totalOf((instant) => mailAt(instant).lost));
    case 'messages-late':
      return String(totalOf((instant) => mailAt(instant).late));
    case 'messages-waiting':
      return String(mailAt(at).waiting);
    case 'owner':
      return nameOf(plan, ownerOf(plan, world));
    case 'service':
      return SERVICE_LABELS[serviceOf(plan, world)];
    default:
      return formatElapsedClockTime(at, execution.occurrences[0]?.at ?? at);
  }
}
