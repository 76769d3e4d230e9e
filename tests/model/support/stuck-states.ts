import type { Plan, World } from '#model';
import { isStartBlockedByNetworkLoss } from '../../../src/model/cluster/membership/lost-networks.ts';
import { joinClusterRule } from '../../../src/model/cluster/membership/joining.ts';
import {
  isServiceResponsive,
  membershipViewOfNode,
  peerStateOf,
} from '../../../src/model/cluster/membership/members.ts';
import {
  getGroupState,
  ownerOf,
  partitionOf,
  getResourceState,
} from '../../../src/model/cluster/partition.ts';
import { getQuorumStrategy } from '../../../src/model/cluster/quorum/index.ts';
import { hasQuorumVotes } from '../../../src/model/cluster/quorum/votes.ts';
import { canReachNode } from '../../../src/model/hardware/reachability.ts';
import { evaluateRule } from '../../../src/model/core/kernel/rule.ts';
import type { RunContext } from '../../../src/model/subsystem.ts';

type Node = World['nodes'][number];

/** Describes any pending or invalid state of a node's cluster service. */
function serviceProblemsOf(context: RunContext, node: Node): string[] {
  const { plan, world } = context;
  const { membershipStage, service, system, leaving, autoRestart, staleResources } = node;
  const isAwaitingAutoStart =
    system.value === 'up' && service.value === 'stopped' && autoRestart.value;
  const mayStart = [joinClusterRule, getQuorumStrategy(context).formRule].some(
    (rule) => evaluateRule(rule, { context, node }).holds,
  );
  const reachable = world.nodes.filter(
    (other) =>
      other !== node && isServiceResponsive(other) && canReachNode(plan, world, node, other).holds,
  );
  const isConsideredDown = (other: Node): boolean =>
    other.partition === node.partition && peerStateOf(node, other).value === 'down';
  const lacksQuorum =
    membershipStage.value === 'settled' &&
    plan.quorum?.model !== 'disk' &&
    !hasQuorumVotes(context, membershipViewOfNode(context, node));
  return [
    ...(isServiceResponsive(node) && membershipStage.value !== 'settled'
      ? [`is ${membershipStage.value}`]
      : []),
    ...(isServiceResponsive(node) && leaving.value !== 'no' ? ['is about to leave'] : []),
    ...(isServiceResponsive(node) && staleResources.length > 0
      ? [`still claims to host ${staleResources.join(', ')}`]
      : []),
    ...(isServiceResponsive(node) && lacksQuorum ? ['is running without quorum'] : []),
    ...(isServiceResponsive(node)
      ? reachable.filter(isConsideredDown).map(({ id }) => `considers reachable node ${id} down`)
      : []),
    ...(system.value === 'up' && /joining|forming/.test(service.value) ? [service.value] : []),
    ...(isAwaitingAutoStart && mayStart && !isStartBlockedByNetworkLoss(context, node)
      ? ['could start']
      : []),
  ].map((problem) => `${node.id}: ${problem}`);
}

/** Describes the resources and group moves that are still pending, ignoring frozen nodes. */
function pendingIn({ plan, world }: RunContext, partitionNumber: number): string[] {
  const view = partitionOf(world, partitionNumber);
  return plan.allGroups.flatMap((group) => {
    const { movingTo } = getGroupState(view, group);
    if (ownerOf(world, getGroupState(view, group)).system.value === 'hung') return [];
    const pending = group.resources
      .map((resource) => getResourceState(view, resource))
      .filter(({ state }) => state.value.endsWith('-pending'))
      .map(({ id, state }) => `${id}: ${state.value}`);
    return movingTo.value === null ? pending : [...pending, `${group.id}: is moving`];
  });
}

/**
 * Describes everything that is stuck in a pending state at the end of a run. The list should be
 * empty.
 */
export function findStuckStates(plan: Plan, world: World): string[] {
  const context = { plan, world, parameters: plan.scenario.parameters } as RunContext;
  const busyCopies = world.copies.filter(({ seeding, activation }) => seeding ?? activation);
  return [
    ...(plan.quorum ? world.nodes.flatMap((node) => serviceProblemsOf(context, node)) : []),
    ...[{}, ...world.partitions].flatMap((_, partitionNumber) =>
      pendingIn(context, partitionNumber),
    ),
    ...busyCopies.map(({ id }) => `${id}: is being seeded or activated`),
  ];
}
