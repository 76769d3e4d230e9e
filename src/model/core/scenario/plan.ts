import { getOrThrow, indexById, recordFromKeys } from '#helpers';
import { seededRandomStartOffset } from '../kernel/random.ts';
import type { Milliseconds } from '../kernel/instant.ts';
import { buildClientWorkloadConfig, type ClientWorkloadConfig } from './client-plan.ts';
import {
  buildResourceGroupConfig,
  type ResourceGroupConfig,
  type ResolvedResourceGroup,
} from './group-plan.ts';
import { buildReplicationConfig, type ReplicationConfig } from './replication-plan.ts';
import {
  cableId,
  networkCableIds,
  componentsById,
  storagePathIdsToArray,
  type ClusterComponent,
} from './components.ts';
import { buildSiteTopology, type SiteTopology } from './site-plan.ts';
import type { DiskDefinition, NodeDefinition, QuorumModel, Scenario } from './types.ts';
import { usesQuorumDisk, witnessTypeOf } from '../witnesses/index.ts';

/** A one-way heartbeat connection on which `node` listens to `peer` over one network. */
export interface HeartbeatLink {
  /** The index of this link's state in `World.heartbeatLinks`. */
  readonly index: number;
  readonly node: string;
  readonly peer: string;
  /** The index of the receiving node. */
  readonly receiver: number;
  readonly sender: number;
  readonly network: string;
  /** The index of the network among those that carry heartbeats. */
  readonly networkIndex: number;
  /** The interface that sends the heartbeats, such as `NODE2.private`. */
  readonly senderInterface: ClusterComponent;
  readonly acrossSubnets: boolean;
}

/** A receiver and a sender, with their links on every network that can carry heartbeats. */
export interface HeartbeatPair {
  /** The index of the receiving node. */
  readonly receiver: number;
  readonly sender: number;
  readonly heartbeatLinks: readonly HeartbeatLink[];
}

/** A connection from a node's adapter to a network. */
export interface NetworkAdapterConnection {
  readonly cable: string;
  /** The ID of the switch that the cable plugs into, or null if the network has no switches. */
  readonly switch: string | null;
}

/** A storage path from a node to an array. */
export interface ResolvedStoragePath {
  readonly id: string;
  /** The index of the storage array that the path leads to. */
  readonly array: number;
  readonly controller: string | null;
}

/** Returns the ID of a node's interface on a network. Throws if the network is unknown. */
export function networkInterfaceIdOf(
  { interfaceIds }: Plan,
  node: number,
  network: string,
): string {
  return getOrThrow(interfaceIds, network)[node] as string;
}

/** The quorum configuration of a cluster. */
export interface QuorumConfig {
  readonly model: QuorumModel;
  /** The ID of the quorum disk, or null if there is none. */
  readonly disk: string | null;
  /** The group that holds the quorum disk, or else the group named Cluster Group. */
  readonly group: ResolvedResourceGroup | null;
  /** The ID of the witness, which can vote in addition to the nodes. */
  readonly witness: string | null;
}

/** A scenario with all its lookup data precomputed. */
export interface Plan
  extends ResourceGroupConfig, ClientWorkloadConfig, ReplicationConfig, SiteTopology {
  readonly scenario: Scenario;
  readonly parts: Readonly<Record<string, ClusterComponent>>;
  readonly nodes: readonly string[];
  readonly nodeOf: Readonly<Record<string, NodeDefinition>>;
  readonly diskOf: Readonly<Record<string, DiskDefinition>>;
  readonly internalNetworks: readonly string[];
  /** All heartbeat links, indexed by their `index`. */
  readonly heartbeatLinks: readonly HeartbeatLink[];
  /** The kinds of heartbeat link in use: false for same-subnet, true for cross-subnet. */
  readonly heartbeatLinkKinds: readonly boolean[];
  /** Every ordered pair of different nodes, in file order. */
  readonly pairs: readonly HeartbeatPair[];
  /** Node pairs by receiving node's index. */
  readonly pairsByReceiver: readonly (readonly HeartbeatPair[])[];
  /** Node pairs by sending node's index. */
  readonly pairsBySender: readonly (readonly HeartbeatPair[])[];
  /** For each node index, the node pairs in which it either receives or sends heartbeats. */
  readonly pairsByNode: readonly (readonly HeartbeatPair[])[];
  /** Interface IDs such as `NODE1.public`, by network and then by node index. */
  readonly interfaceIds: Readonly<Record<string, readonly string[]>>;
  /** The cables and switches of each network interface, keyed by interface ID. */
  readonly uplinks: Readonly<Record<string, readonly NetworkAdapterConnection[]>>;
  /** The storage paths of each node, keyed by node ID. Paths to the first array come first. */
  readonly paths: Readonly<Record<string, readonly ResolvedStoragePath[]>>;
  /** By disk index: the index of the storage array that contains the disk. */
  readonly arrayOf: readonly number[];
  /** By disk index: the index of the only node that can access the disk, or -1 if it is shared. */
  readonly localNodeOf: readonly number[];
  /** The power feeds of each node, switch and array. With none, the device always has power. */
  readonly feedsOf: Readonly<Record<string, readonly string[]>>;
  /** The time within the heartbeat period at which each interface sends its heartbeat. */
  readonly heartbeatOffsets: Readonly<Record<string, Milliseconds>>;
  readonly renewalOffsets: Readonly<Record<string, Milliseconds>>;
  /** The time within the poll period at which the file share witness is checked. */
  readonly witnessOffsets: Readonly<Record<string, Milliseconds>>;
  /** The quorum configuration, or null for a standalone server. */
  readonly quorum: QuorumConfig | null;
  /** The databases of a database availability group, each of which fails over independently. */
  readonly dagDatabases: readonly ClusterComponent[];
  /** The client-facing group, whose availability and owner are measured. */
  readonly mainGroup: ResolvedResourceGroup;
}

