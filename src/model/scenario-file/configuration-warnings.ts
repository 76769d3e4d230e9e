import { describeCount, describeList } from '#helpers';
import { buildResourceGroupConfig, possibleNodesOf } from '../core/scenario/group-plan.ts';
import { componentsById } from '../core/scenario/components.ts';
import { isWindows2008OrLater, isWindows2016OrLater } from '../core/scenario/windows-versions.ts';
import type { GroupDefinition, NetworkDefinition, Scenario } from '../core/scenario/types.ts';
import { usesRemoteWitness, witnessTypeOf } from '../core/witnesses/index.ts';

export interface ConfigurationWarning {
  readonly text: string;
  /** A web page that supports the warning. A source without a URL is named in the text. */
  readonly source?: { readonly title: string; readonly address: string };
}

/** Returns warnings about a configuration that is valid but unsupported or unwise. */
type WarningCheck = (scenario: Scenario) => string | readonly (ConfigurationWarning | string)[];

const joinIds = (ids: readonly string[]): string => ids.join(', ');

const carriesHeartbeats = ({ role }: NetworkDefinition): boolean =>
  role === 'internal' || role === 'mixed';

/**
 * Warns if the networks are not independent. Availability groups and DAGs are exempt, because both
 * are supported with a single network.
 */
const independentNetworks: WarningCheck = ({ networks, replicas, databases }) => {
  const heartbeatNetworks = networks.filter(carriesHeartbeats);
  if (heartbeatNetworks.length > 1 || replicas.length > 0 || databases.length > 0) return [];
  return `Heartbeats use only one network ("${joinIds(heartbeatNetworks.map(({ id }) => id))}"). A cluster needs two independent networks between its nodes (KB 258750)`;
};

const teamedHeartbeat: WarningCheck = ({ profile, networks }) =>
  isWindows2008OrLater(profile)
    ? []
    : networks
        .filter(({ teamed, role }) => teamed && role === 'internal')
        .map(
          ({ id }) =>
            `The heartbeat network "${id}" uses teamed network adapters. This configuration is not supported (KB 258750)`,
        );

const clientOnlyNetwork: WarningCheck = ({ profile, networks }) =>
  !isWindows2008OrLater(profile)
    ? []
    : networks
        .filter(({ role }) => role === 'client')
        .map(
          ({ id }) =>
            `The network "${id}" has the client-only role, which Windows Server 2008 and later do not support. Choose another role (see the Role property in the Failover Cluster API documentation)`,
        );

const subnets: WarningCheck = ({ profile, nodes }) =>
  isWindows2008OrLater(profile) || new Set(nodes.map(({ subnet }) => subnet)).size === 1
    ? []
    : 'The nodes are in different subnets. According to Microsoft, this configuration requires Windows Server 2008 or later (see TechNet article bb676571)';

const REDUNDANCY =
  'To avoid single points of failure, a single copy cluster usually has redundant power, networks and storage';
const REDUNDANCY_SOURCE = 'P. Cunningham, “Single Copy Clusters”, 2009';

const SINGLE_PATH_SOURCE = {
  title: 'Experts Exchange: Adventures in Exchange 2007 Clustering',
  address:
    'https://www.experts-exchange.com/articles/19639/Adventures-in-Exchange-2007-Clustering.html',
};

const storagePaths: WarningCheck = ({ nodes, arrays: [array] }) => {
  // This warning applies only to scenarios with shared storage.
  if (!array || array.node !== undefined) return [];
  const singlePathNodes = nodes.filter(({ paths }) => paths === 1).map(({ id }) => id);
  return [
    ...(singlePathNodes.length > 0
      ? [
          {
            text: `${describeList(singlePathNodes)} ${singlePathNodes.length === 1 ? 'has' : 'each have'} only one storage path, so one failed cable or adapter disconnects the node from its disks. An administrator has reported problems with this design`,
            source: SINGLE_PATH_SOURCE,
          },
        ]
      : []),
    ...(array?.controllers.length === 1
      ? [
          `All storage paths use the same controller (${array.controllers[0]}). ${REDUNDANCY} (${REDUNDANCY_SOURCE})`,
        ]
      : []),
  ];
};

