import type { DiskDefinition, GroupDefinition, Parameters, ResourceDefinition } from '#model';

type ResourceOptions = Partial<
  Pick<
    ResourceDefinition,
    'disk' | 'network' | 'address' | 'onlineDuration' | 'offlineDuration' | 'dependsOnAny'
  >
>;

/** A shorthand for a group of generic resources. */
export interface GenericGroup {
  readonly id: string;
  readonly owner: string;
  /** The IDs of each resource's dependencies in the same group, by resource ID. */
  readonly resources: Readonly<Record<string, readonly string[]>>;
}

export const QUORUM_DISK: DiskDefinition = { id: 'Q', letter: 'Q:', holds: 'quorum' };

/** Creates a resource. Its owners and restart action are set when the cluster is built. */
function resource(
  id: string,
  type: ResourceDefinition['type'],
  dependsOn: readonly string[] = [],
  extra: ResourceOptions = {},
): ResourceDefinition {
  return {
    id,
    name: id,
    type,
    dependsOn,
    dependsOnAny: false,
    possibleOwners: [],
    restartAction: 'fail-over',
    properties: {},
    ...extra,
  };
}

function group(
  id: string,
  name: string,
  owner: string,
  resources: readonly ResourceDefinition[],
): GroupDefinition {
  return {
    id,
    name,
    owner,
    preferredOwners: [],
    failback: 'prevent',
    antiAffinity: null,
    properties: {},
    resources,
  };
}

/** Returns the default restart action for a resource type. */
export function defaultRestartAction(
  type: ResourceDefinition['type'],
  { exchangeServicesAffectGroup, databaseAffectsGroup }: Parameters,
): ResourceDefinition['restartAction'] {
  const isExchangeService = type === 'system-attendant' || type === 'information-store';
  if (isExchangeService) return exchangeServicesAffectGroup ? 'fail-over' : 'restart';
  if (type === 'mailbox-database') return databaseAffectsGroup ? 'fail-over' : 'restart';
  return 'fail-over';
}

/** Creates the Cluster Group with the quorum disk, or else with an IP address and network name. */
export function clusterGroup(owner: string, withDisk: boolean): GroupDefinition {
  const resources = withDisk
    ? [resource('disk-Q', 'physical-disk', [], { disk: 'Q' })]
    : [
        resource('cluster-address', 'ip-address', [], { network: 'public', address: '10.0.0.40' }),
        resource('cluster-name', 'network-name', ['cluster-address']),
      ];
  return group('ClusterGroup', 'Cluster Group', owner, resources);
}

const idSuffixOf = (serverNumber: number): string => (serverNumber === 1 ? '' : `-${serverNumber}`);

/** Creates the disks of the k-th mailbox server: `E` and `L`, then `E-2` and `L-2`, and so on. */
export function mailboxServerDisks(
  serverNumber: number,
  secondDatabase: boolean,
): DiskDefinition[] {
  const suffix = idSuffixOf(serverNumber);
  return [
    { id: `L${suffix}`, letter: `${'LMNO'[serverNumber - 1] ?? 'P'}:`, holds: 'logs' },
    { id: `E${suffix}`, letter: `${'EGHI'[serverNumber - 1] ?? 'J'}:`, holds: 'database' },
    ...(serverNumber === 1 && secondDatabase
      ? [{ id: 'F', letter: 'F:', holds: 'database' as const }]
      : []),
  ];
}

/** Creates the k-th mailbox server: `EXMBX` with `disk-E`, then `EXMBX-2` with `disk-E-2`. */
export function mailboxServer(
  serverNumber: number,
  owner: string,
  secondDatabase: boolean,
): GroupDefinition {
  const suffix = idSuffixOf(serverNumber);
  const disk = (letter: string) =>
    resource(`disk-${letter}${suffix}`, 'physical-disk', [], { disk: `${letter}${suffix}` });
  const withSuffix = (...ids: readonly string[]): string[] => ids.map((id) => `${id}${suffix}`);
  const address = `10.0.0.${49 + serverNumber}`;
  const resources = [
    disk('E'),
    disk('L'),
    resource(`ip-address${suffix}`, 'ip-address', [], { network: 'public', address }),
    resource(`network-name${suffix}`, 'network-name', withSuffix('ip-address')),
    resource(`system-attendant${suffix}`, 'system-attendant', withSuffix('network-name')),
    resource(`information-store${suffix}`, 'information-store', withSuffix('network-name')),
    resource(
      `mailbox-database${suffix}`,
      'mailbox-database',
      withSuffix('information-store', 'disk-E', 'disk-L'),
    ),
    ...(serverNumber === 1 && secondDatabase
      ? [
          disk('F'),
          resource('database-2', 'mailbox-database', ['information-store', 'disk-F', 'disk-L']),
        ]
      : []),
  ];
  const id = `EXMBX${suffix}`;
  return { ...group(id, id, owner, resources), antiAffinity: 'exchange' };
}

export function genericGroup({ id, owner, resources }: GenericGroup): GroupDefinition {
  const members = Object.entries(resources).map(([resourceId, providers]) =>
    resource(resourceId, 'generic', providers),
  );
  return group(id, id, owner, members);
}
