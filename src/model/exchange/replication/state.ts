import type { MailSequencePosition } from '../mail.ts';
import { currentUserActivity } from '../workload.ts';
import { databaseFilesOf, type DatabaseFiles } from '../state.ts';
import { actionHandlerFactory, taskHandlerFactory, type TaskHandler } from '../../handlers.ts';
import { seededRandomStartOffset } from '../../core/kernel/random.ts';
import {
  initialValueWithoutCause,
  INITIAL_EVENT_ID,
  type ValueWithCause,
  type EventId,
} from '../../core/kernel/value-with-cause.ts';
import type { Instant } from '../../core/kernel/instant.ts';
import type { Refusal } from '../../core/wording/refusals.ts';
import type { Parameters } from '../../core/parameters/types.ts';
import type {
  ReplicationType,
  ResolvedPassiveCopy,
  ResolvedStorageGroup,
} from '../../core/scenario/replication-plan.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { ScheduledTaskTarget } from '../../core/scenario/components.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type {
  ActionDefinition,
  ButtonDefinition,
  ReadContext,
  ButtonContext,
  SingleTargetAction,
  RunContext,
  World,
  Node,
} from '../../subsystem.ts';
import { logFillPeriodOf, type LogProgress, type LogNumber, type LogStream } from './log-stream.ts';

/** The data that an activation lost, and the mail that can be redelivered. */
export interface DataLoss {
  /** The number of closed logs that were lost. */
  readonly logsLost: number;
  readonly openLogLost: boolean;
  /** The number of lost messages that the transport dumpster can redeliver. */
  readonly mailSentAgain: number;
  readonly mailLost: number;
  /** Lost changes that never passed through transport, such as drafts, flags and appointments. */
  readonly editsLost: number;
}

/** One email or one mailbox deletion that a user action wrote to a transaction log. */
export interface LoggedChange {
  readonly kind: 'message' | 'purge';
  readonly at: Instant;
  readonly log: LogNumber;
  readonly cause: EventId;
  /** Set once the passive copy has replayed the change. */
  readonly isReplayed?: true;
}

/** A batch of queued mail that was written to several logs at once. */
interface Delivery {
  readonly at: Instant;
  readonly first: LogNumber;
  readonly last: LogNumber;
  readonly messages: number;
}

/** A running backup. `through` is the newest log that was closed when it started. */
export interface Backup {
  readonly type: 'full' | 'incremental' | 'copy';
  readonly through: LogNumber;
}

/** The state of a storage group: its log stream and the notable changes in it. */
export interface StorageGroup extends ScheduledTaskTarget {
  stream: LogStream;
  /** The messages and mailbox deletions that actions have written to the logs. */
  loggedChanges: readonly LoggedChange[];
  deliveries: readonly Delivery[];
  backup: Backup | null;
  /** The number of the newest log that a backup has truncated. */
  truncatedThrough: LogNumber;
  /** The same for the passive copy's log disk. On an SCR target, this can be an older log. */
  truncatedThroughOnCopy: LogNumber;
  hasTruncatedLogs: boolean;
}

/** A running seed, which copies the whole database. Log shipping then starts at log `from`. */
interface Seeding {
  readonly cause: EventId;
  readonly endsAt: Instant;
  readonly from: LogNumber;
}

/** The outcome of an activation, known once the last logs are fetched and replication has ended. */
export interface ActivationOutcome {
  readonly cause: EventId;
  readonly log: LogNumber;
  readonly loss: DataLoss;
  readonly logsToReplay: number;
  /** The position of the first lost message. */
  readonly lostFrom: MailSequencePosition;
  /** The position of the first lost message that can be redelivered. */
  readonly redeliverableFrom: MailSequencePosition;
}

/** The changes in one log. `redeliverable` counts messages that the transport dumpster can redeliver. */
export interface LogContent {
  readonly log: LogNumber;
  readonly redeliverable: number;
  readonly messages: number;
  readonly edits: number;
}

/** Logs that the old active node wrote and that were lost. Their numbers have since been reused. */
export interface DivergedLogs {
  readonly cause: EventId;
  /** The number of logs, including the one that was current. */
  readonly count: number;
  /** The contents of the first few diverged logs, enough to fill the diagram. */
  readonly logs: readonly LogContent[];
  readonly loss: DataLoss;
}