/** Warns if one power feed supplies all nodes, the array or a whole network. */
const powerFeeds: WarningCheck = ({ feeds, nodes, switches, arrays: [array], networks }) =>
  feeds.flatMap(({ id: feed }) => {
    const dependsOnFeed = (part: { readonly feeds: readonly string[] }): boolean =>
      part.feeds.length > 0 && part.feeds.every((partFeed) => partFeed === feed);
    const unpowered = switches.filter(dependsOnFeed).map(({ id }) => id);
    const lost = [
      ...(nodes.every(dependsOnFeed) ? ['every node'] : []),
      ...(array && dependsOnFeed(array) ? ['the disk array'] : []),
      ...networks
        .filter(
          (network) =>
            network.switches.length > 0 && network.switches.every((id) => unpowered.includes(id)),
        )
        .map(({ id }) => `the network "${id}"`),
    ];
    return lost.length === 0
      ? []
      : `A failure of ${feed} cuts power to ${describeList(lost)}. ${REDUNDANCY} (${REDUNDANCY_SOURCE})`;
  });

const commonSwitches: WarningCheck = ({ networks, switches }) =>
  switches.flatMap(({ id }) => {
    const dependentNetworks = networks.filter(
      (network) =>
        network.switches.length > 0 && network.switches.every((switchId) => switchId === id),
    );
    const heartbeatNetworks = networks.filter(carriesHeartbeats);
    return heartbeatNetworks.length > 1 &&
      heartbeatNetworks.every((network) => dependentNetworks.includes(network))
      ? `All networks between the nodes use ${id}, so they are not independent (KB 258750)`
      : dependentNetworks
          .filter(({ role }) => role === 'client' || role === 'mixed')
          .map(
            (network) =>
              `The network "${network.id}" depends on a single switch (${id}). ${REDUNDANCY} (${REDUNDANCY_SOURCE})`,
          );
  });

const singleMountRoot: WarningCheck = ({ disks }) => {
  const mountRoots = disks.flatMap(({ root }) => root ?? []);
  if (mountRoots.length < 2 || new Set(mountRoots).size > 1) return [];
  return `All mount points are on disk ${mountRoots[0]}. If that disk fails, every mount point becomes unavailable (Tim McMichael, TechNet blog, 21 September 2009)`;
};

const DISK_DEPENDENCY_SOURCE =
  'see “Exchange 2007 Single Copy Cluster Changes” and Tim McMichael’s post of 21 September 2009 on TechNet';

const databaseDisks: WarningCheck = (scenario) => {
  // The cluster does not manage local disks, so no resource can depend on them.
  if (scenario.arrays[0]?.node !== undefined) return [];
  const { allResources, resourceOfDisk } = buildResourceGroupConfig(
    scenario,
    componentsById(scenario),
  );
  const databases = allResources.filter(({ type }) => type === 'mailbox-database');
  return databases.flatMap(({ id, dependsOn, dependsOnAny, fileDisks }) => {
    if (fileDisks.length === 0) {
      return `The database "${id}" has no disk dependency. Add a dependency on each disk that holds its files (${DISK_DEPENDENCY_SOURCE})`;
    }
    return fileDisks
      .map((number) => scenario.disks[number]?.id ?? '')
      .filter((disk) => dependsOnAny || !dependsOn.includes(resourceOfDisk[disk]?.id ?? ''))
      .map(
        (disk) =>
          `The database "${id}" has files on disk ${disk} but has no dependency on that disk. The cluster might try to mount the database before the disk is online, or on a node that does not own the disk (${DISK_DEPENDENCY_SOURCE})`,
      );
  });
};

/** Returns the group that holds the quorum disk, or else the group named Cluster Group. */
function clusterGroupOf({ groups, disks }: Scenario): GroupDefinition | undefined {
  const quorumDisk = disks.find(({ holds }) => holds === 'quorum')?.id;
  return (
    groups.find(({ resources }) =>
      resources.some(({ disk }) => disk !== undefined && disk === quorumDisk),
    ) ?? groups.find(({ name }) => name === 'Cluster Group')
  );
}

