import { getById, getOrThrow } from '#helpers';
import { getResourceContext, type ResourceContext } from '../cluster/groups/group-context.ts';
import { failResource } from '../cluster/groups/resource-lifecycle.ts';
import { getGroupState, partitionOf, getResourceState } from '../cluster/partition.ts';
import type { Partition } from '../cluster/state.ts';
import { canAccessDisk } from '../hardware/reachability.ts';
import type { EventId } from '../core/kernel/value-with-cause.ts';
import {
  eventReasonForUserAction,
  every,
  checkConditionForEveryItem,
  conditionResultFromEvent,
  conditionResult,
  checkStateHasValue,
  evaluateRule,
  withFailureReason,
  CONDITION_MET,
  type ConditionResult,
  type Rule,
} from '../core/kernel/rule.ts';
import { atSentenceStart } from '../core/wording/names.ts';
import { refuseAlreadyInState, createRefusal, type Refusal } from '../core/wording/refusals.ts';
import type { ResolvedResource } from '../core/scenario/group-plan.ts';
import type { Disk, Node, EventOf, ResourceBehaviour, RunContext } from '../subsystem.ts';
import { mailboxDatabaseBehaviour, isInformationStoreWorking, markDismounted } from './database.ts';
import { databaseDisksOf, databaseFilesOf, type DatabaseFiles } from './state.ts';

/**
 * Holds unless the resource is a System Attendant or Information Store that is online or going
 * offline, which would block another mailbox server on the same node.
 */
function allowsAnotherMailboxServer(view: Partition, service: ResolvedResource): ConditionResult {
  const { type } = service;
  if (type !== 'system-attendant' && type !== 'information-store') return CONDITION_MET;
  return checkStateHasValue(
    getResourceState(view, service).state,
    'offline',
    'failed',
    'online-pending',
  );
}

/**
 * A node hosts one clustered mailbox server at a time (Move-ClusteredMailboxServer help), so this
 * server's services cannot start while another's are running there.
 */
function isOnlyMailboxServerOnNode(
  context: RunContext,
  { group: ownGroup }: ResolvedResource,
  node: Node,
  partition: number,
): ConditionResult {
  const { plan, world } = context;
  if (plan.mailboxServers.length < 2) return CONDITION_MET;
  const view = partitionOf(world, partition);
  return checkConditionForEveryItem(plan.mailboxServers, (group) => {
    if (group === ownGroup) return CONDITION_MET;
    const { owner } = getGroupState(view, group);
    if (owner.value !== node.id) return conditionResultFromEvent(true, owner.cause);
    const servicesStopped = checkConditionForEveryItem(group.resources, (service) =>
      allowsAnotherMailboxServer(view, service),
    );
    const result = servicesStopped.holds
      ? servicesStopped
      : conditionResult(false, [...servicesStopped.causes, owner.cause]);
    return withFailureReason(
      result,
      'Another clustered mailbox server is already running on this node.',
    );
  });
}

const systemAttendant: ResourceBehaviour = {
  canComeOnline: isOnlyMailboxServerOnNode,
  onlineDuration: ({ systemAttendantOnlineDuration }) => systemAttendantOnlineDuration,
  offlineDuration: ({ systemAttendantOfflineDuration }) => systemAttendantOfflineDuration,
  failedAttemptDuration: ({ failedServiceAttemptDuration }) => failedServiceAttemptDuration,
};

const informationStore: ResourceBehaviour = {
  canComeOnline: isOnlyMailboxServerOnNode,
  onlineDuration: ({ informationStoreOnlineDuration }) => informationStoreOnlineDuration,
  offlineDuration: ({ informationStoreOfflineDuration }) => informationStoreOfflineDuration,
  failedAttemptDuration: ({ failedServiceAttemptDuration }) => failedServiceAttemptDuration,
};

/** The resource types that Exchange Server 2007 adds. */
export const exchangeResourceTypes = {
  'system-attendant': systemAttendant,
  'information-store': informationStore,
  'mailbox-database': mailboxDatabaseBehaviour,
} as const;

/** Returns the databases of an Information Store, or none for any other resource. */
function databasesOf({ type, group }: ResolvedResource): readonly ResolvedResource[] {
  if (type !== 'information-store') return [];
  return group.resources.filter((resource) => resource.type === 'mailbox-database');
}

