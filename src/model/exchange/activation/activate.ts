import {
  scheduleGroupReconcile,
  getGroupContext,
  isOfflineByRequest,
  resourceContextOf,
} from '../../cluster/groups/group-context.ts';
import { areDependenciesOnline } from '../../cluster/groups/resource-lifecycle.ts';
import { getResourceState } from '../../cluster/partition.ts';
import { markDismounted } from '../database.ts';
import { currentUserActivity } from '../workload.ts';
import type { Milliseconds } from '../../core/kernel/instant.ts';
import {
  eventReasonForUserAction,
  causeIdsOf,
  conditionResultFromEvent,
  checkStateHasValue,
  evaluateRule,
  every,
  withFailureReason,
  conditionMetUnlessBlocked,
  CONDITION_MET,
  type ConditionResult,
  type Rule,
  type RuleResult,
} from '../../core/kernel/rule.ts';
import { updateState } from '../../core/kernel/update-state.ts';
import { refuseAlreadyInState, createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import {
  transportDumpsterContents,
  lastUsableLogOfCopy,
  dataLossAfterLog,
  mailPositionBeforeLog,
} from '../replication/data-loss.ts';
import { currentLogPosition, replicationStateOf } from '../replication/copy-progress.ts';
import {
  passiveCopyRunContextOf,
  listPassiveCopyContexts,
  type PassiveCopyRunContext,
  type PassiveCopyContext,
} from '../replication/state.ts';
import {
  canReadActiveLogs,
  logShippingRule,
  isOldActiveCopyDismounted,
  canAccessPassiveDisks,
  passiveCopyHostOf,
  isPassiveCopyHostRunning,
  NO_DIVERGED_LOGS_CONDITION_NAME,
} from '../replication/copy-status.ts';
import type { ReadContext, EventOf, RunContext } from '../../subsystem.ts';

/*
 * Activates a passive copy, either manually or because the clustered mailbox server has moved to
 * the node that holds the passive copy (cluster continuous replication).
 */

/** The conditions for activating a passive copy. Suspended copies qualify too (assumption). */
const activateRule: Rule<PassiveCopyRunContext<ReadContext>> = {
  name: 'activate-copy',
  conditions: {
    'there is a sound copy': ({ copyState }) =>
      withFailureReason(
        checkStateHasValue(copyState.files, 'whole', 'ended'),
        'There is no usable passive copy.',
      ),
    'the mailbox server is on its node'(copyContext) {
      if (copyContext.copy.kind.keptBy !== 'cluster') return CONDITION_MET;
      const { state } = getGroupContext(
        copyContext,
        copyContext.database.group,
        passiveCopyHostOf(copyContext).partition,
      );
      return withFailureReason(
        conditionResultFromEvent(copyContext.copyState.awaited !== null, state.owner.since),
        'The clustered mailbox server must first move to the node that holds the passive copy.',
      );
    },
    'the server runs': isPassiveCopyHostRunning,
    'the disks of the copy answer': canAccessPassiveDisks,
    'no backup is being restored': ({ files }) =>
      withFailureReason(
        conditionMetUnlessBlocked(files.restoringSince),
        'The database is being restored from a backup.',
      ),
  },
};

export function canActivateCopy(copyContext: PassiveCopyContext): boolean {
  return evaluateRule(activateRule, passiveCopyRunContextOf(copyContext, copyContext.copy)).holds;
}

/** Returns how long it takes to point the database paths at the copy (not needed in a cluster). */
function pathChangeDurationOf({ context, copy }: PassiveCopyRunContext): Milliseconds {
  return copy.kind.keptBy === 'cluster' ? 0 : context.parameters.copyPathsDuration;
}

/** Returns how long it takes to copy the closed logs that are still in the copy queue. */
function backlogDurationOf(
  copyContext: PassiveCopyRunContext,
  copiesLastLogs: boolean,
): Milliseconds {
  const { at, parameters } = copyContext.context;
  const { open, inspected } = currentLogPosition(copyContext);
  const lastLog = Math.min(open - 1, lastUsableLogOfCopy(copyContext, at, copiesLastLogs).log);
  return Math.max(0, lastLog - inspected) * parameters.copyDurationPerLog;
}

/** Starts a manual activation, which first dismounts the database. */
export function startManualActivation(
  copyContext: PassiveCopyRunContext,
  copiesLastLogs: boolean,
): Refusal | null {
  const { context, plan, copy, copyState, database, files } = copyContext;
  const { at, parameters } = context;
  const { id } = copy;
  if (copyState.activation !== null) return refuseAlreadyInState(plan, id, 'being activated');
  const verdict = evaluateRule(activateRule, copyContext);
  if (!verdict.holds)
    return createRefusal(
      'cannot-activate',
      `The passive copy of ${id} cannot be activated. ${verdict.result.why}`,
    );
  // If the last logs were copied before an interruption, the activation resumes from that point.
  const fetchesAt = copyState.fetched
    ? at
    : at + parameters.copyRestoreDuration + backlogDurationOf(copyContext, copiesLastLogs);
  const completesAt = fetchesAt + pathChangeDurationOf(copyContext);
  const values = { group: id, takesMs: completesAt - at, asked: copiesLastLogs };
  const since = context.record(
    'activation-started',
    id,
    values,
    eventReasonForUserAction(verdict.because),
  );
  copyState.activation = { since, fetchesAt, asks: copiesLastLogs, by: 'administrator' };
  files.replacedSince = since;
  const groupContext = getGroupContext(
    context,
    database.group,
    passiveCopyHostOf(copyContext).partition,
  );
  const resourceState = getResourceState(groupContext.partitionState, database);
  if (resourceState.state.value.startsWith('online')) {
    resourceState.desiredState = { value: 'offline', since };
    scheduleGroupReconcile(groupContext);
  }
  if (copyState.fetched) context.schedule(completesAt, 'copy-is-in-place', copy);
  else context.schedule(fetchesAt, 'last-logs-are-fetched', copy);
  return null;
}

/**
 * Holds if automatic activation need not wait. Missing logs are given up only when the database is
 * about to be mounted. Until then, the group can still return to the node that has those logs.
 */
function isActivationDue(copyContext: PassiveCopyRunContext): ConditionResult {
  const { context, database } = copyContext;
  const { result: logsReadable, damaged } = lastUsableLogOfCopy(copyContext, context.at, true);
  if (logsReadable.holds && damaged === null) return CONDITION_MET;
  const { partition } = passiveCopyHostOf(copyContext);
  const resourceContext = resourceContextOf(
    getGroupContext(context, database.group, partition),
    database,
  );
  const { resourceState } = resourceContext;
  return every(
    conditionResultFromEvent(!isOfflineByRequest(resourceState), resourceState.desiredState.since),
    areDependenciesOnline(resourceContext),
  );
}

/** The checks that the cluster makes before it mounts a passive copy automatically. */
interface AutoMountCheck {
  readonly canActivate: RuleResult;
  /** Holds if the active copy's logs are readable, in which case none will be lost. */
  readonly logsReadable: ConditionResult;
  /** The number of closed logs that the passive copy is missing. */
  readonly missingLogs: number;
  readonly canAutoMount: boolean;
}

function autoMountCheckOf(copyContext: PassiveCopyRunContext): AutoMountCheck {
  const { at, parameters } = copyContext.context;
  const canActivate = evaluateRule(activateRule, copyContext);
  const logsReadable = canReadActiveLogs(copyContext);
  const missingLogs = dataLossAfterLog(
    copyContext,
    currentLogPosition(copyContext).inspected,
    at,
  ).logsLost;
  const isWithinDial = missingLogs <= parameters.autoDatabaseMountDial;
  return {
    canActivate,
    logsReadable,
    missingLogs,
    canAutoMount: canActivate.holds && (logsReadable.holds || isWithinDial),
  };
}

/** Activates the copy if AutoDatabaseMountDial allows its missing logs, and otherwise waits. */
export function decideAutoMount(copyContext: PassiveCopyRunContext): void {
  const { context, world, copyState, database, files } = copyContext;
  const { at, parameters } = context;
  const { id } = copyContext.copy;
  const { awaited, waits } = copyState;
  if (awaited === null || copyState.activation) return;
  const { canActivate, logsReadable, missingLogs, canAutoMount } = autoMountCheckOf(copyContext);
  const isDue = isActivationDue(copyContext);
  if (canAutoMount ? !isDue.holds : waits !== null) return;
  const values = {
    group: id,
    node: passiveCopyHostOf(copyContext).id,
    missing: missingLogs,
    accepted: parameters.autoDatabaseMountDial,
    canReadLogs: logsReadable.holds,
  };
  const activationCauses = canActivate.holds ? canActivate.because : canActivate.result;
  const userActivitySince = currentUserActivity(world).since;
  const because = causeIdsOf(
    awaited,
    waits ?? awaited,
    activationCauses,
    logsReadable,
    files.state,
    userActivitySince,
  );
  if (!canAutoMount) {
    const why = canActivate.holds ? '' : canActivate.result.why;
    copyState.waits = context.record('database-waits', id, values, {
      because,
      rule: 'weigh-copy',
      why,
    });
    return;
  }
  const since = context.record('copy-weighed', id, values, {
    because: causeIdsOf(because, isDue),
    rule: 'weigh-copy',
  });
  copyState.waits = null;
  // The previous owner is down, or has not yet learned that it lost the group.
  markDismounted(context, database, files.mountedBy, 'dirty', since);
  const { open, inspected } = currentLogPosition(copyContext);
  const logsToCopy = logsReadable.holds ? open - inspected : 0;
  const fetchesAt = at + logsToCopy * parameters.copyDurationPerLog;
  copyState.activation = { since, fetchesAt, asks: true, by: 'cluster' };
  context.schedule(fetchesAt, 'last-logs-are-fetched', copyContext.copy);
}

/** Copies the last readable logs to the passive copy. A forced activation skips this step. */
export function copyRemainingLogs(copyContext: PassiveCopyRunContext): void {
  const { context, plan, world, copy, copyState, group, files } = copyContext;
  const { at } = context;
  const { activation } = copyState;
  if (!activation || copyState.fetched || files.state.value === 'mounted') return;
  // The logs may have become unreadable while they were being copied.
  if (
    activation.by === 'cluster' &&
    !(autoMountCheckOf(copyContext).canAutoMount && isActivationDue(copyContext).holds)
  ) {
    copyState.activation = null;
    return decideAutoMount(copyContext);
  }
  const { log, result, damaged } = lastUsableLogOfCopy(copyContext, at, activation.asks);
  const loss = dataLossAfterLog(copyContext, log, at);
  const logsToReplay = Math.max(0, log - currentLogPosition(copyContext).replayed);
  const isLogMissing =
    damaged !== null && replicationStateOf(copyContext).damaged?.isMissing === true;
  const copyOutcome = { canReadLogs: result.holds, asked: activation.asks, damaged, isLogMissing };
  const values = { group: copy.id, log, ...loss, logsToReplay, ...copyOutcome };
  const reason = { because: causeIdsOf(activation, result, files.state), rule: activateRule.name };
  const since = context.record('copy-restored', copy.id, values, reason);
  const lostFrom = mailPositionBeforeLog(group, log + 1);
  const dumpster = transportDumpsterContents(plan, world, copy.kind, at);
  const owedFrom = dumpster.messages > loss.mailSentAgain ? lostFrom : dumpster.from;
  copyState.fetched = { since, log, loss, logsToReplay, lostFrom, owedFrom };
  context.schedule(at + pathChangeDurationOf(copyContext), 'copy-is-in-place', copy);
}

/** Interrupts an activation because the passive copy or its server has failed. */
export function interruptActivation(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState, files } = copyContext;
  const verdict = evaluateRule(activateRule, copyContext);
  if (copyState.activation === null || verdict.holds) return;
  const { why } = verdict.result;
  const because = causeIdsOf(copyState.activation, verdict.result);
  const reason = { because, rule: activateRule.name, why };
  context.record('activation-interrupted', copy.id, { group: copy.id }, reason);
  copyState.activation = null;
  files.replacedSince = copyState.awaited;
  context.cancel('last-logs-are-fetched', copy);
  context.cancel('copy-is-in-place', copy);
}