/** The state of a passive copy of a storage group. */
export interface PassiveCopy extends ScheduledTaskTarget {
  /** The progress of log copying. A log counts as copied only once it has passed inspection. */
  copying: LogProgress;
  replaying: LogProgress;
  /** The indexes of the disks that hold the copy. */
  disks: readonly number[];
  /**
   * The condition of the copy's files: `whole` (healthy), `ended` (mountable, but cannot receive
   * more logs), `unusable` (cannot be mounted) or `none` (removed by an activation).
   */
  files: ValueWithCause<'whole' | 'ended' | 'unusable' | 'none'>;
  suspended: ValueWithCause<boolean>;
  seeding: Seeding | null;
  /** The events that filled the log disk. Null while there is space for the next log. */
  logDiskFullCauses: readonly EventId[] | null;
  /** The events that filled the log disk and then freed space on it. */
  logDiskFreedCauses: readonly EventId[];
  /** The log that must be copied to leave the Initializing status. Null once it has been. */
  initializingUntilLog: LogNumber | null;
  /** True while more than one log is waiting to be copied. */
  isBehind: boolean;
  /** The event that last started replication. */
  replicationStartEventId: EventId;
  /** Logs that this copy has but the active copy does not, after a lossy failover. */
  divergedLogs: DivergedLogs | null;
  /** The event that moved the mailbox server to this copy's node. */
  serverMoveEventId: EventId | null;
  /** The event that deferred the automatic mount, for example because too many logs are missing. */
  mountDeferralEventId: EventId | null;
  /** The activation in progress. A forced activation does not copy the last logs. */
  activation: {
    readonly cause: EventId;
    readonly lastLogsCopiedAt: Instant;
    readonly copiesLastLogs: boolean;
    readonly by: 'administrator' | 'cluster';
  } | null;
  /** The outcome of the copy's activation, or null if it has not been activated. */
  activationOutcome: ActivationOutcome | null;
  /** The log at which the copy's last seed began, or 0 if it has never been reseeded. */
  seedStartLog: LogNumber;
  /** The total loss of all activations. Null if there has been none. */
  loss: DataLoss | null;
  /** Whether an administrator or the cluster performed the last activation. */
  activatedBy: 'administrator' | 'cluster' | null;
  /** True if the copy has since discarded diverged logs without needing a full reseed. */
  hasDiscardedDivergedLogs: boolean;
  /** The replay queue length at activation. */
  replayQueueAtActivation: number;
  /** The number of messages still awaiting redelivery, from all activations. */
  pendingRedeliveries: number;
}

export interface ReplicationWorld {
  readonly storageGroups: readonly StorageGroup[];
  readonly copies: readonly PassiveCopy[];
}

export interface PassiveCopyContext {
  readonly plan: Plan;
  readonly world: World;
  readonly copy: ResolvedPassiveCopy;
}

/** The arguments for code that handles one passive database copy, whose state is `copyState`. */
export interface PassiveCopyRunContext<
  Context extends ReadContext = RunContext,
> extends PassiveCopyContext {
  readonly context: Context;
  readonly copyState: PassiveCopy;
  readonly group: StorageGroup;
  readonly database: ResolvedResource;
  readonly files: DatabaseFiles;
}

export function getPassiveCopy(
  { copies }: ReplicationWorld,
  { index }: ResolvedPassiveCopy,
): PassiveCopy {
  return copies[index] as PassiveCopy;
}

/** True if a copy can be mounted, at least up to its last log. */
export function isCopyMountable({ files }: PassiveCopy): boolean {
  return files.value === 'whole' || files.value === 'ended';
}

export function getStorageGroup(
  { storageGroups }: ReplicationWorld,
  { index }: ResolvedStorageGroup,
): StorageGroup {
  return storageGroups[index] as StorageGroup;
}

declare module '../../subsystem.ts' {
  interface World extends ReplicationWorld {}
  interface Node {
    replicationService: ValueWithCause<'running' | 'stopped'>;
  }
}

export function passiveCopyRunContextOf<Context extends ReadContext>(
  context: Context,
  copy: ResolvedPassiveCopy,
): PassiveCopyRunContext<Context> {
  const { plan, world } = context;
  const { database } = copy.group;
  const copyState = getPassiveCopy(world, copy);
  const group = getStorageGroup(world, copy.group);
  return {
    context,
    plan,
    world,
    copy,
    copyState,
    group,
    database,
    files: databaseFilesOf(world, database),
  };
}

/** Returns the handler arguments for each passive copy, optionally for one database only. */
export function listPassiveCopyContexts(
  context: RunContext,
  database?: string,
): readonly PassiveCopyRunContext[] {
  return context.plan.copies
    .filter(({ group }) => database === undefined || group.database.id === database)
    .map((copy) => passiveCopyRunContextOf(context, copy));
}

const passiveCopiesOf = ({ plan }: RunContext): readonly ResolvedPassiveCopy[] => plan.copies;

/** Wraps a function of one passive database copy as a scheduled task handler. */
export const passiveCopyTaskHandler = (
  handle: (copyContext: PassiveCopyRunContext) => void,
): TaskHandler =>
  taskHandlerFactory(passiveCopiesOf)((context, copy) =>
    handle(passiveCopyRunContextOf(context, copy)),
  );

