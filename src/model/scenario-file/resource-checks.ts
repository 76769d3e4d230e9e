import { formatDuration } from '../core/wording/duration.ts';
import { resourcesNeededOn } from '../core/scenario/subnet-addresses.ts';
import type { ResourceType } from '../core/scenario/types.ts';
import { isValidRetryPeriod } from '../cluster/properties/retry-period.ts';
import { RETRY_DISABLED } from '../cluster/properties/definitions.ts';
import { startFaultReasonsFor } from '../hardware/startup-faults/definitions.ts';
import { impliedAddressOwners } from './address-owners.ts';
import { checkReference, checkReferences } from './reference-checks.ts';
import { resolveFileParameters } from './parameters.ts';
import { suggestOneOf } from './suggestions.ts';
import {
  idsIfAllValid,
  idsOf,
  definedItemsWithIndex,
  invalidKeyProblem,
  invalidValueProblem,
  type ScenarioConsistencyCheck,
  type PartialScenarioFile,
  type KeyPath,
  type ScenarioProblem,
} from './types.ts';

/** A group in a file, with any invalid values cleared. */
export type PartialGroup = NonNullable<NonNullable<PartialScenarioFile['groups']>[number]>;
type Resource = NonNullable<NonNullable<PartialGroup['resources']>[number]>;

interface LocatedResource {
  readonly file: PartialScenarioFile;
  readonly group: PartialGroup;
  readonly resource: Resource;
  readonly path: KeyPath;
}

type ResourceCheck = (located: LocatedResource) => ScenarioProblem[];

/** The keys that apply to only one resource type, and whether that type requires them. */
const TYPE_SPECIFIC_KEYS = {
  disk: ['physical-disk', 'needed'],
  disks: ['mailbox-database', 'optional'],
  network: ['ip-address', 'needed'],
  address: ['ip-address', 'needed'],
  online: ['generic', 'optional'],
  offline: ['generic', 'optional'],
} as const satisfies Record<string, readonly [ResourceType, 'needed' | 'optional']>;

const checkTypeSpecificKeys: ResourceCheck = ({ resource, path }) => {
  const { type } = resource;
  if (type === undefined) return [];
  return Object.entries(TYPE_SPECIFIC_KEYS).flatMap(([key, [keyType, requirement]]) => {
    const hasKey = key in resource;
    if (hasKey && keyType !== type) {
      const message = `"${key}" does not apply to a resource of type "${type}"; remove this key`;
      return invalidKeyProblem([...path, key], message);
    }
    return !hasKey && keyType === type && requirement === 'needed'
      ? invalidValueProblem(
          path,
          `a resource of type "${type}" is missing the required key "${key}"`,
        )
      : [];
  });
};

const checkHardwareReferences: ResourceCheck = ({ file, resource, path }) => {
  const { disk, disks, network } = resource;
  const diskIds = idsIfAllValid(file.storage?.disks);
  const role = definedItemsWithIndex(file.networks).find(([, { id }]) => id === network)?.[1].role;
  const isClosedToClients = network !== undefined && (role === 'internal' || role === 'none');
  const message = `clients cannot reach the network "${network}" because its role is "${role}"; choose a network with the role "client" or "mixed"`;
  return [
    ...checkReference([...path, 'disk'], disk, 'disk', diskIds),
    ...checkReferences([...path, 'disks'], disks, 'disk', diskIds),
    ...checkReference([...path, 'network'], network, 'network', idsIfAllValid(file.networks)),
    ...(isClosedToClients ? invalidValueProblem([...path, 'network'], message) : []),
  ];
};

const checkDependencies: ResourceCheck = ({ file, group, resource, path }) => {
  const inGroup = idsIfAllValid(group.resources);
  const allResourceIds = definedItemsWithIndex(file.groups).flatMap(([, { resources }]) =>
    idsOf(resources),
  );
  return (['depends-on', 'depends-on-any'] as const).flatMap((key) => {
    const keyPath = [...path, key];
    const providers = definedItemsWithIndex(resource[key]);
    const inOtherGroups = providers.filter(
      ([, id]) => inGroup !== null && !inGroup.includes(id) && allResourceIds.includes(id),
    );
    const remainingIds = resource[key]?.map((id) =>
      inOtherGroups.some(([, other]) => other === id) ? undefined : id,
    );
    return [
      ...inOtherGroups.flatMap(([index, id]) =>
        invalidValueProblem(
          [...keyPath, index],
          `resource ${id} is in another group; a resource can depend only on resources in its own group`,
        ),
      ),
      ...checkReferences(keyPath, remainingIds, 'resource', inGroup),
    ];
  });
};

/** Checks `depends-on-any`, which was introduced in Windows Server 2008 (bb629581). */
const checkDependsOnAny: ResourceCheck = ({ file, resource, path }) => {
  if (!('depends-on-any' in resource)) return [];
  const problemWith = (message: string) => invalidKeyProblem([...path, 'depends-on-any'], message);
  return [
    ...('depends-on' in resource
      ? problemWith('"depends-on" and "depends-on-any" cannot be used together; remove one of them')
      : []),
    ...(file.profile === 'windows-server-2003'
      ? problemWith('"depends-on-any" requires Windows Server 2008 or later; use "depends-on"')
      : []),
  ];
};

