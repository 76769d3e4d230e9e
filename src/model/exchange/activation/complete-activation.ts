import {
  isOfflineByRequest,
  resetResourceFailures,
  scheduleGroupReconcile,
  setGroupOwner,
  getGroupContext,
} from '../../cluster/groups/group-context.ts';
import { getGroupState, getResourceState } from '../../cluster/partition.ts';
import { retryFailedResources } from '../restore.ts';
import { markMailLostAfterPosition, redeliverMail } from '../mail.ts';
import { userActivityEventIds } from '../workload.ts';
import type { DatabaseFiles } from '../state.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { updateState } from '../../core/kernel/update-state.ts';
import { logContentOf, transportDumpsterContents } from '../replication/data-loss.ts';
import { writeMailBurst } from '../replication/current-log.ts';
import {
  listPassiveCopyContexts,
  type PassiveCopyRunContext,
  type PassiveCopy,
  type ActivationOutcome,
  type DataLoss,
  type DivergedLogs,
} from '../replication/state.ts';
import { passiveCopyHostOf } from '../replication/copy-status.ts';
import { discardLaterLogs, currentLogAtTime } from '../replication/log-stream.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { Node, EventOf, RunContext } from '../../subsystem.ts';

function addLosses(total: DataLoss | null, loss: DataLoss): DataLoss {
  if (!total) return loss;
  return {
    logsLost: total.logsLost + loss.logsLost,
    openLogLost: total.openLogLost || loss.openLogLost,
    mailSentAgain: total.mailSentAgain + loss.mailSentAgain,
    mailLost: total.mailLost + loss.mailLost,
    editsLost: total.editsLost + loss.editsLost,
  };
}

export const countLostLogs = ({
  logsLost,
  openLogLost,
}: Pick<DataLoss, 'logsLost' | 'openLogLost'>): number => logsLost + (openLogLost ? 1 : 0);

const areFilesIntact = ({ file, logs, pages }: DatabaseFiles): boolean =>
  file.value === 'kept' && logs.value === 'kept' && pages.value === 'sound';

/** The maximum number of diverged logs whose contents are stored. The diagram shows fewer. */
const MAX_STORED_DIVERGED_LOGS = 12;

/** Returns the logs on the old active node that follow the last log of the activated copy. */
function divergedLogsAfter(
  copyContext: PassiveCopyRunContext,
  { log, loss }: ActivationOutcome,
  cause: EventId,
): DivergedLogs | null {
  const { plan, world, copy, context } = copyContext;
  const lostLogCount = countLostLogs(loss);
  if (lostLogCount === 0) return null;
  const { messages: dumpsterMessages } = transportDumpsterContents(
    plan,
    world,
    copy.kind,
    context.at,
  );
  const logs = Array.from(
    { length: Math.min(lostLogCount, MAX_STORED_DIVERGED_LOGS) },
    (_, index) => logContentOf(copyContext, log + 1 + index, dumpsterMessages, context.at),
  );
  return { cause, count: lostLogCount, logs, loss };
}

/** Returns the state of the database files once the passive copy has become active. */
function activeFilesFrom(
  copy: PassiveCopy,
  { loss, logsToReplay }: ActivationOutcome,
  hasLogsSinceBackup: boolean,
  cause: EventId,
): Partial<DatabaseFiles> {
  return {
    disks: copy.disks,
    state: { value: logsToReplay > 0 ? 'dirty' : 'clean', cause },
    logsToReplay,
    replayStart: 'copy',
    hasNewestLogs: loss.logsLost === 0 && !loss.openLogLost,
    file: { value: 'kept', cause },
    logs: { value: 'kept', cause },
    logsSinceBackup: { value: hasLogsSinceBackup ? 'kept' : 'gone', cause },
    damagedLogs: [],
    pages: { value: 'sound', cause },
    pageReadAt: null,
    activationEventId: null,
  };
}

/** Returns the passive copy's state after activation. Outside a cluster, no copy is left. */
function passiveCopyFrom(
  files: DatabaseFiles,
  { log, logsToReplay }: ActivationOutcome,
  keepsOldCopy: boolean,
  cause: EventId,
): Partial<PassiveCopy> {
  const oldFilesState = areFilesIntact(files) ? 'whole' : 'unusable';
  return {
    disks: files.disks,
    files: { value: keepsOldCopy ? oldFilesState : 'none', cause },
    copying: { from: null, next: log + 1 },
    replaying: { from: null, next: log + 1 - (keepsOldCopy ? 0 : logsToReplay) },
    hasDiscardedDivergedLogs: false,
    // The passive copy now uses the other node's disks, which have their own free space.
    logDiskFullCauses: null,
    logDiskFreedCauses: [],
    activation: null,
    serverMoveEventId: null,
    mountDeferralEventId: null,
    activationOutcome: null,
  };
}

