import { getOrThrow } from '#helpers';
import { clientAvailabilityOf } from '../clients.ts';
import { countLogsFilled, currentUserActivity } from '../workload.ts';
import { databaseFilesOf } from '../state.ts';
import { seededRandomStartOffset } from '../../core/kernel/random.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { Instant, Milliseconds } from '../../core/kernel/instant.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { INITIAL_OPEN_LOG_NUMBER, getStorageGroup } from '../replication/state.ts';
import {
  currentLogAtTime,
  logFillPeriodOf,
  type LogNumber,
  type LogStream,
} from '../replication/log-stream.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { ReadContext, EventOf, RunContext, World } from '../../subsystem.ts';

/** A snapshot of a disk's free space (`bytes`) and of the number of logs written by then. */
interface FreeSpace {
  readonly bytes: number;
  readonly logs: number;
  readonly cause: EventId;
}

/** The logs of a database with no passive copy. Tracking starts only when a fault needs it. */
interface UnreplicatedLogs {
  /** The history of log generation. Empty until tracking starts. */
  stream: LogStream;
  /** The newest log that a backup has truncated, and the newest log in the running backup. */
  truncatedThrough: LogNumber;
  backupThrough: LogNumber;
}

declare module '../../subsystem.ts' {
  interface World {
    /** The logs of each unreplicated database, indexed like `plan.allDatabases`. */
    readonly unreplicatedLogs: readonly UnreplicatedLogs[];
  }
  interface Disk {
    /** The disk's free space, or null if it is unlimited. */
    freeSpace: FreeSpace | null;
  }
}

function unreplicatedLogsOf(
  { unreplicatedLogs }: Pick<World, 'unreplicatedLogs'>,
  { databaseIndex }: ResolvedResource,
): UnreplicatedLogs {
  return unreplicatedLogs[databaseIndex] as UnreplicatedLogs;
}

export function hasPassiveCopy({ storageGroups }: Plan, database: ResolvedResource): boolean {
  return storageGroups.some((group) => group.database === database);
}

export function logStreamOf({ plan, world }: ReadContext, database: ResolvedResource): LogStream {
  const group = plan.storageGroups.find((candidate) => candidate.database === database);
  return group ? getStorageGroup(world, group).stream : unreplicatedLogsOf(world, database).stream;
}

/** Returns how many logs are full at a given time, and how long the current one has been filling. */
function logFillStateAt(
  { scenario }: Plan,
  { id }: ResolvedResource,
  at: Instant,
  period: Milliseconds,
) {
  const elapsed = at + seededRandomStartOffset(scenario.seed, 'log', id, period);
  return {
    logs: Math.floor(elapsed / period),
    filled: elapsed - Math.floor(elapsed / period) * period,
  };
}

/** Starts a log stream at a given time. `log` overrides the calculated current log number. */
export function startLogStream(
  plan: Plan,
  database: ResolvedResource,
  { at, isWritten, log }: { at: Instant; isWritten: boolean; log?: LogNumber },
): LogStream {
  const period = logFillPeriodOf(plan.scenario.parameters);
  if (!isWritten) {
    const open = log ?? INITIAL_OPEN_LOG_NUMBER;
    return [{ from: at, until: open, log: open, filled: 0, period: null }];
  }
  const { logs, filled } = logFillStateAt(plan, database, at, period);
  const open = log ?? INITIAL_OPEN_LOG_NUMBER + logs;
  return [{ from: at, until: open, log: open, filled, period }];
}

/** True if users are writing to the database now. */
function isWrittenTo(context: RunContext, database: ResolvedResource): boolean {
  const isMounted = databaseFilesOf(context.world, database).state.value === 'mounted';
  const isOutsideMainGroup = database.group !== context.plan.mainGroup;
  const isReachable = isOutsideMainGroup || clientAvailabilityOf(context).value !== 'down';
  return currentUserActivity(context.world).value && isMounted && isReachable;
}

