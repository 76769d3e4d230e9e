import { getById } from '#helpers';
import { nodeReportsResourceOnline } from '../../cluster/partition.ts';
import { databaseDisksOf, databaseFilesOf } from '../state.ts';
import { canAccessDisks, canReachOnNetwork } from '../../hardware/reachability.ts';
import {
  anyOf,
  eventReasonForUserAction,
  causeIdsOf,
  every,
  conditionResultFromEvent,
  conditionResult,
  checkStateHasValue,
  evaluateRule,
  not,
  withFailureReason,
  conditionMetUnlessBlocked,
  CONDITION_MET,
  type ConditionResult,
  type Rule,
} from '../../core/kernel/rule.ts';
import {
  refuseAlreadyInState,
  createRefusal,
  refuseWithCommand,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../../core/wording/refusals.ts';
import type { CopyStatus } from '../../core/scenario/types.ts';
import type { ReadContext, Node, EventOf, RunContext, World } from '../../subsystem.ts';
import {
  replicationStateOf,
  currentLogPosition,
  logPositionOf,
  pendingMailboxDeletionOf,
  logReplayTimes,
} from './copy-progress.ts';
import {
  passiveCopyRunContextOf,
  getPassiveCopy,
  type PassiveCopyRunContext,
  type PassiveCopyContext,
} from './state.ts';
import { recalculateLogProgress } from './log-stream.ts';

/** Returns the node that has these disks as local storage, or `fallback` for shared disks. */
function nodeWithDisks(
  { plan, world }: PassiveCopyContext,
  [disk = 0]: readonly number[],
  fallback: Node,
): Node {
  return world.nodes[plan.localNodeOf[disk] ?? -1] ?? fallback;
}

/** Returns the node that hosts the passive copy. In a cluster, this changes with each failover. */
export function passiveCopyHostOf(copyContext: PassiveCopyContext): Node {
  const { world, copy } = copyContext;
  return nodeWithDisks(
    copyContext,
    getPassiveCopy(world, copy).disks,
    world.nodes[copy.initialOwnerIndex] as Node,
  );
}

/** Returns the node that hosts the active copy, or hosted it last. */
export function activeCopyHostOf(copyContext: PassiveCopyContext): Node {
  const { disks, mountedBy } = databaseFilesOf(copyContext.world, copyContext.copy.group.database);
  return nodeWithDisks(copyContext, disks, getById(copyContext.world.nodes, mountedBy));
}

/** Logs are shipped over the client networks (assumption: Service Pack 1 can also use others). */
function canShipLogs({ plan, world }: PassiveCopyContext, from: Node, to: Node): ConditionResult {
  const clientNetworks = plan.scenario.networks.filter(
    ({ role }) => role === 'client' || role === 'mixed',
  );
  return anyOf(clientNetworks, ({ id }) => canReachOnNetwork(plan, world, from, to, id));
}

/** Holds if the hosts of the two copies are the same server, or can reach each other. */
export function canReachActiveCopyHost(copyContext: PassiveCopyContext): ConditionResult {
  const activeHost = activeCopyHostOf(copyContext);
  const copyHost = passiveCopyHostOf(copyContext);
  return activeHost === copyHost ? CONDITION_MET : canShipLogs(copyContext, activeHost, copyHost);
}

export function isPassiveCopyHostRunning(copyContext: PassiveCopyContext): ConditionResult {
  const { system } = passiveCopyHostOf(copyContext);
  return withFailureReason(
    checkStateHasValue(system, 'up', 'shutting-down'),
    `The server that holds the passive copy is not ${system.value === 'hung' ? 'responding' : 'running'}.`,
  );
}

export function isReplicationServiceStarted(copyContext: PassiveCopyContext): ConditionResult {
  return withFailureReason(
    checkStateHasValue(passiveCopyHostOf(copyContext).replicationService, 'running'),
    'The Replication service is not running.',
  );
}

function isReplicationRunning(copyContext: PassiveCopyContext): ConditionResult {
  return every(isPassiveCopyHostRunning(copyContext), isReplicationServiceStarted(copyContext));
}

export function canAccessPassiveDisks(copyContext: PassiveCopyContext): ConditionResult {
  const { disks } = getPassiveCopy(copyContext.world, copyContext.copy);
  return withFailureReason(
    canAccessDisks(copyContext, passiveCopyHostOf(copyContext), disks),
    'A disk that holds the passive copy is unavailable.',
  );
}

/** Holds if the passive copy's host can read the logs of the active copy. */
export function canReadActiveLogs(copyContext: PassiveCopyContext): ConditionResult {
  const { database } = copyContext.copy.group;
  const { logs } = databaseFilesOf(copyContext.world, database);
  const activeHost = activeCopyHostOf(copyContext);
  const result = every(
    checkStateHasValue(logs, 'kept'),
    checkStateHasValue(activeHost.system, 'up', 'shutting-down'),
    canAccessDisks(copyContext, activeHost, databaseDisksOf(copyContext, database, 'logs')),
    canReachActiveCopyHost(copyContext),
  );
  return withFailureReason(result, 'The active copy’s logs cannot be read.');
}

/**
 * Holds once the passive copy's node has dismounted the database that it ran before a failover. A
 * node that was hung during the failover may still have it mounted.
 */
export function isOldActiveCopyDismounted(copyContext: PassiveCopyContext): ConditionResult {
  const { kind, group } = copyContext.copy;
  if (kind.hostKind !== 'cluster') return CONDITION_MET;
  const copyHost = passiveCopyHostOf(copyContext);
  const { service } = copyHost;
  const isDismounted = !nodeReportsResourceOnline(copyContext.world, copyHost, group.database);
  // List the cluster service as a cause only if it stopped. Otherwise the failover is the cause.
  return isDismounted && service.value !== 'stopped'
    ? CONDITION_MET
    : conditionResultFromEvent(isDismounted, service.cause);
}

/** A replication condition, with the copy status to report if it is the first that fails. */
type CopyCondition = readonly [
  statusIfUnmet: CopyStatus,
  test: (copyContext: PassiveCopyRunContext<ReadContext>) => ConditionResult,
];

/** The name of the replication condition that requires the copy to have no diverged logs. */
export const NO_DIVERGED_LOGS_CONDITION_NAME = 'the copy has no diverged logs';

const RESEED_MESSAGE = 'The passive copy must be reseeded.';

/** The conditions for replaying logs that are already copied. */
const REPLAY_CONDITIONS: Readonly<Record<string, CopyCondition>> = {
  'a passive copy exists': [
    'Disabled',
    ({ copyState }) =>
      every(
        conditionMetUnlessBlocked(copyState.activationOutcome?.cause ?? null),
        not(checkStateHasValue(copyState.files, 'none')),
      ),
  ],
  'the Replication service is running': ['Service Down', isReplicationRunning],
  'the old active copy is dismounted': ['Initializing', isOldActiveCopyDismounted],
  'the copy is not being seeded': [
    'Seeding',
    ({ copyState }) => conditionMetUnlessBlocked(copyState.seeding?.cause ?? null),
  ],
  'the copy is not suspended': [
    'Suspended',
    ({ copyState }) => checkStateHasValue(copyState.suspended, false),
  ],
  'the copy is usable': [
    'Failed',
    ({ copyState }) =>
      withFailureReason(checkStateHasValue(copyState.files, 'whole', 'ended'), RESEED_MESSAGE),
  ],
  'the copy’s disks are accessible': ['Failed', canAccessPassiveDisks],
};

/** The conditions for copying new logs, which include those for replay. */
const COPY_CONDITIONS: Readonly<Record<string, CopyCondition>> = {
  ...REPLAY_CONDITIONS,
  'the copy can receive more logs': [
    'Failed',
    ({ copyState }) =>
      withFailureReason(checkStateHasValue(copyState.files, 'whole'), RESEED_MESSAGE),
  ],
  'the log disk has space for another log': [
    'Failed',
    ({ copyState: { logDiskFullCauses, logDiskFreedCauses } }) =>
      logDiskFullCauses
        ? conditionResult(false, logDiskFullCauses, 'The log disk of the passive copy is full.')
        : conditionResult(true, logDiskFreedCauses),
  ],
  'the active copy’s logs are readable': ['Failed', canReadActiveLogs],
  [NO_DIVERGED_LOGS_CONDITION_NAME]: [
    'Initializing',
    ({ copyState }) => conditionMetUnlessBlocked(copyState.divergedLogs?.cause ?? null),
  ],
};

function ruleOf(
  name: string,
  copyConditions: Readonly<Record<string, CopyCondition>>,
): Rule<PassiveCopyRunContext<ReadContext>> {
  const tests = Object.entries(copyConditions).map(([condition, [, test]]) => [condition, test]);
  return { name, conditions: Object.fromEntries(tests) };
}

const replayRule = ruleOf('replay-logs', REPLAY_CONDITIONS);
export const logShippingRule = ruleOf('copy-logs', COPY_CONDITIONS);

/** The assumed equivalents, without Service Pack 1, of the statuses that it added. */
const STATUSES_BEFORE_SP1: Readonly<Partial<Record<CopyStatus, CopyStatus>>> = {
  Initializing: 'Healthy',
  'Service Down': 'Failed',
};

/** Returns the copy status, as the installed service pack reports it. */
export function copyStatusOf(passiveCopyContext: PassiveCopyContext): CopyStatus {
  const copyContext = passiveCopyRunContextOf(passiveCopyContext, passiveCopyContext.copy);
  const verdict = evaluateRule(logShippingRule, copyContext);
  const statusWhileCopying =
    copyContext.copyState.initializingUntilLog === null ? 'Healthy' : 'Initializing';
  const status = verdict.holds
    ? statusWhileCopying
    : (COPY_CONDITIONS[verdict.condition]?.[0] ?? 'Failed');
  const hasServicePack = passiveCopyContext.plan.scenario.parameters.exchangeServicePack > 0;
  return hasServicePack ? status : (STATUSES_BEFORE_SP1[status] ?? status);
}

/** Schedules an update if log copying or replay must now stop or resume. */
export function recheckLogShipping(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  const canCopy = evaluateRule(logShippingRule, copyContext).holds;
  const canReplay = evaluateRule(replayRule, copyContext).holds;
  if (
    canCopy !== (copyState.copying.from !== null) ||
    canReplay !== (copyState.replaying.from !== null)
  )
    context.schedule(context.at, 'copy-status-check', copy);
}

/** Stops or resumes log copying and replay, depending on whether each is currently possible. */
export function updateLogShipping(copyContext: PassiveCopyRunContext): void {
  const { context, copyState } = copyContext;
  const { id, kind } = copyContext.copy;
  const { at } = context;
  const mayCopy = evaluateRule(logShippingRule, copyContext);
  const mayReplay = evaluateRule(replayRule, copyContext);
  const wasCopying = copyState.copying.from !== null;
  const replicationState = replicationStateOf(copyContext);
  const { open, inspected, replayed } = logPositionOf(replicationState, at);
  // A log that is being replayed continues, but a partly copied log must be copied again.
  const replaying = recalculateLogProgress(
    copyState.replaying,
    logReplayTimes(replicationState),
    inspected,
    at,
  );
  if (mayCopy.holds !== wasCopying)
    copyState.copying = { from: mayCopy.holds ? at : null, next: inspected + 1 };
  copyState.replaying = mayReplay.holds
    ? { from: replaying.from ?? at, next: replaying.next }
    : { from: null, next: replayed + 1 };
  if (mayCopy.holds && !wasCopying) {
    const logsToCopy = open - 1 - inspected;
    copyState.initializingUntilLog = inspected + 1;
    copyState.isBehind = logsToCopy > 1;
    const reason = { because: mayCopy.because, rule: logShippingRule.name };
    copyState.replicationStartEventId = context.record(
      'copying-started',
      id,
      { group: id, logsToCopy },
      reason,
    );
  } else if (!mayCopy.holds && wasCopying) {
    const status = copyStatusOf(copyContext);
    const { result } = mayCopy;
    // In a cluster, the last failover determines which node hosts the copy, so it is a cause.
    const failoverCause = kind.hostKind === 'cluster' ? copyState.files.cause : [];
    const reason = {
      because: causeIdsOf(result, failoverCause),
      rule: logShippingRule.name,
      why: result.why,
    };
    // A deliberate stop, such as a suspension, already has its own event.
    if (status === 'Failed' || status === 'Service Down')
      context.record('copying-stopped', id, { group: id, status }, reason);
  }
  context.recheck();
}

/** Stops or starts a node's Exchange Replication service, which does not affect users. */
export function setReplicationService(
  context: RunContext,
  part: string,
  node: Node,
  value: 'running' | 'stopped',
): Refusal | null {
  const { replicationService: service, system, id } = node;
  if (system.value !== 'up') return refuseOperatingSystemNotRunning(id, system.value);
  if (service.value === value) return refuseAlreadyInState(context.plan, part, value);
  const kind = value === 'running' ? 'replication-service-started' : 'replication-service-stopped';
  const cause = context.record(kind, part, { node: id }, eventReasonForUserAction(service, system));
  node.replicationService = { value, cause };
  return null;
}

/** Starts the Replication service at boot, even if it was stopped manually. */
export function startReplicationOnBoot(
  { world }: RunContext,
  { id: cause, values }: EventOf<'node-booted'>,
): void {
  const node = getById(world.nodes, values.node);
  if (node.replicationService.value === 'stopped')
    node.replicationService = { value: 'running', cause };
}

/** Returns a refusal if no server is running to accept a replication command, or else null. */
export function noServerRefusal({ nodes }: World): Refusal | null {
  const [first] = nodes;
  return !first || nodes.some(({ system }) => system.value === 'up')
    ? null
    : refuseOperatingSystemNotRunning(first.id, first.system.value);
}

/** Suspends log copying and replay for a passive copy (TechNet aa998182). */
export function suspendCopy({
  context,
  copy: { id },
  copyState,
  group,
}: PassiveCopyRunContext): Refusal | null {
  if (copyState.files.value === 'none') return noCopyRefusal(id);
  if (copyState.suspended.value) return refuseAlreadyInState(context.plan, id, 'suspended');
  const refusal = noServerRefusal(context.world);
  if (refusal) return refusal;
  const isReplayed = group.loggedChanges.some(({ kind }) => kind === 'purge');
  const purge = pendingMailboxDeletionOf(group)?.log ?? (isReplayed ? 'replayed' : null);
  const reason = eventReasonForUserAction(copyState.suspended, copyState.files);
  const cause = context.record('copy-suspended', id, { group: id, purge }, reason);
  copyState.suspended = { value: true, cause };
  return null;
}

export function resumeCopy(copyContext: PassiveCopyRunContext): Refusal | null {
  const { context, plan, copyState } = copyContext;
  const { id } = copyContext.copy;
  if (copyState.seeding !== null)
    return createRefusal(
      'being-seeded',
      `${id} is being seeded. Replication resumes automatically when seeding finishes.`,
    );
  if (copyState.activation !== null) return refuseAlreadyInState(plan, id, 'being activated');
  if (copyState.files.value !== 'whole' || copyState.activationOutcome) return noCopyRefusal(id);
  if (!copyState.suspended.value) return refuseAlreadyInState(plan, id, 'not suspended');
  const refusal = noServerRefusal(context.world);
  if (refusal) return refusal;
  const { open, inspected } = currentLogPosition(copyContext);
  const { cause: suspended } = copyState.suspended;
  copyState.suspended = { value: false, cause: suspended };
  const values = { group: id, logsToCopy: open - 1 - inspected, status: copyStatusOf(copyContext) };
  const cause = context.record(
    'copy-resumed',
    id,
    values,
    eventReasonForUserAction(suspended, copyState.files),
  );
  copyState.suspended = { value: false, cause };
  return null;
}

function noCopyRefusal(group: string): Refusal {
  const advice = `${group} has no usable passive copy. Reseed it to create a new copy`;
  return refuseWithCommand('no-copy', advice, `seed-copy ${group}`);
}