const checkPossibleOwners: ResourceCheck = ({ file, group, resource, path }) => {
  const keyPath = [...path, 'possible-owners'];
  const implied = impliedAddressOwners(file, group);
  if (implied.get(resource.id) === null)
    return invalidValueProblem(
      path,
      `the nodes are in several subnets, and only the nodes in its own subnet can host the address ${resource.id}; list those nodes in "possible-owners"`,
    );
  const resources = definedItemsWithIndex(group.resources).map(([, each]) => ({
    id: each.id ?? '',
    type: each.type ?? 'generic',
    dependsOn: definedItemsWithIndex(each['depends-on-any'] ?? each['depends-on']).map(
      ([, id]) => id,
    ),
    dependsOnAny: 'depends-on-any' in each,
    owners: each['possible-owners'] ?? implied.get(each.id),
  }));
  // A list with an invalid entry has its own error.
  const listsOwner = ({ owners }: (typeof resources)[number]): boolean =>
    !owners || owners.some((id) => id === undefined || id === group.owner);
  const omitsInitialOwner =
    group.owner !== undefined &&
    resourcesNeededOn(resources, listsOwner).some(
      (needed) => needed.id === resource.id && !listsOwner(needed),
    );
  const isListed = 'possible-owners' in resource;
  const message = isListed
    ? `${group.owner} is the initial owner of the group; add this node to "possible-owners"`
    : `${group.owner} is the initial owner of the group, but no address is in its subnet; add one, or list the nodes of this address in "possible-owners"`;
  return [
    ...checkReferences(keyPath, resource['possible-owners'], 'node', idsIfAllValid(file.nodes)),
    ...(omitsInitialOwner ? invalidValueProblem(isListed ? keyPath : path, message) : []),
  ];
};

const checkRestartPolicy: ResourceCheck = ({ resource, path }) => {
  if (resource.restart !== false || resource['affects-group'] !== true) return [];
  const message =
    '"affects-group" has no effect with "restart: false", because the resource stays failed and never causes a failover; remove one of the two keys';
  return invalidValueProblem([...path, 'affects-group'], message);
};

/** Checks that the retry period is at least the restart period, if the resource sets either. */
const checkRetryPeriod: ResourceCheck = ({ file, resource, path }) => {
  const { values } = resolveFileParameters(file);
  const retry = resource['retry-period'] ?? values.retryPeriodOnFailure;
  const restart = resource['restart-period'] ?? values.restartPeriod;
  if (isValidRetryPeriod(retry, restart)) return [];
  const restartText = formatDuration(restart);
  const retryText = formatDuration(retry);
  if (resource['retry-period'] !== undefined) {
    const message = `the retry period (${retryText}) is shorter than the restart period (${restartText}); increase the retry period, or set it to ${RETRY_DISABLED}ms to turn off retries`;
    return invalidValueProblem([...path, 'retry-period'], message);
  }
  if (resource['restart-period'] === undefined) return [];
  const message = `the restart period (${restartText}) is longer than the retry period (${retryText}); decrease "restart-period" or increase "retry-period"`;
  return invalidValueProblem([...path, 'restart-period'], message);
};

/** Checks that a mount point depends on its root disk (timmcmic's TechNet blog, 2009-09-21). */
const checkMountPoint: ResourceCheck = ({ file, group, resource, path }) => {
  const disks = definedItemsWithIndex(file.storage?.disks).map(([, disk]) => disk);
  const mounted = disks.find(({ id }) => id !== undefined && id === resource.disk);
  const root = mounted?.letter?.includes('\\') ? mounted.root : undefined;
  if (root === undefined || !disks.some(({ id }) => id === root)) return [];
  const rootResource = definedItemsWithIndex(group.resources).find(
    ([, { disk }]) => disk === root,
  )?.[1].id;
  if (rootResource === undefined) {
    const message = `disk ${resource.disk} is mounted in a folder on disk ${root}; add a physical-disk resource with "disk: ${root}" to this group`;
    return invalidValueProblem([...path, 'disk'], message);
  }
  if (resource['depends-on']?.includes(rootResource)) return [];
  const message = `disk ${resource.disk} is mounted in a folder on disk ${root}, which must be online first; add ${rootResource} to "depends-on"`;
  return invalidValueProblem('depends-on' in resource ? [...path, 'depends-on'] : path, message);
};

const checkStartFault: ResourceCheck = ({ file, resource, path }) => {
  const { refuses, type } = resource;
  if (refuses?.reason === undefined || type === undefined || file.profile === undefined) return [];
  const reasons: readonly string[] = startFaultReasonsFor(type, file.profile);
  const remedy = reasons.length > 0 ? suggestOneOf(reasons) : 'remove the key';
  const message = `the ${file.profile} profile does not support "refuses: ${refuses.reason}" for ${type} resources; ${remedy}`;
  const keyPath = [...path, 'refuses'];
  return [
    ...checkReferences([...keyPath, 'on'], refuses.on, 'node', idsIfAllValid(file.nodes)),
    ...(reasons.includes(refuses.reason)
      ? []
      : invalidValueProblem([...keyPath, 'reason'], message)),
  ];
};

const RESOURCE_CHECKS: readonly ResourceCheck[] = [
  checkTypeSpecificKeys,
  checkHardwareReferences,
  checkDependencies,
  checkDependsOnAny,
  checkPossibleOwners,
  checkRestartPolicy,
  checkRetryPeriod,
  checkMountPoint,
  checkStartFault,
];

/** Checks each resource against its type, its group and the hardware. */
export const resourceChecks: ScenarioConsistencyCheck = (file) =>
  definedItemsWithIndex(file.groups).flatMap(([index, group]) =>
    definedItemsWithIndex(group.resources).flatMap(([position, resource]) => {
      const path = ['groups', index, 'resources', position];
      return RESOURCE_CHECKS.flatMap((check) => check({ file, group, resource, path }));
    }),
  );