const clusterGroup: WarningCheck = (scenario) => {
  const group = clusterGroupOf(scenario);
  const quorumDisk = scenario.disks.find(({ holds }) => holds === 'quorum')?.id;
  const extra = group?.resources
    .filter(
      ({ type, disk }) =>
        type !== 'ip-address' && type !== 'network-name' && (disk ?? '') !== quorumDisk,
    )
    .map(({ id }) => id);
  if (!group || !extra || extra.length === 0) return [];
  return `${group.name} contains resources other than the quorum disk, cluster IP address and cluster name (${joinIds(extra)}). If one of these extra resources fails, the quorum disk can go offline too (KB Q168948)`;
};

const quorumModel: WarningCheck = ({ quorum, profile, nodes, arrays: [array] }) => {
  const voters = nodes.filter(({ weight }) => weight !== 0).length;
  const nodeCount = describeCount(voters, voters === nodes.length ? 'node' : 'voting node');
  const isEven = voters % 2 === 0;
  if (quorum === 'disk' && isWindows2008OrLater(profile)) {
    return 'The cluster uses a disk-only quorum, which is supported but not recommended in Windows Server 2008 and later (see TechNet article bb676571)';
  }
  if (isWindows2016OrLater(profile)) {
    return quorum === 'node-majority' && isEven
      ? `The cluster has ${nodeCount} and no witness. With an even number of voting nodes, dynamic quorum removes one node’s vote. Whether the cluster survives a failure can then depend on which node fails (see “Understanding quorum”, Microsoft Learn)`
      : [];
  }
  if (quorum === 'node-majority' && nodes.length === 2 && voters === 2) {
    return 'With two nodes and no witness, the cluster loses quorum if either node fails (KB 921181)';
  }
  const isShared = array && array.node === undefined;
  if (usesRemoteWitness(quorum) && isWindows2008OrLater(profile) && isEven && isShared) {
    return `Microsoft recommends a disk witness ("node-and-disk-majority") for a single copy cluster. This scenario uses a ${witnessTypeOf(quorum)?.name}, which is intended for clusters in which each node has its own copy of the data (see TechNet article bb676571)`;
  }
  return witnessTypeOf(quorum) && !isEven
    ? `With ${nodeCount}, a witness adds no fault tolerance, because the total number of votes is then even. If the witness fails, the cluster tolerates fewer node failures than it would with no witness configured (based on TechNet article cc773510)`
    : [];
};

const possibleOwners: WarningCheck = (scenario) =>
  scenario.groups.flatMap((group) => {
    const { id, owner } = group;
    return possibleNodesOf(scenario, group).some((node) => scenario.nodes[node]?.id !== owner)
      ? []
      : `Group ${id} cannot fail over automatically, because no node other than ${owner} is a possible owner of all its resources (KB Q197047)`;
  });

const repeatedDatabaseCopies: WarningCheck = ({ databases }) =>
  databases
    .filter(({ copies }) => new Set(copies.map(({ node }) => node)).size < copies.length)
    .map(
      ({ id }) =>
        `Database ${id} has two copies on the same server. A DAG member can host only one copy of each database, so remove one of them (see Add-MailboxDatabaseCopy, Microsoft Learn)`,
    );

const WARNING_CHECKS: readonly WarningCheck[] = [
  independentNetworks,
  teamedHeartbeat,
  clientOnlyNetwork,
  subnets,
  commonSwitches,
  powerFeeds,
  storagePaths,
  singleMountRoot,
  databaseDisks,
  clusterGroup,
  quorumModel,
  possibleOwners,
  repeatedDatabaseCopies,
];

/**
 * Returns a warning, with its source, for each unsupported or unwise choice in a cluster. Warnings
 * do not stop a run, which shows their consequences. Standalone servers get no warnings.
 */
export function configurationWarningsFor(scenario: Scenario): readonly ConfigurationWarning[] {
  if (scenario.quorum === null) return [];
  return WARNING_CHECKS.flatMap((check) => check(scenario)).map((warning) =>
    typeof warning === 'string'
      ? { text: `${warning}.` }
      : { ...warning, text: `${warning.text}.` },
  );
}