/** Returns the quorum configuration. Throws for a standalone server. */
export function getQuorumConfig(plan: Plan): QuorumConfig {
  if (!plan.quorum) throw new Error(`${plan.scenario.id} is not a cluster, so it has no quorum`);
  return plan.quorum;
}

/** Returns the ID of the quorum disk. Throws if there is none. */
export function quorumDiskOf(plan: Plan): string {
  const { disk } = getQuorumConfig(plan);
  if (disk === null) throw new Error(`${plan.scenario.id} has no quorum disk`);
  return disk;
}

export function isQuorumDisk({ quorum }: Plan, disk: string | undefined): boolean {
  return disk !== undefined && disk === quorum?.disk;
}

function findQuorum(
  { quorum: model, disks, witness: remoteWitness }: Scenario,
  groups: readonly ResolvedResourceGroup[],
): QuorumConfig | null {
  if (model === null) return null;
  const hasDisk = usesQuorumDisk(model);
  const disk = hasDisk ? (disks.find(({ holds }) => holds === 'quorum')?.id ?? null) : null;
  const quorumDiskGroup = groups.find(({ resources }) =>
    resources.some((resource) => disk !== null && resource.disk === disk),
  );
  const group = quorumDiskGroup ?? groups.find(({ name }) => name === 'Cluster Group') ?? null;
  if (hasDisk && !quorumDiskGroup) throw new Error('the quorum disk does not belong to any group');
  const witness = witnessTypeOf(model) && hasDisk ? disk : (remoteWitness?.id ?? null);
  return { model, disk, group, witness };
}

/** Returns all heartbeat links, sorted by sending interface to fix the order of simultaneous events. */
function heartbeatLinksIn(
  { nodes }: Scenario,
  networks: readonly string[],
  parts: Plan['parts'],
): readonly HeartbeatLink[] {
  const heartbeatLinks = nodes.flatMap((peer, sender) =>
    networks.flatMap((network, networkIndex) =>
      nodes.flatMap((node, receiver) =>
        receiver === sender
          ? []
          : {
              node: node.id,
              peer: peer.id,
              receiver,
              sender,
              network,
              networkIndex,
              senderInterface: getOrThrow(parts, cableId(peer.id, network)),
              acrossSubnets: node.subnet !== peer.subnet,
            },
      ),
    ),
  );
  return heartbeatLinks.map((link, index) => ({ index, ...link }));
}

function pairsIn(
  { nodes }: Scenario,
  heartbeatLinks: readonly HeartbeatLink[],
): readonly HeartbeatPair[] {
  const pairs = nodes.flatMap((_, receiver) =>
    nodes.map((_peer, sender) => ({
      receiver,
      sender,
      heartbeatLinks: heartbeatLinks.filter(
        (link) => link.receiver === receiver && link.sender === sender,
      ),
    })),
  );
  return pairs.filter(({ receiver, sender }) => receiver !== sender);
}