/** Discards the passive copy if the original database is remounted partway through activation. */
export function discardPartlyActivatedCopy(
  context: RunContext,
  { id: since, subject }: EventOf<'resource-online'>,
): void {
  for (const { copyState } of listPassiveCopyContexts(context, subject)) {
    if (!copyState.fetched) continue;
    copyState.fetched = null;
    copyState.files = { value: 'none', since };
  }
}

/** True if diverged logs are the only thing that stops the old active node from replicating. */
function hasDivergedLogs(copyContext: PassiveCopyRunContext): boolean {
  const verdict = evaluateRule(logShippingRule, copyContext);
  return !verdict.holds && verdict.condition === NO_DIVERGED_LOGS_CONDITION_NAME;
}

/**
 * Resolves diverged logs on the old active node. They are discarded if lost log resilience has kept
 * their changes out of the database file (bb288910). Otherwise, the copy needs a reseed.
 */
export function resolveDivergedLogs(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  const { tail } = copyState;
  if (!tail || !hasDivergedLogs(copyContext)) return;
  const depth = context.parameters.lostLogResilienceDepth;
  const { id: node, system } = passiveCopyHostOf(copyContext);
  const because = causeIdsOf(tail, system, isOldActiveCopyDismounted(copyContext));
  const values = { group: copy.id, node, logs: tail.many, depth };
  const canDiscardLogs = tail.many <= depth;
  const kind = canDiscardLogs ? 'tail-discarded' : 'copy-diverged';
  const since = context.record(kind, copy.id, values, { because, rule: 'compare-logs' });
  if (canDiscardLogs) updateState(copyState, { tail: null, hasHealed: canDiscardLogs });
  else copyState.files = { value: 'unusable', since };
}

/** Schedules the next step of a passive copy's activation after a state change. */
export function recheckActivation(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  const { activation, awaited, waits, fetched } = copyState;
  const scheduleNow = (task: Parameters<RunContext['schedule']>[1]): void =>
    context.schedule(context.at, task, copy);
  if (
    awaited !== null &&
    !activation &&
    (waits === null || autoMountCheckOf(copyContext).canAutoMount)
  )
    scheduleNow('copy-is-weighed');
  if (activation && !evaluateRule(activateRule, copyContext).holds)
    scheduleNow('activation-breaks-off');
  else if (activation && !fetched && activation.fetchesAt <= context.at)
    scheduleNow('last-logs-are-fetched');
  if (hasDivergedLogs(copyContext)) scheduleNow('logs-are-compared');
}