/** Makes the passive copy active. In a cluster, the old active copy becomes the passive copy. */
export function completeActivation(copyContext: PassiveCopyRunContext): void {
  const { context, plan, copy, copyState, group, database, files } = copyContext;
  const { at } = context;
  const { activation, activationOutcome } = copyState;
  if (!activation || !activationOutcome) return;
  const { log, loss, logsToReplay, lostFrom, redeliverableFrom } = activationOutcome;
  const driveLetters = copyState.disks
    .map((disk) => plan.scenario.disks[disk]?.letter ?? '')
    .join(' and ');
  const reason = { because: causeIdsOf(activation, activationOutcome), rule: 'activate-copy' };
  const node = passiveCopyHostOf(copyContext);
  const keepsOldCopy = copy.kind.hostKind === 'cluster';
  const needsReseed =
    !keepsOldCopy ||
    !areFilesIntact(files) ||
    countLostLogs(loss) > context.parameters.lostLogResilienceDepth;
  const values = { group: copy.id, disks: driveLetters, node: node.id, needsReseed };
  const cause = context.record('copy-activated', copy.id, values, reason);
  copyState.divergedLogs = keepsOldCopy
    ? divergedLogsAfter(copyContext, activationOutcome, cause)
    : null;
  if (database.group === plan.mainGroup && lostFrom.at <= at) {
    if (loss.mailSentAgain > 0)
      markMailLostAfterPosition(context, redeliverableFrom, 'awaiting-redelivery');
    markMailLostAfterPosition(context, lostFrom);
  }
  const hasLogsSinceBackup =
    copyState.seedStartLog <= currentLogAtTime(group.stream, files.backupAt);
  group.stream = discardLaterLogs(group.stream, log, at);
  group.loggedChanges = group.loggedChanges.filter((change) => change.log <= log);
  group.deliveries = group.deliveries.filter(({ first }) => first <= log);
  const newFiles = activeFilesFrom(copyState, activationOutcome, hasLogsSinceBackup, cause);
  updateState(copyState, passiveCopyFrom(files, activationOutcome, keepsOldCopy, cause));
  updateState(files, newFiles);
  context.cancel('damaged-page-read', database);
  copyState.activatedBy = activation.by;
  copyState.loss = addLosses(copyState.loss, loss);
  copyState.replayQueueAtActivation = logsToReplay;
  copyState.pendingRedeliveries += loss.mailSentAgain;
  if (copy.kind.hostKind === 'standby') moveDatabaseToStandby(context, database, node, cause);
  const groupContext = getGroupContext(context, database.group, node.partition);
  const resourceState = getResourceState(groupContext.partitionState, database);
  if (activation.by !== 'cluster' || !isOfflineByRequest(resourceState))
    resourceState.desiredState = { value: 'online', cause };
  // Failures to mount the previous copy do not count against this one.
  if (keepsOldCopy) resetResourceFailures(resourceState, cause);
  // In a cluster, the cluster service decides whether the rest of the group comes online.
  if (keepsOldCopy) scheduleGroupReconcile(groupContext);
  else retryFailedResources(groupContext, cause);
}

/** Empties the replay queue once an activated copy has finished recovery. */
export function finishActivationReplay(
  context: RunContext,
  { subject }: EventOf<'recovery-ended'>,
): void {
  for (const { copyState, files } of listPassiveCopyContexts(context, subject))
    if (files.replayStart === 'copy') copyState.replaying = copyState.copying;
}

/** Requests redelivery from the transport dumpster once the database is mounted again. */
export function requestMailRedelivery(context: RunContext): void {
  const { world } = context;
  const because = userActivityEventIds(world);
  for (const copy of world.copies) {
    const { pendingRedeliveries: messages } = copy;
    if (messages === 0) continue;
    copy.pendingRedeliveries = 0;
    const reason = { because, rule: 'ask-for-mail' };
    const values = { group: copy.id, messages };
    redeliverMail(context, context.record('mail-sent-again', copy.id, values, reason));
    writeMailBurst(context, messages);
  }
}

/**
 * Moves only the database to the standby, which is a running server with its own name (bb691321).
 * Restoring the old name needs Setup /m:RecoverServer, which is not modelled. A database that moves
 * back uses its original server name again.
 */
function moveDatabaseToStandby(
  { world }: RunContext,
  database: ResolvedResource,
  node: Node,
  cause: EventId,
): void {
  const { group } = database;
  const state = getGroupState(world, group);
  const isOriginalServer = node.id === group.owner;
  if (state.owner.value !== node.id)
    for (const groupResource of group.resources) {
      const resourceState = getResourceState(world, groupResource);
      resourceState.state = { value: 'offline', cause };
      resourceState.failures = [];
      resourceState.desiredState = { value: isOriginalServer ? 'online' : 'offline', cause };
      resourceState.standbyMoveEventId = null;
    }
  setGroupOwner(state, node.id, cause);
  getResourceState(world, database).standbyMoveEventId = isOriginalServer ? null : cause;
}

/** Returns the server that mailboxes should point to: a standby, or null for the original. */
function mailboxHomeFor({ world, database }: PassiveCopyRunContext): string | null {
  const { standbyMoveEventId } = getResourceState(world, database);
  return standbyMoveEventId === null ? null : getGroupState(world, database.group).owner.value;
}

/** Starts to re-home the mailboxes if their database was mounted on a different server. */
export function startRehomingMailboxes(
  context: RunContext,
  { subject }: EventOf<'resource-online'>,
): void {
  const { mailboxes, mailboxPointDuration } = context.parameters;
  const rehomedAt = context.at + mailboxes * mailboxPointDuration;
  for (const copyContext of listPassiveCopyContexts(context, subject))
    if (
      copyContext.copy.kind.hostKind === 'standby' &&
      copyContext.files.standbyServer.value !== mailboxHomeFor(copyContext)
    )
      context.schedule(rehomedAt, 'mailbox-rehoming-ends', copyContext.copy);
}

/** Records the new server of the mailboxes in Active Directory. */
export function finishRehomingMailboxes(copyContext: PassiveCopyRunContext): void {
  const { context, copy, files } = copyContext;
  const { group } = copyContext.database;
  const newHome = mailboxHomeFor(copyContext);
  const values = { group: group.id, server: newHome ?? group.owner };
  const reason = {
    because: causeIdsOf(files.mountEventId, files.standbyServer),
    rule: 'point-mailboxes',
  };
  files.standbyServer = {
    value: newHome,
    cause: context.record('mailboxes-pointed', copy.id, values, reason),
  };
}
