import { formatCount } from '#helpers';
import {
  copyReplayQueueLength,
  countMail,
  hasDatabaseFiles,
  hasMailboxServer,
  isMounted,
  passiveCopyReportOf,
  formatElapsedClockTime,
  describeDuration,
  nameOf,
  type PassiveCopyReport,
  type Instant,
  type Plan,
} from '#model';
import { downtimeUntil, runCostAt } from './run-cost.ts';
import { logsBehindOf, type DagCopy } from '../state/data-at-risk.ts';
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
  'commits-lost',
  'commits-at-risk',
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
const PASSIVE_COPY_METRICS: Partial<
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

/** Measures the longest queue among the passive copies of a DAG. */
const longestQueue =
  (lengthOf: typeof logsBehindOf) =>
  (run: NarratedRun, at: Instant): number => {
    const context = { plan: run.plan, world: run.worldAt(at) };
    const isPassive = (copy: DagCopy): boolean =>
      hasDatabaseFiles(copy) && !isMounted(copy) && copy.movement.value !== 'removed';
    const copies = context.world.databaseCopies.filter(isPassive);
    return Math.max(0, ...copies.map((copy) => lengthOf(context, copy, at)));
  };

/** The values that a DAG has too. They cover all its databases. */
const DAG_METRICS: Partial<
  Readonly<Record<RunMetricName, (run: NarratedRun, at: Instant) => number>>
> = {
  'copy-queue': longestQueue(logsBehindOf),
  'replay-queue': longestQueue(copyReplayQueueLength),
  'logs-lost': (run, at) => runCostAt(run, at).lost.logs,
};

/** False for a value that the model does not compute in a scenario, which would always read 0. */
export function metricAppliesTo(plan: Plan, name: RunMetricName): boolean {
  const isDag = plan.dagDatabases.length > 0;
  if (name in PASSIVE_COPY_METRICS) return plan.copies.length > 0 || (isDag && name in DAG_METRICS);
  if (name.startsWith('messages-') || name === 'recovery') return hasMailboxServer(plan);
  if (name.startsWith('commits-')) return plan.scenario.replicas.length > 0;
  if (name === 'regroup' || name === 'arbitration') return plan.quorum !== null;
  return name !== 'services' || !isDag;
}

/** True if a displayed value describes one point in time, instead of accumulating over the run. */
export const isPointInTimeMetric = (name: RunMetricName): boolean =>
  name in PASSIVE_COPY_METRICS ||
  ['owner', 'service', 'instant', 'messages-waiting', 'commits-at-risk'].includes(name);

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
  const dagMetric = plan.dagDatabases.length > 0 && DAG_METRICS[name];
  if (dagMetric) return formatCount(dagMetric(run, at));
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
    case 'commits-lost':
      // A later failover can regain commits.
      return formatCount(
        Math.max(
          0,
          totalOf((instant) => runCostAt(run, instant).lost.commits),
        ),
      );
    case 'commits-at-risk':
      return formatCount(runCostAt(run, at).atRisk.commits);
    case 'owner':
      return nameOf(plan, ownerOf(plan, world));
    case 'service':
      return SERVICE_LABELS[serviceOf(plan, world)];
    default:
      return formatElapsedClockTime(at, execution.occurrences[0]?.at ?? at);
  }
}