/** Creates an action handler for a storage group and its copy. */
export const passiveCopyActionHandler = <PerformedAction extends SingleTargetAction>(
  perform: (copyContext: PassiveCopyRunContext, action: PerformedAction) => Refusal | null,
): ActionDefinition<PerformedAction>['perform'] =>
  actionHandlerFactory(passiveCopiesOf)((context, copy, action: PerformedAction) =>
    perform(passiveCopyRunContextOf(context, copy), action),
  );

/** Creates a predicate that decides whether a storage group's action button is shown. */
export const createCopyButtonPredicate =
  (
    isAvailable: (copyContext: PassiveCopyRunContext<ButtonContext>) => boolean,
  ): ButtonDefinition['isAvailable'] =>
  (buttonContext) =>
    buttonContext.plan.copies.some(
      (copy) =>
        copy.id === buttonContext.part && isAvailable(passiveCopyRunContextOf(buttonContext, copy)),
    );

/** The number of the current log when a run starts, typical of a few days' use. */
export const INITIAL_OPEN_LOG_NUMBER = 5_762;

function initialStorageGroup(
  plan: Plan,
  world: World,
  { id, fileOrder, index }: ResolvedStorageGroup,
): StorageGroup {
  const { seed, parameters } = plan.scenario;
  const { logGenerationPeriod, backupAge } = parameters;
  const period = currentUserActivity(world).value ? logFillPeriodOf(parameters) : null;
  const filled =
    period === null ? 0 : seededRandomStartOffset(seed, 'log', id, logGenerationPeriod);
  const truncatedThrough =
    INITIAL_OPEN_LOG_NUMBER - 1 - Math.floor(backupAge / logGenerationPeriod);
  const copy = plan.copies.find((candidate) => candidate.id === id);
  const unreplayed = copy ? initialReplayQueueLength(copy.kind, parameters) : 0;
  return {
    id,
    fileOrder,
    index,
    stream: [
      {
        from: 0,
        until: INITIAL_OPEN_LOG_NUMBER,
        log: INITIAL_OPEN_LOG_NUMBER,
        filled,
        period,
      },
    ],
    /** The messages and mailbox deletions that actions have written to the logs. */
    loggedChanges: [],
    deliveries: [],
    backup: null,
    truncatedThrough,
    truncatedThroughOnCopy: Math.min(truncatedThrough, INITIAL_OPEN_LOG_NUMBER - 1 - unreplayed),
    hasTruncatedLogs: false,
  };
}

/** Returns the replay queue length of a copy after a full day of user activity. */
function initialReplayQueueLength(
  { lagLogs, lagTime }: ReplicationType,
  { logGenerationPeriod }: Parameters,
): number {
  return Math.max(lagLogs, Math.floor(lagTime / logGenerationPeriod));
}

function initialPassiveCopy(
  { scenario }: Plan,
  { id, fileOrder, index, initialDisks, kind }: ResolvedPassiveCopy,
): PassiveCopy {
  return {
    id,
    fileOrder,
    index,
    copying: { from: 0, next: INITIAL_OPEN_LOG_NUMBER },
    replaying: {
      from: 0,
      next: INITIAL_OPEN_LOG_NUMBER - initialReplayQueueLength(kind, scenario.parameters),
    },
    disks: initialDisks,
    files: initialValueWithoutCause('whole'),
    suspended: initialValueWithoutCause(false),
    seeding: null,
    initializingUntilLog: null,
    isBehind: false,
    replicationStartEventId: INITIAL_EVENT_ID,
    divergedLogs: null,
    serverMoveEventId: null,
    mountDeferralEventId: null,
    activation: null,
    /** The outcome of the copy's activation, or null if it has not been activated. */
    activationOutcome: null,
    seedStartLog: 0,
    loss: null,
    activatedBy: null,
    hasDiscardedDivergedLogs: false,
    replayQueueAtActivation: 0,
    pendingRedeliveries: 0,
    logDiskFullCauses: null,
    logDiskFreedCauses: [],
  };
}

/** Returns the initial state, in which every copy is healthy and up to date. */
export function initialReplicationState(
  plan: Plan,
  baseWorld: World,
): ReplicationWorld & Pick<World, 'nodes'> {
  return {
    nodes: baseWorld.nodes.map((node): Node => ({
      ...node,
      replicationService: initialValueWithoutCause('running'),
    })),
    storageGroups: plan.storageGroups.map((group) => initialStorageGroup(plan, baseWorld, group)),
    copies: plan.copies.map((copy) => initialPassiveCopy(plan, copy)),
  };
}

/**
 * True if a copy has a copy queue and a replay queue. They end only when an activation has copied
 * the last logs, so the copy queue of a failed copy keeps growing.
 */
export const hasLogQueues = ({ files, activationOutcome }: PassiveCopy): boolean =>
  files.value !== 'none' && !activationOutcome;
