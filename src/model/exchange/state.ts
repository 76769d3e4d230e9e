import {
  initialValueWithoutCause,
  INITIAL_EVENT_ID,
  type ValueWithCause,
  type EventId,
} from '../core/kernel/value-with-cause.ts';
import type { Instant } from '../core/kernel/instant.ts';
import type { ResolvedResource } from '../core/scenario/group-plan.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { ReadContext } from '../subsystem.ts';

export interface DamagedLog {
  readonly at: Instant;
  readonly cause: EventId;
  /** Set if the log is missing rather than corrupt. `open` means the current log. */
  readonly missing?: 'open' | 'closed';
}

export interface DatabaseFiles {
  /** `dirty` means a dirty shutdown, after which logs must be replayed. */
  state: ValueWithCause<'mounted' | 'clean' | 'dirty'>;
  /** The node that last mounted the database. If this node fails, the shutdown is dirty. */
  mountedBy: string;
  /** The time of the last mount, or null if the database was mounted before the run began. */
  mountedAt: Instant | null;
  mountEventId: EventId;
  /** The standby server that now hosts the mailboxes, or null if they have not moved. */
  standbyServer: ValueWithCause<string | null>;
  logsToReplay: number;
  /** The starting point of log replay: the checkpoint, the last backup or the passive copy's position. */
  replayStart: 'checkpoint' | 'backup' | 'copy';
  /** True if the logs to replay include the latest write. */
  hasNewestLogs: boolean;
  /** The indexes of the disks that hold the database and its logs. */
  disks: readonly number[];
  /** Set while a passive copy is being activated, which prevents mounting. */
  activationEventId: EventId | null;
  /** The events that filled the log disk. Null while there is space for the next log. */
  logDiskFullCauses: readonly EventId[] | null;
  /** The database file, which is lost when its disk is replaced. */
  file: ValueWithCause<'kept' | 'gone'>;
  /** The logs that recovery needs after a dirty shutdown. */
  logs: ValueWithCause<'kept' | 'gone'>;
  /** Corrupt or missing logs, oldest first. */
  damagedLogs: readonly DamagedLog[];
  /** The event that last put this database's missing log files back. */
  logsReturnedEventId: EventId;
  /** Whether the logs written since the last backup still exist. A restore replays them. */
  logsSinceBackup: ValueWithCause<'kept' | 'gone'>;
  /** The passive copy's logs, up to time `until`, for a restore when the originals are lost. */
  copiedLogs: { readonly until: Instant; readonly causes: readonly EventId[] } | null;
  /** The time of the last dismount. */
  stoppedAt: Instant;
  /** The event that started the running restore. */
  restoreEventId: EventId | null;
  /** The event that started the running backup. */
  backupEventId: EventId | null;
  /** True if the running backup copies only the logs. */
  isBackupIncremental: boolean;
  /** The node that runs the backup or restore. Only meaningful while one is running. */
  jobNode: string;
  jobEndsAt: Instant;
  backupAt: Instant;
  /** The time of the newest change that the last restore recovered. */
  restoredUntil: Instant;
  /** Whether the database file has a corrupt page, which goes undetected until it is read. */
  pages: ValueWithCause<'sound' | 'damaged'>;
  /** The time at which the corrupt page will be read. Null if there is none or it has been read. */
  pageReadAt: Instant | null;
}

/** Messages with the same outcome that arrived in `[from, to)`. `to` is null for an open batch. */
export interface MessageBatch {
  readonly from: Instant;
  readonly to: Instant | null;
  /** `awaiting-redelivery` means lost from the mailbox, but still in the transport dumpster. */
  readonly deliveryStatus: 'on-time' | 'waiting' | 'late' | 'awaiting-redelivery' | 'lost';
  /** The event that stopped or resumed delivery at `from`. */
  readonly cause: EventId;
  /** The time at which delayed messages were delivered. */
  readonly deliveredAt?: Instant;
  /** True for a single message sent by an action, on top of the regular workload. */
  readonly isSingle?: true;
}

export interface ExchangeWorld {
  /** The file state of each database, in the same order as `plan.allDatabases`. */
  readonly databases: readonly DatabaseFiles[];
  /** Says whether clients can use all, some or none of the databases. */
  service: ValueWithCause<'online' | 'degraded' | 'down'>;
  serviceSince: Instant;
  /** The number of available databases last reported during an outage, or null if none was. */
  databasesLeft: number | null;
  /** The time at which the last client will reconnect. Set only while clients are reconnecting. */
  clientsBackAt: Instant | null;
  mail: readonly MessageBatch[];
  /** Set once the site's Hub Transport server is lost, so new mail waits with its senders. */
  queueLostEventId: EventId | null;
  /** The node to which routers send traffic for the client-facing IP address. */
  arpCacheNode: ValueWithCause<string>;
}

export function databaseFilesOf(
  { databases }: ExchangeWorld,
  { databaseIndex }: ResolvedResource,
): DatabaseFiles {
  return databases[databaseIndex] as DatabaseFiles;
}

/** Returns the disks that hold a database's file or its logs, or all its disks if none matches. */
export function databaseDisksOf(
  { plan, world }: ReadContext,
  database: ResolvedResource,
  fileKind: 'database' | 'logs',
): readonly number[] {
  const { disks } = databaseFilesOf(world, database);
  const holdsRequestedFiles = (disk: number): boolean =>
    (plan.scenario.disks[disk]?.holds === 'logs') === (fileKind === 'logs');
  return disks.some(holdsRequestedFiles) ? disks.filter(holdsRequestedFiles) : disks;
}

declare module '../subsystem.ts' {
  interface World extends ExchangeWorld {}
}

function initialDatabaseFiles(
  plan: Plan,
  { group: { owner }, fileDisks }: ResolvedResource,
): DatabaseFiles {
  return {
    state: initialValueWithoutCause('mounted'),
    mountedBy: owner,
    mountedAt: null,
    mountEventId: INITIAL_EVENT_ID,
    standbyServer: initialValueWithoutCause(null),
    logsToReplay: 0,
    replayStart: 'checkpoint',
    hasNewestLogs: true,
    disks: fileDisks,
    activationEventId: null,
    logDiskFullCauses: null,
    file: initialValueWithoutCause('kept'),
    logs: initialValueWithoutCause('kept'),
    damagedLogs: [],
    logsReturnedEventId: INITIAL_EVENT_ID,
    logsSinceBackup: initialValueWithoutCause('kept'),
    copiedLogs: null,
    stoppedAt: 0,
    restoreEventId: null,
    backupEventId: null,
    isBackupIncremental: false,
    jobNode: owner,
    jobEndsAt: 0,
    backupAt: plan.scenario.start - plan.scenario.parameters.backupAge,
    restoredUntil: 0,
    pages: initialValueWithoutCause('sound'),
    pageReadAt: null,
  };
}

/** Returns the initial state: databases mounted, all clients connected and no mail queued. */
export function initialExchangeState(plan: Plan): ExchangeWorld {
  return {
    databases: plan.allDatabases.map((database) => initialDatabaseFiles(plan, database)),
    service: initialValueWithoutCause('online'),
    serviceSince: 0,
    databasesLeft: null,
    clientsBackAt: null,
    mail: [{ from: 0, to: null, deliveryStatus: 'on-time', cause: INITIAL_EVENT_ID }],
    queueLostEventId: null,
    arpCacheNode: initialValueWithoutCause(plan.mainGroup.owner),
  };
}
