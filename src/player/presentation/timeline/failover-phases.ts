import { getById } from '#helpers';
import {
  databaseFilesOf,
  getResourceState,
  resourcesNeededByOwner,
  EVENT_MESSAGES,
  type Instant,
  type SimulationEvent,
  type EventKind,
  type Plan,
  type World,
} from '#model';
import { partitionHostingGroup, hostNodeOf, isNodeRunning } from '../state/service-state.ts';

/** The phases of a failure and its recovery. `rest` is normal operation before the failure. */
export type PhaseKey =
  | 'rest'
  | 'fault'
  | 'silence'
  | 'detection'
  | 'regroup'
  | 'arbitration'
  | 'disks'
  | 'services'
  | 'recovery'
  | 'clients'
  | 'done';

/** Returns the heartbeat status of each link between members. Frozen nodes report nothing. */
function heartbeatLevelsOf(plan: Plan, world: World): readonly (string | undefined)[] {
  return plan.heartbeatLinks
    .filter(({ node, sender }) => {
      const { service, peers } = getById(world.nodes, node);
      return (
        service.value === 'running' && peers[sender]?.value === 'up' && isNodeRunning(world, node)
      );
    })
    .map(({ index }) => world.heartbeatLinks[index]?.level.value);
}

/** Returns the failover phase while resources are starting or stopping, or null if none is. */
function resourcePhase(
  plan: Plan,
  world: World,
  events: readonly SimulationEvent[],
): PhaseKey | null {
  const partition = partitionHostingGroup(plan, world);
  const pending = plan.mainGroup.resources.filter((resource) =>
    getResourceState(partition, resource).state.value.endsWith('-pending'),
  );
  const restoring = world.databases.some(({ restoreEventId }) => restoreEventId !== null);
  if (restoring) return 'recovery';
  const database = pending.find(({ type }) => type === 'mailbox-database');
  if (database) {
    const { preparing } = getResourceState(partition, database);
    const lastEventKind = events[databaseFilesOf(world, database).state.cause]?.kind;
    return preparing || lastEventKind === 'recovery-ended' ? 'recovery' : 'services';
  }
  const baseResourceTypes = ['physical-disk', 'ip-address', 'network-name'];
  if (pending.some(({ type }) => baseResourceTypes.includes(type))) return 'disks';
  return pending.length > 0 ? 'services' : null;
}

/** Returns the failover phase if it is missed heartbeats, regroup or arbitration, or else null. */
function membershipPhase(plan: Plan, world: World): PhaseKey | null {
  const stages = world.nodes.map(({ membershipStage }) => membershipStage.value);
  if (stages.some((stage) => stage !== 'settled' && stage !== 'regrouping')) return 'arbitration';
  if (stages.includes('regrouping')) return 'regroup';
  const levels = heartbeatLevelsOf(plan, world);
  if (levels.includes('lost')) return 'detection';
  return levels.includes('missed') ? 'silence' : null;
}

/** True if the client-facing group is online but routers still send its traffic to another node. */
function waitsForRouters(plan: Plan, world: World): boolean {
  const partition = partitionHostingGroup(plan, world);
  return (
    plan.scenario.parameters.gratuitousArpAccepted === 0 &&
    plan.mainGroup.resources.some(({ type }) => type === 'ip-address') &&
    world.arpCacheNode.value !== hostNodeOf(plan, world) &&
    resourcesNeededByOwner({ world }, partition, plan.mainGroup).every(
      (resource) => getResourceState(partition, resource).state.value === 'online',
    )
  );
}

/** Returns the failover phase that a run is in after all events at a given time. */
export function failoverPhaseOf(
  plan: Plan,
  world: World,
  events: readonly SimulationEvent[],
  at: Instant,
  steadyAt: Instant,
): PhaseKey {
  const first = events[0];
  if (!first || at < first.at) return 'rest';
  if (at >= steadyAt) return 'done';
  const activePhase = resourcePhase(plan, world, events) ?? membershipPhase(plan, world);
  if (activePhase) return activePhase;
  if (world.clientsBackAt !== null) return 'clients';
  // After forced quorum, clients may still be using the original cluster, which is not an outage.
  if (waitsForRouters(plan, world))
    return world.service.value === 'online' ? 'services' : 'clients';
  if (isUnnoticed(events, at)) return 'fault';
  const isBooting = world.nodes.some(({ system }) => system.value === 'booting');
  return isBooting && world.service.value !== 'online' ? 'services' : 'done';
}

/** Events that follow directly from a fault and do not imply that it was detected. */
const FAULT_CONSEQUENCES: readonly EventKind[] = [
  'service-lost',
  'service-level-changed',
  'backup-aborted',
  'restore-interrupted',
];

/** True if the latest fault has not been detected yet. */
function isUnnoticed(events: readonly SimulationEvent[], at: Instant): boolean {
  const last = events.findLast(
    ({ kind, at: when, rule }) =>
      when <= at && !FAULT_CONSEQUENCES.includes(kind) && rule !== 'end-with-service',
  );
  return last !== undefined && EVENT_MESSAGES[last.kind].isUndetectedFault === true;
}
