import { getById } from '#helpers';
import { eventReasonForUserAction } from '../../core/kernel/rule.ts';
import {
  createRefusal,
  refuseWithCommand,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../../core/wording/refusals.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type {
  MultiTargetAction,
  Node,
  SingleTargetAction,
  RunContext,
  World,
} from '../../subsystem.ts';
import { initialiseClusterService } from '../membership/start-service.ts';
import {
  usesFixQuorumSwitch,
  applyFixQuorumMode,
  holdAvailabilityGroupsOffline,
} from './forced-quorum-state.ts';
import { moveNodeToNewPartition } from './forced-quorum-partitions.ts';
import { completeQuorumDecision } from './complete-quorum-decision.ts';

/** True if forcing quorum would help: the cluster is down and the node is waiting for votes. */
export function shouldOfferForceQuorum({ quorum }: Plan, { nodes }: World, id: string): boolean {
  const { system, autoRestart } = getById(nodes, id);
  const usesMajorityQuorum = quorum !== null && quorum.model !== 'disk';
  const isWaitingToStart = system.value === 'up' && autoRestart.value;
  return (
    usesMajorityQuorum &&
    isWaitingToStart &&
    nodes.every(({ service }) => service.value === 'stopped')
  );
}

function refusalFor({ id, system, service }: Node, isDag: boolean): Refusal | null {
  if (system.value !== 'up') return refuseOperatingSystemNotRunning(id, system.value);
  if (service.value === 'stopped') return null;
  return refuseWithCommand(
    'has-quorum',
    `You can ${isDag ? 'perform a datacentre switchover only to' : 'force quorum only on'} a node whose cluster service is stopped. Stop the service on ${id} first`,
    `stop-cluster-service ${id}`,
  );
}

/**
 * Starts a node without quorum (/fixquorum or /forcequorum on Windows Server 2003, a forced start
 * on 2008). The node starts a new partition, of which absent nodes know nothing. Any other listed
 * nodes are started and join it. On Windows Server 2003, they share one node list (cc780798).
 */
export function forceQuorum(
  context: RunContext,
  action: SingleTargetAction | MultiTargetAction,
): Refusal | null {
  const { world, plan } = context;
  const node = getById(world.nodes, action.part);
  const others = 'others' in action ? action.others.map((id) => getById(world.nodes, id)) : [];
  for (const target of [node, ...others]) {
    const refusal = refusalFor(target, plan.dagDatabases.length > 0);
    if (refusal) return refusal;
  }
  if (others.length > 0 && usesFixQuorumSwitch(plan))
    return createRefusal(
      'forced-alone',
      'You can force quorum on only one node, because this cluster uses a quorum disk. The /fixquorum switch starts the cluster on that node and prevents other nodes from joining.',
    );
  const actionReason = eventReasonForUserAction(
    node.service,
    node.system,
    world.nodes.map((other) => other.service),
  );
  const otherIds = others.map(({ id }) => id);
  const forcedValues = { node: node.id, others: otherIds.length > 0 ? otherIds.join(' ') : null };
  const forcedEventId = context.record('quorum-forced', node.id, forcedValues, actionReason);
  const values = { node: node.id, to: 'force' } as const;
  const reason = { because: [forcedEventId], rule: 'force-cluster' };
  const cause = context.record('cluster-service-started', node.id, values, reason);
  initialiseClusterService(context, node, 'running', cause);
  for (const target of [node, ...others])
    if (!target.autoRestart.value) target.autoRestart = { value: true, cause };
  for (const other of others) other.restartBase = context.at;
  node.forced = true;
  node.forcedWith = otherIds;
  moveNodeToNewPartition(context, node, cause);
  holdAvailabilityGroupsOffline(context, node, cause);
  completeQuorumDecision(context, node, [node], cause);
  applyFixQuorumMode(context, node, cause);
  return null;
}
