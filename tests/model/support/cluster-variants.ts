import { planOf, type Scenario } from '#model';
import { Script } from './cluster.ts';
import { clusterScenario, type ClusterOptions } from './scenario.ts';

/** Options for redundant power feeds, switches, teamed adapters, storage paths and controllers. */
export const FULL_REDUNDANCY: ClusterOptions = {
  feeds: {
    NODE1: ['feed-1', 'feed-2'],
    NODE2: ['feed-1', 'feed-2'],
    array: ['feed-1', 'feed-2'],
    'switch-1': ['feed-1'],
    'switch-2': ['feed-2'],
  },
  switches: { public: ['switch-1', 'switch-2'] },
  teamed: true,
  paths: 2,
  controllers: ['controller-1', 'controller-2'],
};

function scriptFor(scenario: Scenario): Script {
  return new Script(planOf(scenario));
}

/** Returns a cluster that reports the availability of the given group instead of the default one. */
export function clusterWithSubject(subject: string, options: ClusterOptions): Script {
  return scriptFor({ ...clusterScenario(options), subject });
}

/** Returns a cluster whose nodes are in two subnets, with one address of the mailbox server in each. */
export function twoSubnetScenario(options: ClusterOptions = {}): Scenario {
  const scenario = clusterScenario({
    profile: 'windows-server-2008',
    quorum: 'node-and-disk-majority',
    node: { NODE2: { subnet: '2' } },
    resource: {
      'ip-address': { possibleOwners: ['NODE1'] },
      'network-name': { dependsOn: ['ip-address', 'ip-address-2'], dependsOnAny: true },
    },
    ...options,
  });
  const second = {
    id: 'ip-address-2',
    name: 'Second address',
    address: '10.2.0.50',
    possibleOwners: ['NODE2'],
  };
  const groups = scenario.groups.map((group) => ({
    ...group,
    resources: group.resources.flatMap((resource) =>
      resource.id === 'ip-address' ? [resource, { ...resource, ...second }] : resource,
    ),
  }));
  return { ...scenario, groups };
}

/** Returns a cluster whose database disk was left in Available Storage, with no dependency on it. */
export function withForgottenDisk(options: ClusterOptions = {}): Script {
  const scenario = clusterScenario({
    ...options,
    generic: [{ id: 'AvailableStorage', owner: 'NODE1', resources: {} }],
    resource: {
      'mailbox-database': { dependsOn: ['information-store', 'disk-L'], disks: ['E', 'L'] },
    },
  });
  const diskResources = scenario.groups
    .flatMap(({ resources }) => resources)
    .filter(({ id }) => id === 'disk-E');
  const groups = scenario.groups.map((group) => {
    const others = group.resources.filter(({ id }) => id !== 'disk-E');
    return { ...group, resources: group.id === 'AvailableStorage' ? diskResources : others };
  });
  return scriptFor({ ...scenario, groups });
}

/**
 * Returns a mailbox server with a second IP address on a separate network. Its network name depends
 * on either address (Windows Server 2008).
 */
export function withTwoAddresses(): Script {
  const scenario = clusterScenario({ profile: 'windows-server-2008' });
  const networks = scenario.networks.map((network) =>
    network.id === 'public'
      ? [network, { ...network, id: 'public-b', name: 'Public B' }]
      : [network],
  );
  const groups = scenario.groups.map((group) => {
    const first = group.resources.find(({ id }) => id === 'ip-address');
    if (!first) return group;
    const second = { ...first, id: 'ip-address-b', network: 'public-b', address: '10.1.0.50' };
    const dependsOn = ['ip-address', 'ip-address-b'];
    const resources = group.resources.map((resource) =>
      resource.id === 'network-name' ? { ...resource, dependsOn, dependsOnAny: true } : resource,
    );
    return { ...group, resources: [second, ...resources] };
  });
  return scriptFor({ ...scenario, networks: networks.flat(), groups });
}