/** Calculates the newest log that the last backup truncated, if the database's logs are tracked. */
export function setLastTruncatedLog(
  context: ReadContext,
  database: ResolvedResource,
  at: Instant,
): void {
  const { plan, world } = context;
  const unreplicated = unreplicatedLogsOf(world, database);
  if (unreplicated.stream.length === 0) return;
  const logsSinceBackup = countLogsFilled(context, databaseFilesOf(world, database).backupAt, at);
  unreplicated.truncatedThrough =
    currentLogAtTime(unreplicated.stream, at) -
    logsSinceBackup -
    plan.scenario.parameters.checkpointDepthLogs;
}

export function startTrackingLogs(context: RunContext, database: ResolvedResource): void {
  const { plan, world, at, parameters } = context;
  const unreplicated = unreplicatedLogsOf(world, database);
  if (unreplicated.stream.length > 0 || hasPassiveCopy(plan, database)) return;
  unreplicated.stream = startLogStream(plan, database, {
    at,
    isWritten: isWrittenTo(context, database),
  });
  setLastTruncatedLog(context, database, at);
  const { backupEventId, jobEndsAt } = databaseFilesOf(world, database);
  if (backupEventId === null) return;
  const logsDuringBackup = countLogsFilled(context, jobEndsAt - parameters.backupDuration, at);
  unreplicated.backupThrough = currentLogAtTime(unreplicated.stream, at) - logsDuringBackup - 1;
}

/** Starts or stops log generation, since logs fill only while users are writing. */
export function updateUnreplicatedLogGeneration(context: RunContext): void {
  const { plan, world, at } = context;
  for (const database of plan.allDatabases) {
    const unreplicated = unreplicatedLogsOf(world, database);
    const lastSegment = unreplicated.stream.at(-1);
    if (!lastSegment) continue;
    const isWritten = isWrittenTo(context, database);
    if (isWritten === (lastSegment.period !== null)) continue;
    const log = currentLogAtTime(unreplicated.stream, at);
    unreplicated.stream = [
      ...unreplicated.stream,
      ...startLogStream(plan, database, { at, isWritten, log }),
    ];
  }
}

/** Writes queued mail in one burst, filling as many logs as it would have if delivered on time. */
export function writeQueuedMailToLogs(context: RunContext, messages: number): void {
  const { plan, world, at, parameters } = context;
  const period = logFillPeriodOf(parameters);
  const logs = Math.floor((messages * parameters.messagePeriod) / period / plan.databases.length);
  for (const database of plan.databases) {
    const unreplicated = unreplicatedLogsOf(world, database);
    if (unreplicated.stream.length === 0) continue;
    const log = currentLogAtTime(unreplicated.stream, at) + logs;
    const isWritten = isWrittenTo(context, database);
    unreplicated.stream = [
      ...unreplicated.stream,
      ...startLogStream(plan, database, { at, isWritten, log }),
    ];
  }
}

/** Records that a backup includes every log that was closed when it started. */
export function recordLogsInBackup(
  { plan, world, at }: RunContext,
  { values: { resource } }: EventOf<'backup-started'>,
): void {
  const unreplicated = unreplicatedLogsOf(world, getOrThrow(plan.resources, resource));
  if (unreplicated.stream.length > 0)
    unreplicated.backupThrough = currentLogAtTime(unreplicated.stream, at) - 1;
}

/** Truncates the backed-up logs whose changes are also in the database file. */
export function truncateUnreplicatedLogs(
  context: RunContext,
  { id: backupEndedEvent, values: { resource } }: EventOf<'backup-ended'>,
): void {
  const { plan, world, at, parameters } = context;
  const database = getOrThrow(plan.resources, resource);
  const unreplicated = unreplicatedLogsOf(world, database);
  if (unreplicated.stream.length === 0) return;
  const checkpointLog = currentLogAtTime(unreplicated.stream, at) - parameters.checkpointDepthLogs;
  const truncatedThrough = Math.max(
    unreplicated.truncatedThrough,
    Math.min(unreplicated.backupThrough, checkpointLog),
  );
  const values = {
    group: resource,
    logs: truncatedThrough - unreplicated.truncatedThrough,
    logsOnCopy: 0,
    keptForCopy: 0,
    hasCopy: false,
  };
  unreplicated.truncatedThrough = truncatedThrough;
  const because = causeIdsOf(backupEndedEvent, databaseFilesOf(world, database).state);
  context.record('logs-deleted', resource, values, { because, rule: 'delete-logs' });
}