/** Dismounts the databases of an Information Store whose process has stopped or crashed. */
export function handleInformationStoreExit(
  context: RunContext,
  { id, values }: EventOf<'resource-crashed' | 'resource-stopped-outside'>,
  shutdownKind: 'clean' | 'dirty',
): void {
  for (const database of databasesOf(getOrThrow(context.plan.resources, values.resource)))
    markDismounted(context, database, values.node, shutdownKind, id);
}

/**
 * Handles an Information Store that is restarted before the cluster noticed it had stopped. Its
 * databases stay dismounted, which the next poll of each one detects.
 */
export function handleInformationStoreRestart(
  context: RunContext,
  { id: cause, values }: EventOf<'resource-started-outside'>,
): void {
  const { partition } = getById(context.world.nodes, values.node);
  for (const database of databasesOf(getOrThrow(context.plan.resources, values.resource))) {
    const state = getResourceState(partitionOf(context.world, partition), database);
    if (state.state.value === 'online') state.health = { value: 'stopped', cause };
  }
}

/** Refuses an action that applies only to mailbox databases. */
export function notADatabaseRefusal({ name }: ResolvedResource): Refusal {
  return createRefusal(
    'no-database',
    `${atSentenceStart(name)} is not a database. This action applies only to databases.`,
  );
}

/** Corrupts a database page. The corruption has no effect until the page is read. */
export function corruptDatabasePage(
  context: RunContext,
  database: ResolvedResource,
): Refusal | null {
  const { id: resource } = database;
  if (database.type !== 'mailbox-database') return notADatabaseRefusal(database);
  const files = databaseFilesOf(context.world, database);
  if (files.pages.value === 'damaged')
    return refuseAlreadyInState(context.plan, resource, 'corrupt');
  if (files.file.value === 'gone') return refuseAlreadyInState(context.plan, resource, 'lost');
  const reason = eventReasonForUserAction(files.pages, files.file);
  const cause = context.record('database-damaged', resource, { resource }, reason);
  files.pages = { value: 'damaged', cause };
  scheduleCorruptPageRead(context, database);
  return null;
}

interface MountedDatabase extends ResourceContext {
  readonly files: DatabaseFiles;
  readonly node: Node;
}

function mountedDatabaseOf(context: RunContext, database: ResolvedResource): MountedDatabase {
  const files = databaseFilesOf(context.world, database);
  const node = getById(context.world.nodes, files.mountedBy);
  return { ...getResourceContext(context, database, node.partition), files, node };
}

/** The conditions under which a corrupt page is read and detected. */
const readPageRule: Rule<MountedDatabase> = {
  name: 'read-page',
  conditions: {
    'a page is damaged': ({ files }) => checkStateHasValue(files.pages, 'damaged'),
    'the database is mounted': ({ files }) => checkStateHasValue(files.state, 'mounted'),
    'the Information Store is working': ({
      context,
      resource,
      resourceState,
      node,
      partitionIndex,
    }) =>
      every(
        checkStateHasValue(node.system, 'up', 'shutting-down'),
        isInformationStoreWorking(context, resource, partitionIndex),
        checkStateHasValue(resourceState.state, 'online'),
      ),
  },
};

/** Reads the corrupt page, which makes the Information Store dismount the database. */
export function readCorruptPage(context: RunContext, database: ResolvedResource): void {
  const mounted = mountedDatabaseOf(context, database);
  const verdict = evaluateRule(readPageRule, mounted);
  if (!verdict.holds) return;
  mounted.files.pageReadAt = null;
  const { because } = verdict;
  const why =
    'The Information Store read a corrupt page. The simulation assumes that this error dismounts the whole database.';
  failResource(mounted, { detectedBy: 'damage', why, because });
}

/** Schedules the read of a corrupt page. It takes effect only if the database is mounted then. */
function scheduleCorruptPageRead(context: RunContext, database: ResolvedResource): void {
  const at = context.at + context.parameters.damagedPageReadDelay;
  databaseFilesOf(context.world, database).pageReadAt = at;
  context.schedule(at, 'damaged-page-read', database);
}

