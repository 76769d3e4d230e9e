// The clauses of a run whose service is online: what absorbed a fault, or what changed.
import {
  getOrThrow,
  logPositionOf,
  replicationStateOf,
  networkName,
  describeRoughly,
  type EventKind,
  type EventOf,
  type SimulationEvent,
} from '#model';
import { hostNodeOf } from '../outcome/service-state.ts';
import { partName, type Fault } from '../recovery/faults.ts';
import type { Situation } from '../recovery/trial.ts';
import { messageReplayTimeOf } from './stop-time.ts';
import { isPassiveStorage } from '../recovery/storage-roles.ts';
import { serviceName } from './wording.ts';

export const lastOf = <Kind extends EventKind>(
  events: readonly SimulationEvent[],
  kind: Kind,
): EventOf<Kind> | undefined =>
  events.findLast((event) => event.kind === kind) as EventOf<Kind> | undefined;

/** True if an event is the crash, hang or stop of a resource's process. */
export const isProcessFault = ({ kind }: SimulationEvent): boolean =>
  ['resource-crashed', 'resource-hung', 'resource-stopped-outside'].includes(kind);

/** Says why the side that hosts the service has quorum, given the events since a partition. */
export function describeQuorum(
  { plan, world }: Situation,
  events: readonly SimulationEvent[],
): string {
  const decision = lastOf(events, 'quorum-defended') ?? lastOf(events, 'quorum-taken');
  return decision
    ? `${decision.subject} held ${partName(plan, decision.values.disk)}`
    : `${hostNodeOf(plan, world)} kept quorum`;
}

/** Says why a network fault did not interrupt the service. */
function describeNetworkRedundancy(situation: Situation, { part }: Fault): string | undefined {
  const { plan, world, events } = situation;
  const removed = world.nodes.filter(
    ({ system, service }) => system.value === 'up' && service.value === 'stopped',
  );
  if (plan.quorum && removed.length > 0)
    return describeQuorum(situation, events.slice(lastOf(events, 'node-declared-down')?.id));
  const network = plan.scenario.networks.find(({ id }) => part === id || part.endsWith(`.${id}`));
  const intact = plan.internalNetworks.filter((id) =>
    plan.heartbeatLinks.every(
      (link) => link.network !== id || world.heartbeatLinks[link.number]?.flowing.value,
    ),
  );
  const other = intact.find((id) => id !== network?.id);
  if (!network || !other || !plan.quorum || (network.teamed && part !== network.id))
    return undefined;
  return `heartbeats continue on ${networkName(plan, other)}`;
}

/** Describes a fault that has no effect yet. */
export function describeLatentFault(
  { plan, world }: Situation,
  { kind, part, text }: Fault,
): string | undefined {
  const partKind = getOrThrow(plan.parts, part).kind;
  if (kind === 'startup' && partKind !== 'sql-server')
    return `${partKind === 'node' ? `${part}’s cluster service` : partName(plan, part)} ${world.startFaults.some((fault) => fault.part === part && fault.isMet) ? 'could not start' : 'will fail the next time it starts'}`;
  if (kind === 'dirty')
    return `${partName(plan, part)} works, but chkdsk will delay its next start`;
  return kind === 'disk-filling' ? text : undefined;
}

/** Says why a fault did not interrupt the service. */
export function describeAbsorption(situation: Situation, fault: Fault): string | undefined {
  const { plan, world } = situation;
  const { kind, part } = fault;
  const partKind = getOrThrow(plan.parts, part).kind;
  const service = serviceName(plan);
  const host = hostNodeOf(plan, world);
  const isAboutCopy =
    isPassiveStorage(situation, part) ||
    partKind === 'service' ||
    partKind === 'database-copy' ||
    (partKind === 'storage-group' && kind === 'replication');
  if (isAboutCopy) return 'users need only the active copy';
  if (partKind === 'witness') return 'the nodes keep quorum';
  if (world.databaseCopies.length > 0) return undefined;
  const isElsewhere = plan.nodes.some(
    (id) => id !== host && (part === id || part.startsWith(`${id}.`)),
  );
  if (partKind === 'controller' || (partKind === 'path' && !isElsewhere))
    return `${host} has another path to the disks`;
  const redundancy =
    kind === 'connection' && partKind !== 'path' && describeNetworkRedundancy(situation, fault);
  if (redundancy) return redundancy;
  return isElsewhere ? `${service} runs on ${host}` : undefined;
}

/** Says what the last repair achieved, given the events since it. */
export function describeCompletion(
  { plan, world }: Situation,
  events: readonly SimulationEvent[],
): string {
  if (lastOf(events, 'seeding-ended')) return 'there are two copies again';
  const seed = lastOf(events, 'copy-reseed-ended');
  if (seed) return `seeding rebuilt ${partName(plan, seed.subject)}`;
  if (lastOf(events, 'tail-discarded'))
    return 'Exchange repaired the returning copy without a full reseed';
  if (lastOf(events, 'backup-ended')) return 'the new backup is complete';
  if (lastOf(events, 'backups-scheduled')) return 'regular backups now truncate the logs';
  const host = hostNodeOf(plan, world);
  if (host !== plan.subject.owner && world.databaseCopies.length === 0)
    return `everything is repaired, and ${serviceName(plan)} stays on ${host}`;
  const catchUp = lastOf(events, 'copy-in-step');
  return catchUp
    ? `${partName(plan, catchUp.subject)} has received the waiting logs`
    : 'everything is repaired';
}

/** Says what changed in a run that has no fault, given the events since the last action. */
export function describeChange(situation: Situation, events: readonly SimulationEvent[]): string {
  const { plan, at } = situation;
  const message = lastOf(events, 'message-written');
  if (message) {
    const replayedAt = messageReplayTimeOf(situation) ?? Infinity;
    const copy = partName(plan, message.subject);
    return replayedAt <= at
      ? `the message reached ${copy} after ${describeRoughly(replayedAt - message.at)}`
      : `${copy} has not replayed the message yet`;
  }
  if (lastOf(events, 'backup-ended'))
    return `the backup finished${lastOf(events, 'logs-deleted')?.values.logs ? ' and truncated the old logs' : ''}`;
  const join = lastOf(events, 'node-joined');
  if (join) return `${join.subject} rejoined the cluster without interrupting ${serviceName(plan)}`;
  if (lastOf(events, 'copy-in-step')) return 'log copying has caught up';
  return lastOf(situation.events, 'service-lost')
    ? `the last action did not interrupt ${serviceName(plan)}`
    : `${serviceName(plan)} stayed online`;
}

/** True if the last single message is in a log that Exchange has not closed yet. */
export function isMessageInCurrentLog({ plan, world, at }: Situation): boolean {
  const [copy] = plan.copies;
  const message = world.storageGroups[0]?.deeds.findLast(({ kind }) => kind === 'message');
  if (!copy || !message) return false;
  return message.log >= logPositionOf(replicationStateOf({ plan, world, copy }), at).open;
}
