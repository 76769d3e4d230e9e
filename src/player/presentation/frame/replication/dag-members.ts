// What each site of a DAG believes about the members, and which members may mount databases.
import {
  ALTERNATE_WITNESS,
  canReachNode,
  partitionOfNodes,
  type Execution,
  type Plan,
  type World,
} from '#model';
import { diagramNameOf } from '../diagram-names.ts';
import { runningPartitionsOf, strandedPartitionsOf, votesOfMembers } from '../quorum/votes.ts';

type Node = World['nodes'][number];

interface MemberView {
  readonly name: string;
  readonly state: 'counted' | 'missing' | 'evicted';
}

export interface MemberListView {
  readonly members: readonly MemberView[];
  readonly counted: number;
  readonly total: number;
  readonly hasMajority: boolean;
}

/** Datacenter Activation Coordination. */
export interface PermissionView {
  /** The IDs of the running members that may mount databases, and of those that may not. */
  readonly holders: readonly string[];
  readonly askers: readonly string[];
  /** The ID of a holder that the first asker can reach. */
  readonly giver: string | undefined;
  /** Without such a holder, the IDs of the members that the first asker cannot reach. */
  readonly unreachable: readonly string[];
}

const isUp = ({ system }: Node): boolean => system.value === 'up';

const reaches = (plan: Plan, world: World, from: Node | undefined, to: Node): boolean =>
  from !== undefined && isUp(to) && (from === to || canReachNode(plan, world, from, to).holds);

/** Returns each site's list of members and its witness, with the model's count of its votes. */
export function memberListsOf(execution: Execution, world: World): readonly MemberListView[] {
  const { plan } = execution.run;
  if (plan.scenario.sites.length === 0) return [];
  const running = runningPartitionsOf(execution, world);
  const partitions = [...running, ...strandedPartitionsOf(execution, world, running)];
  return plan.scenario.sites.map(({ parts }) => {
    const local = world.nodes.filter(({ id }) => parts.includes(id));
    const { voters, counted, total, tone } =
      partitions.find(({ members }) => members.some((id) => parts.includes(id)))?.votes ??
      votesOfMembers(plan, world, [], partitionOfNodes(world, local));
    const evicted = local.flatMap((node) => node.evicted.value);
    const witnesses = voters.map(({ id }) => id).filter((id) => !plan.nodes.includes(id));
    const members = [...plan.nodes, ...witnesses].map((id): MemberView => {
      const witnessName = id === ALTERNATE_WITNESS ? 'Alternate witness' : 'Witness';
      const name = witnesses.includes(id) ? witnessName : diagramNameOf(plan, id);
      const state = voters.find((voter) => voter.id === id)?.state;
      if (state === 'counted') return { name, state };
      return { name, state: evicted.includes(id) ? 'evicted' : 'missing' };
    });
    return { members, counted, total, hasMajority: tone === 'online' };
  });
}

/** Returns the members' permissions, or null unless the DAG is in DAC mode. */
export function permissionViewOf(plan: Plan, world: World): PermissionView | null {
  if (plan.scenario.parameters.datacenterActivationMode !== 1) return null;
  const running = world.nodes.filter(isUp);
  const askers = running.filter(({ mayMount }) => !mayMount.value);
  const holders = running.filter((node) => !askers.includes(node));
  const giver = holders.findLast((node) => reaches(plan, world, askers[0], node));
  const unreachable = world.nodes.filter(
    (node) => askers[0] && !giver && !reaches(plan, world, askers[0], node),
  );
  return {
    holders: holders.map(({ id }) => id),
    giver: giver?.id,
    askers: askers.map(({ id }) => id),
    unreachable: unreachable.map(({ id }) => id),
  };
}