/** Schedules a read of the corrupt page, if there is one, when a database is mounted. */
export function scheduleCorruptPageReadAfterMount(
  context: RunContext,
  resource: ResolvedResource,
): void {
  const files = context.world.databases[resource.databaseIndex];
  if (files?.pages.value !== 'damaged') return;
  const readAt = files.pageReadAt ?? 0;
  // A read that is still due is scheduled again, because a hang of the previous owner cancels it.
  if (readAt > context.at) context.schedule(readAt, 'damaged-page-read', resource);
  else scheduleCorruptPageRead(context, resource);
}

/**
 * Marks the database files on a replaced disk as lost. A database that is still mounted, because
 * the disk failure went undetected, fails on its next write.
 */
export function loseFilesOnReplacedDisk(
  context: RunContext,
  { id: cause, values }: EventOf<'disk-repaired'>,
): void {
  const disk = getOrThrow(context.plan.parts, values.disk).index;
  const gone = { value: 'gone', cause } as const;
  const { plan, world } = context;
  for (const database of plan.allDatabases) {
    const files = databaseFilesOf(world, database);
    if (!files.disks.includes(disk)) continue;
    if (databaseDisksOf(context, database, 'database').includes(disk)) files.file = gone;
    if (databaseDisksOf(context, database, 'logs').includes(disk)) {
      files.logs = gone;
      files.logsSinceBackup = gone;
    }
    failMountedDatabase(
      context,
      database,
      [cause],
      'The database cannot find its files because the replacement disk is empty.',
    );
  }
}

/**
 * Schedules a write failure when a disk with no cluster resource is lost, because no health check
 * monitors that disk.
 */
export function recheckDatabaseWrites(context: RunContext): void {
  const { plan, world } = context;
  if (plan.unmanagedDisks.length === 0) return;
  for (const database of plan.allDatabases)
    if (
      databaseFilesOf(world, database).state.value === 'mounted' &&
      diskAccessFailureOf(context, database)
    )
      context.schedule(context.at, 'write-fails', database);
}

/** Returns the reason why a mounted database cannot write to an unmonitored disk, or null. */
function diskAccessFailureOf(
  { plan, world }: RunContext,
  database: ResolvedResource,
): ConditionResult | null {
  const { disks, mountedBy } = databaseFilesOf(world, database);
  const node = getById(world.nodes, mountedBy);
  for (const diskIndex of disks) {
    if (!plan.unmanagedDisks.includes(diskIndex)) continue;
    const access = canAccessDisk(plan, world, node, world.disks[diskIndex] as Disk);
    if (!access.holds) return access;
  }
  return null;
}

/** Dismounts a database after a failed write. */
export function dismountAfterWriteFailure(context: RunContext, database: ResolvedResource): void {
  const accessFailure = diskAccessFailureOf(context, database);
  if (accessFailure)
    failMountedDatabase(
      context,
      database,
      accessFailure.causes,
      'A disk that the database uses is unavailable.',
    );
}

/** Fails a database on the node that has it mounted, because it can no longer write. */
function failMountedDatabase(
  context: RunContext,
  database: ResolvedResource,
  because: readonly EventId[],
  why: string,
): void {
  const { world } = context;
  const { state, mountedBy } = databaseFilesOf(world, database);
  const resourceContext = getResourceContext(
    context,
    database,
    getById(world.nodes, mountedBy).partition,
  );
  if (state.value === 'mounted' && resourceContext.resourceState.state.value === 'online')
    failResource(resourceContext, { detectedBy: 'access', why, because });
}

/** Fails a mounted database when it loses a disk that is missing from its resource dependencies. */
export function failDatabasesOnLostDisk(
  context: RunContext,
  { id: cause, subject, values: { node } }: EventOf<'resource-offline' | 'resource-failed'>,
): void {
  const { plan, world } = context;
  const { disk } = getOrThrow(plan.resources, subject);
  if (disk === undefined) return;
  const { index } = getOrThrow(plan.parts, disk);
  for (const database of plan.allDatabases) {
    const { disks, mountedBy } = databaseFilesOf(world, database);
    const usesDisk = disks.includes(index) && mountedBy === node;
    if (usesDisk && !database.dependsOn.includes(subject))
      failMountedDatabase(
        context,
        database,
        [cause],
        'A disk that the database uses is no longer online.',
      );
  }
}
