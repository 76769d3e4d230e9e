import { getById } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import type { EventOf, RunContext } from '../../subsystem.ts';
import { getResponsiveMembers, isServiceResponsive } from '../../cluster/membership/members.ts';
import { markNonMembersOutdated } from '../../cluster/quorum/outdated-configuration.ts';
import {
  canMountAutomatically,
  latestActiveServerRecord,
  logsLostByMounting,
  selectBestCopy,
  type BestCopySelectionResult,
} from './copy-selection.ts';
import { discardLostPurge, replayLaggedMailboxDeletion } from './lagged-copy.ts';
import { fetchLastLogs, remainingReplayTime } from './log-shipping.ts';
import { recordNoMountableCopy, hasUnreportedMountBlockers } from './mount-obstacles.ts';
import {
  copiesInPartition,
  databaseCopiesOf,
  isActiveCopy,
  newestLogAtTime,
  partitionMembersIfStable,
  serverHostingCopy,
  logSourceOf,
  type DatabaseCopy,
} from './state.ts';

/*
 * Active Manager fails over each database independently. It uses the cluster only for membership
 * and the cluster database, because mailbox databases are not cluster resources.
 */

/**
 * Makes all members agree on each database's active copy when a node joins. A copy that is in use
 * stays active. Otherwise the latest record wins, which the joining node may be the one to bring.
 */
export function syncActiveCopyRecords(
  context: RunContext,
  { values }: EventOf<'node-joined'>,
): void {
  const node = getById(context.world.nodes, values.node);
  const members = getResponsiveMembers(context, node.partition);
  const activeServers = node.activeServers.map((_, database) => {
    const hosts = databaseCopiesOf(context.world, database)
      .filter(({ state }) => state.value !== 'passive')
      .map((copy) => serverHostingCopy(context.world, copy))
      .filter((host) => members.includes(host));
    return latestActiveServerRecord(hosts.length > 0 ? hosts : members, database);
  });
  for (const member of members) member.activeServers = activeServers;
}

/** True if Datacenter Activation Coordination (DAC) lets the selected copy's server mount it. */
function isAllowedByDac(
  { world }: RunContext,
  choice: BestCopySelectionResult | 'none',
): choice is BestCopySelectionResult {
  return choice !== 'none' && serverHostingCopy(world, choice.copy).mayMount.value;
}

/** Schedules the database mounts and dismounts that the DAG needs after a state change. */
export function recheckDagDatabases(context: RunContext): void {
  const { plan, world, at } = context;
  for (const copy of world.databaseCopies) {
    const isUnavailable =
      copy.disk.value !== 'works' || !isServiceResponsive(serverHostingCopy(world, copy));
    if (copy.state.value !== 'passive' && isUnavailable)
      context.schedule(at, 'copy-dismounts', copy);
  }
  for (let partition = 0; partition <= world.partitions.length; partition += 1) {
    const members = partitionMembersIfStable(context, partition);
    for (const database of plan.dagDatabases) {
      const choice = selectBestCopy(context, members, database.index);
      if (!choice) continue;
      const needsDecision = isAllowedByDac(context, choice)
        ? canMountAutomatically(context, choice) ||
          choice.copy.missingLogsAtRefusal !== choice.missingLogs
        : hasUnreportedMountBlockers(context, members, database.index);
      if (needsDecision) context.schedule(at, 'best-copy-selection', database, partition);
    }
  }
}

/** Mounts the best copy, or records why no copy can be mounted. */
export function activateBestCopy(context: RunContext, database: number, partition: number): void {
  const { world, parameters } = context;
  const members = partitionMembersIfStable(context, partition);
  const choice = selectBestCopy(context, members, database);
  if (!choice) return;
  if (!isAllowedByDac(context, choice)) return recordNoMountableCopy(context, members, database);
  const { copy, missingLogs, regainedLogs: regained, isActiveUnreachable } = choice;
  const because = causeIdsOf(
    databaseCopiesOf(world, database).flatMap(({ disk, state }) => [disk, state]),
    serverHostingCopy(world, copy).peersChangeEventId,
  );
  const maxMissingLogs = parameters.autoDatabaseMountDial;
  const values = {
    ...copyNamesOf(context, copy),
    missing: missingLogs ?? 0,
    accepted: maxMissingLogs,
    isApart: isActiveUnreachable,
  };
  const reason = { because, rule: 'select-copy' };
  if (!canMountAutomatically(context, choice)) {
    const isBlocked = copy.activation.value === 'blocked';
    context.record('copy-refused', copy.id, { ...values, isBlocked }, reason);
    copy.missingLogsAtRefusal = missingLogs;
    return;
  }
  fetchLastLogs(context, copy);
  const replayMs = remainingReplayTime(context, copy, context.at);
  const source = logSourceOf(context, copy) ?? copy;
  const from = source === copy ? '' : serverHostingCopy(world, source).id;
  if (missingLogs === null) return startMountingCopy(context, copy, copy.state.cause);
  const missing = logsLostByMounting(context, copy, missingLogs);
  const selection = { ...values, missing, replayMs, from, regained };
  startMountingCopy(context, copy, context.record('copy-selected', copy.id, selection, reason));
}