/** Connects teamed adapters to one switch each. Otherwise nodes use the switches in rotation. */
function uplinksIn({
  nodes,
  networks,
}: Scenario): Record<string, readonly NetworkAdapterConnection[]> {
  return Object.fromEntries(
    nodes.flatMap(({ id }, nodeIndex) =>
      networks.map((network) => {
        const { switches, teamed } = network;
        const uplinks = networkCableIds(id, network).map((cable, index) => ({
          cable,
          switch: switches[(teamed ? index : nodeIndex) % switches.length] ?? null,
        }));
        return [cableId(id, network.id), uplinks];
      }),
    ),
  );
}

function pathsIn({ nodes, arrays }: Scenario): Record<string, readonly ResolvedStoragePath[]> {
  return Object.fromEntries(
    nodes.map((node) => [
      node.id,
      arrays.flatMap(({ controllers }, array) =>
        storagePathIdsToArray(arrays, array, node).map((id, index) => ({
          id,
          array,
          controller: controllers[index % controllers.length] ?? null,
        })),
      ),
    ]),
  );
}

/** Precomputes a scenario's lookup tables. Throws on any inconsistency that validation missed. */
export function planOf(scenario: Scenario): Plan {
  const { nodes, networks, disks, seed, parameters, switches, arrays, witness } = scenario;
  const parts = componentsById(scenario);
  const groupConfig = buildResourceGroupConfig(scenario, parts);
  const mainGroup = getOrThrow(groupConfig.groups, scenario.subject);
  const nodeIds = nodes.map(({ id }) => id);
  const internalNetworks = networks
    .filter(({ role }) => role === 'internal' || role === 'mixed')
    .map(({ id }) => id);
  const heartbeatLinks = heartbeatLinksIn(scenario, internalNetworks, parts);
  const pairs = pairsIn(scenario, heartbeatLinks);
  const pairsWhere = (test: (pair: HeartbeatPair, node: number) => boolean) =>
    nodes.map((_, node) => pairs.filter((pair) => test(pair, node)));
  const randomOffsetsFor = (process: string, ids: readonly string[], period: Milliseconds) =>
    recordFromKeys(ids, (id) => seededRandomStartOffset(seed, process, id, period));
  return {
    ...groupConfig,
    ...buildClientWorkloadConfig(scenario, mainGroup),
    ...buildSiteTopology(scenario),
    scenario,
    parts,
    nodes: nodeIds,
    nodeOf: indexById(nodes),
    diskOf: indexById(disks),
    internalNetworks,
    heartbeatLinks,
    heartbeatLinkKinds: [...new Set(heartbeatLinks.map(({ acrossSubnets }) => acrossSubnets))],
    pairs,
    pairsByReceiver: pairsWhere(({ receiver }, node) => receiver === node),
    pairsBySender: pairsWhere(({ sender }, node) => sender === node),
    pairsByNode: pairsWhere(({ receiver, sender }, node) => receiver === node || sender === node),
    interfaceIds: recordFromKeys(
      networks.map(({ id }) => id),
      (network) => nodeIds.map((node) => getOrThrow(parts, cableId(node, network)).id),
    ),
    uplinks: uplinksIn(scenario),
    paths: pathsIn(scenario),
    arrayOf: disks.map((disk) =>
      arrays.findIndex(({ id }) => id === (disk.array ?? arrays[0]?.id)),
    ),
    localNodeOf: disks.map((disk) => {
      const array = arrays.find(({ id }) => id === disk.array) ?? arrays[0];
      return nodes.findIndex(({ id }) => id === array?.node);
    }),
    feedsOf: Object.fromEntries(
      [...nodes, ...switches, ...arrays].map(({ id, feeds }) => [id, feeds]),
    ),
    heartbeatOffsets: randomOffsetsFor(
      'heartbeat',
      nodes.flatMap(({ id }) => internalNetworks.map((network) => cableId(id, network))),
      parameters.heartbeatPeriod,
    ),
    renewalOffsets: randomOffsetsFor(
      'renewal',
      disks.map(({ id }) => id),
      parameters.reservationRenewalPeriod,
    ),
    witnessOffsets: randomOffsetsFor(
      'witness',
      witness ? [witness.id] : [],
      parameters.looksAlivePollPeriod,
    ),
    quorum: findQuorum(scenario, groupConfig.allGroups),
    dagDatabases: scenario.databases.map(({ id }) => getOrThrow(parts, id)),
    mainGroup,
    ...buildReplicationConfig(scenario, parts, groupConfig),
  };
}

/** True if the scenario uses this server's power failure to simulate the destruction of its site. */
export const representsSite = ({ scenario, mainGroup }: Plan, node: string): boolean =>
  scenario.parameters.queueIsLostWithServer === 1 && node === mainGroup.owner;
