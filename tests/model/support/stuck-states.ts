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
import { evaluateRule } from '../../../src/model/kernel/rule.ts';
import type { RunContext } from '../../../src/model/subsystem.ts';

type Node = World['nodes'][number];

/** Describes any pending or invalid state of a node's cluster service. */
function serviceProblemsOf(context: RunContext, node: Node): string[] {
  const { plan, world } = context;
  const { agreement, service, system, leaving, startsItself, claims } = node;
  const isReady = system.value === 'up' && service.value === 'stopped' && startsItself.value;
  const mayStart = [joinClusterRule, getQuorumStrategy(context).formRule].some(
    (rule) => evaluateRule(rule, { context, node }).holds,
  );
  const reachable = world.nodes.filter(
    (other) =>
      other !== node && isServiceResponsive(other) && canReachNode(plan, world, node, other).holds,
  );
  const isIgnored = (other: Node): boolean =>
    other.partition === node.partition && peerStateOf(node, other).value === 'down';
  const isAlone =
    agreement.value === 'settled' &&
    plan.quorum?.model !== 'disk' &&
    !hasQuorumVotes(context, membershipViewOfNode(context, node));
  return [
    ...(isServiceResponsive(node) && agreement.value !== 'settled'
      ? [`is ${agreement.value}`]
      : []),
    ...(isServiceResponsive(node) && leaving.value !== 'no' ? ['is about to leave'] : []),
    ...(isServiceResponsive(node) && claims.length > 0
      ? [`believes to have ${claims.join(', ')}`]
      : []),
    ...(isServiceResponsive(node) && isAlone ? ['goes on without the votes'] : []),
    ...(isServiceResponsive(node)
      ? reachable.filter(isIgnored).map(({ id }) => `counts out ${id}`)
      : []),
    ...(system.value === 'up' && /joining|forming/.test(service.value) ? [service.value] : []),
    ...(isReady && mayStart && !isStartBlockedByNetworkLoss(context, node) ? ['could start'] : []),
  ].map((what) => `${node.id}: ${what}`);
}

/** Describes the resources and group moves that are still pending, ignoring frozen nodes. */
function pendingIn({ plan, world }: RunContext, number: number): string[] {
  const view = partitionOf(world, number);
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
  const copies = world.copies.filter(({ seeding, activation }) => seeding ?? activation);
  return [
    ...(plan.quorum ? world.nodes.flatMap((node) => serviceProblemsOf(context, node)) : []),
    ...[{}, ...world.partitions].flatMap((_, number) => pendingIn(context, number)),
    ...copies.map(({ id }) => `${id}: is being seeded or activated`),
  ];
}