/**
 * Makes a copy active and records this on every member of its partition. A file share witness is
 * updated too, so that an absent node cannot form the cluster with an out-of-date record.
 */
export function startMountingCopy(context: RunContext, copy: DatabaseCopy, cause: EventId): void {
  const { world, at, parameters } = context;
  const { partition } = serverHostingCopy(world, copy);
  const members = getResponsiveMembers(context, partition);
  if (!isActiveCopy(world, copy)) {
    for (const node of members)
      node.activeServers = node.activeServers.with(copy.database, { value: copy.node, cause });
    markNonMembersOutdated(context, members, cause);
  }
  for (const databaseCopy of copiesInPartition(world, copy.database, partition))
    databaseCopy.missingLogsAtRefusal = null;
  for (const node of world.nodes)
    if (node.partition === partition)
      node.copyObstacles = node.copyObstacles.with(copy.database, '');
  copy.state = { value: 'mounting', cause };
  const duration = parameters.copyMountDuration + remainingReplayTime(context, copy, at);
  context.schedule(at + duration, 'copy-mounts', copy);
}

/** True if another cluster has evicted the copy's server, and has written logs that it lacks. */
function missedSwitchover(context: RunContext, copy: DatabaseCopy): boolean {
  const { world, at } = context;
  const { id } = serverHostingCopy(world, copy);
  return databaseCopiesOf(world, copy.database).some(
    (other) =>
      serverHostingCopy(world, other).evicted.value.includes(id) &&
      newestLogAtTime(context, other, at) > newestLogAtTime(context, copy, at),
  );
}

export function finishMountingCopy(context: RunContext, copy: DatabaseCopy): void {
  const { world } = context;
  if (copy.state.value !== 'mounting') return;
  discardLostPurge(context, copy);
  if (copy.lag > 0) replayLaggedMailboxDeletion(context, copy);
  const otherMountedCopies = databaseCopiesOf(world, copy.database).filter(
    ({ state }) => state.value === 'mounted',
  );
  const otherServerNames = otherMountedCopies
    .map((other) => serverHostingCopy(world, other).id)
    .join(' and ');
  const values = {
    ...copyNamesOf(context, copy),
    also: otherServerNames,
    ...(missedSwitchover(context, copy) && { isOutdated: true }),
  };
  const reason = { because: causeIdsOf(copy.state, copy.disk), rule: 'mount-copy' };
  const cause = context.record('copy-mounted', copy.id, values, reason);
  copy.state = { value: 'mounted', cause };
}

export function dismountDatabaseCopy(context: RunContext, copy: DatabaseCopy): void {
  if (copy.state.value === 'passive') return;
  const { service, system } = serverHostingCopy(context.world, copy);
  const because = causeIdsOf(copy.disk, service, system.value === 'hung' ? system : []);
  const diskFault =
    copy.disk.value === 'full' ? 'The database disk is full.' : 'The database disk has failed.';
  const why =
    copy.disk.value === 'works'
      ? 'A database cannot stay mounted on a server whose cluster service is down.'
      : diskFault;
  const reason = { because, rule: 'dismount-copy', why };
  const wasMounted = copy.state.value === 'mounted';
  const values = { ...copyNamesOf(context, copy), wasMounted };
  const cause = context.record('copy-dismounted', copy.id, values, reason);
  if (wasMounted && copy.lag > 0) copy.replayedLog = newestLogAtTime(context, copy, context.at);
  copy.state = { value: 'passive', cause };
}

/** Returns the database and node names that identify a copy in events and labels. */
export function copyNamesOf(
  { plan, world }: Pick<RunContext, 'plan' | 'world'>,
  copy: DatabaseCopy,
): { readonly database: string; readonly node: string } {
  const database = plan.dagDatabases[copy.database]?.id ?? '';
  return { database, node: serverHostingCopy(world, copy).id };
}
