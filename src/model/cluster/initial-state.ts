import { getOrThrow } from '#helpers';
import { initialValueWithoutCause, INITIAL_EVENT_ID } from '../core/kernel/value-with-cause.ts';
import type { ResolvedResourceGroup, ResolvedResource } from '../core/scenario/group-plan.ts';
import { cableId } from '../core/scenario/components.ts';
import type { Plan } from '../core/scenario/plan.ts';
import { resourcesNeededOn } from '../core/scenario/subnet-addresses.ts';
import type { World, Node, Disk } from '../subsystem.ts';
import type { NodeHardware } from '../hardware/state.ts';
import { initialVoters } from './quorum/dynamic-quorum.ts';
import { NO_PROPERTY_OVERRIDES } from './properties/read.ts';
import type {
  ClusterGroup,
  ClusterResource,
  ClusterSubsystemState,
  HeartbeatLinkState,
  ClusterMemberState,
} from './state.ts';

function initialMember(plan: Plan, node: NodeHardware): ClusterMemberState {
  const { nodes, internalNetworks, heartbeatOffsets } = plan;
  const heartbeatBases = internalNetworks.map((network) =>
    getOrThrow(heartbeatOffsets, cableId(node.id, network)),
  );
  return {
    service: initialValueWithoutCause('running'),
    membershipStage: initialValueWithoutCause('settled'),
    membershipStageSince: 0,
    stageTask: 'regroup-ends',
    stageEndsAt: 0,
    leader: node.id,
    paused: initialValueWithoutCause(false),
    leaving: initialValueWithoutCause('no'),
    peersAwaitingRemoval: [],
    peers: nodes.map(() => initialValueWithoutCause('up')),
    peersChangeEventId: INITIAL_EVENT_ID,
    interfaces: internalNetworks.map(() => initialValueWithoutCause('up')),
    heartbeatBases,
    crossSubnetHeartbeatBases: heartbeatBases,
    restartBase: 0,
    autoRestart: initialValueWithoutCause(true),
    isDisabled: false,
    configuration: initialValueWithoutCause('newest'),
    evicted: initialValueWithoutCause([]),
    joinFailureEventId: INITIAL_EVENT_ID,
    partition: 0,
    knownVoters: initialVoters(plan),
    forced: false,
    forcedWith: [],
    hungCheck: null,
    hostStartsAt: 0,
    fixQuorumEventId: null,
    reservationKey: initialValueWithoutCause('none'),
    staleResources: [],
    isolatedAt: null,
  };
}

function initialLinkState(): HeartbeatLinkState {
  return {
    flowing: initialValueWithoutCause(true),
    interruptionCauses: [],
    lastHeard: 0,
    level: initialValueWithoutCause('heard'),
    expectedAt: -1,
  };
}

function initialResource(resource: ResolvedResource): ClusterResource {
  const { id, pollOffset, group } = resource;
  const needed = resourcesNeededOn(group.resources, ({ possibleOwners }) =>
    possibleOwners.includes(group.owner),
  );
  return {
    id,
    state: initialValueWithoutCause(needed.includes(resource) ? 'online' : 'offline'),
    stateSince: 0,
    attemptSince: 0,
    dueAt: 0,
    preparing: false,
    obstacle: null,
    pollBase: pollOffset,
    failures: [],
    health: initialValueWithoutCause('well'),
    desiredState: initialValueWithoutCause('online'),
    standbyMoveEventId: null,
  };
}

function initialGroup({ id, owner }: ResolvedResourceGroup): ClusterGroup {
  return {
    id,
    owner: initialValueWithoutCause(owner),
    formerOwners: [],
    desiredState: initialValueWithoutCause('online'),
    movingTo: initialValueWithoutCause(null),
    failovers: [],
    leftOfflineBy: [],
    needsForcedFailover: false,
    branch: 0,
  };
}

/** Returns a cluster that is already formed, with all groups online. */
export function initialCluster(
  plan: Plan,
  { nodes, disks }: World,
): ClusterSubsystemState & Partial<World> {
  const { witness } = plan.scenario;
  return {
    nodes: nodes.map((node): Node => ({ ...node, ...initialMember(plan, node) })),
    disks: disks.map((disk): Disk => ({
      ...disk,
      renewer: disk.reservation,
      renewalBase: getOrThrow(plan.renewalOffsets, disk.id),
      releaseEventId: null,
    })),
    heartbeatLinks: plan.heartbeatLinks.map(initialLinkState),
    groups: plan.allGroups.map(initialGroup),
    resources: plan.allResources.map(initialResource),
    partitions: [],
    forcedEventId: INITIAL_EVENT_ID,
    alternateWitnessSite: null,
    networkStates: plan.internalNetworks.map(() => initialValueWithoutCause('up')),
    interfaceUpdateTimes: plan.heartbeatLinks.map(() => -1),
    nextInterfaceUpdateAt: -1,
    voters: initialValueWithoutCause(initialVoters(plan)),
    witnessHolder: initialValueWithoutCause(
      witness ? (witness.owner ?? plan.nodes[0] ?? null) : null,
    ),
    witnessLostBy: null,
    witnessState: initialValueWithoutCause('there'),
    witnessStateAt: 0,
    separatelyHostedResources: [],
    lossBursts: {},
    lossBurstCounts: { networks: 0, link: 0 },
    properties: NO_PROPERTY_OVERRIDES,
  };
}
