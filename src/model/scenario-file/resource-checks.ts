import { formatDuration } from '../wording/duration.ts';
import type { ResourceType } from '../scenario/types.ts';
import { isValidRetryPeriod } from '../cluster/properties/retry-period.ts';
import { RETRY_DISABLED } from '../cluster/properties/definitions.ts';
import { startFaultReasonsFor } from '../startup-faults/definitions.ts';
import { checkReference, checkReferences } from './reference-checks.ts';
import { resolveFileParameters } from './parameters.ts';
import {
  idsIfAllValid,
  idsOf,
  definedItemsWithIndex,
  invalidKeyProblem,
  invalidValueProblem,
} from './types.ts';
import type {
  ScenarioConsistencyCheck,
  PartialScenarioFile,
  KeyPath,
  ScenarioProblem,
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

type ResourceCheck = (placed: LocatedResource) => ScenarioProblem[];

/** The keys that apply to only one resource type, and whether that type requires them. */
const TYPE_SPECIFIC_KEYS = {
  disk: ['physical-disk', 'needed'],
  disks: ['mailbox-database', 'optional'],
  network: ['ip-address', 'needed'],
  address: ['ip-address', 'needed'],
  online: ['generic', 'optional'],
  offline: ['generic', 'optional'],
} as const satisfies Record<string, readonly [ResourceType, 'needed' | 'optional']>;

const keys: ResourceCheck = ({ resource, path }) => {
  const { type } = resource;
  if (type === undefined) return [];
  return Object.entries(TYPE_SPECIFIC_KEYS).flatMap(([key, [owner, need]]) => {
    const isThere = key in resource;
    if (isThere && owner !== type) {
      const message = `"${key}" does not apply to a resource of type ${type}; remove this key`;
      return invalidKeyProblem([...path, key], message);
    }
    return !isThere && owner === type && need === 'needed'
      ? invalidValueProblem(path, `a resource of type ${type} is missing the required key "${key}"`)
      : [];
  });
};

const references: ResourceCheck = ({ file, resource, path }) => {
  const { disk, disks, network } = resource;
  const known = idsIfAllValid(file.storage?.disks);
  const role = definedItemsWithIndex(file.networks).find(([, { id }]) => id === network)?.[1].role;
  const isClosedToClients = network !== undefined && (role === 'internal' || role === 'none');
  const message = `clients cannot reach network ${network} because its role is "${role}"; choose a network with the role "client" or "mixed"`;
  return [
    ...checkReference([...path, 'disk'], disk, 'disk', known),
    ...checkReferences([...path, 'disks'], disks, 'disk', known),
    ...checkReference([...path, 'network'], network, 'network', idsIfAllValid(file.networks)),
    ...(isClosedToClients ? invalidValueProblem([...path, 'network'], message) : []),
  ];
};

const dependencies: ResourceCheck = ({ file, group, resource, path }) => {
  const inGroup = idsIfAllValid(group.resources);
  const elsewhere = definedItemsWithIndex(file.groups).flatMap(([, { resources }]) =>
    idsOf(resources),
  );
  return (['depends-on', 'depends-on-any'] as const).flatMap((key) => {
    const at = [...path, key];
    const providers = definedItemsWithIndex(resource[key]);
    const foreign = providers.filter(
      ([, id]) => inGroup !== null && !inGroup.includes(id) && elsewhere.includes(id),
    );
    const own = resource[key]?.map((id) =>
      foreign.some(([, other]) => other === id) ? undefined : id,
    );
    return [
      ...foreign.flatMap(([index, id]) =>
        invalidValueProblem(
          [...at, index],
          `resource ${id} is in another group; a resource can depend only on resources in its own group`,
        ),
      ),
      ...checkReferences(at, own, 'resource', inGroup),
    ];
  });
};

/** Checks `depends-on-any`, which was introduced in Windows Server 2008 (bb629581). */
const anyDependency: ResourceCheck = ({ file, resource, path }) => {
  if (!('depends-on-any' in resource)) return [];
  const wrong = (message: string) => invalidKeyProblem([...path, 'depends-on-any'], message);
  return [
    ...('depends-on' in resource
      ? wrong('"depends-on" and "depends-on-any" cannot be used together; remove one of them')
      : []),
    ...(file.profile === 'windows-server-2003'
      ? wrong('"depends-on-any" requires Windows Server 2008 or later; use "depends-on"')
      : []),
  ];
};

const possibleOwners: ResourceCheck = ({ file, group, resource, path }) => {
  const at = [...path, 'possible-owners'];
  const list = resource['possible-owners'];
  const isMissing =
    group.owner !== undefined &&
    list !== undefined &&
    definedItemsWithIndex(list).length === list.length &&
    !list.includes(group.owner);
  const message = `${group.owner} is the initial owner of the group; add this node to "possible-owners"`;
  return [
    ...checkReferences(at, list, 'node', idsIfAllValid(file.nodes)),
    ...(isMissing ? invalidValueProblem(at, message) : []),
  ];
};

const restarts: ResourceCheck = ({ resource, path }) => {
  if (resource.restart !== false || resource['affects-group'] !== true) return [];
  const message =
    'a resource with "restart: false" stays failed and never causes a failover; remove "restart" or "affects-group"';
  return invalidValueProblem([...path, 'affects-group'], message);
};

/** Checks that the retry period is at least the restart period, if the resource sets either. */
const retries: ResourceCheck = ({ file, resource, path }) => {
  const { values } = resolveFileParameters(file);
  const retry = resource['retry-period'] ?? values.retryPeriodOnFailure;
  const restart = resource['restart-period'] ?? values.restartPeriod;
  if (isValidRetryPeriod(retry, restart)) return [];
  const [restartText, retryText] = [formatDuration(restart), formatDuration(retry)] as const;
  if (resource['retry-period'] !== undefined) {
    const message = `the retry period (${retryText}) is shorter than the restart period; use ${restartText} or more, or ${RETRY_DISABLED}ms to turn off retries`;
    return invalidValueProblem([...path, 'retry-period'], message);
  }
  if (resource['restart-period'] === undefined) return [];
  const message = `the restart period (${restartText}) is longer than the retry period (${retryText}); use ${retryText} or less, or set "retry-period" to ${restartText} or more`;
  return invalidValueProblem([...path, 'restart-period'], message);
};

/** Checks that a mount point depends on its root disk (timmcmic's TechNet blog, 2009-09-21). */
const mountPoints: ResourceCheck = ({ file, group, resource, path }) => {
  const disks = definedItemsWithIndex(file.storage?.disks).map(([, disk]) => disk);
  const mounted = disks.find(({ id }) => id !== undefined && id === resource.disk);
  const root = mounted?.letter?.includes('\\') ? mounted.root : undefined;
  if (root === undefined || !disks.some(({ id }) => id === root)) return [];
  const host = definedItemsWithIndex(group.resources).find(([, { disk }]) => disk === root)?.[1].id;
  if (host === undefined) {
    const message = `disk ${resource.disk} is mounted in a folder on disk ${root}; add a physical-disk resource with "disk: ${root}" to this group`;
    return invalidValueProblem([...path, 'disk'], message);
  }
  if (resource['depends-on']?.includes(host)) return [];
  const message = `disk ${resource.disk} is mounted in a folder on disk ${root}, which must be online first; add ${host} to "depends-on"`;
  return invalidValueProblem('depends-on' in resource ? [...path, 'depends-on'] : path, message);
};

const startReason: ResourceCheck = ({ file, resource, path }) => {
  const { refuses, type } = resource;
  if (refuses?.reason === undefined || type === undefined || file.profile === undefined) return [];
  const reasons: readonly string[] = startFaultReasonsFor(type, file.profile);
  const remedy = reasons.length > 0 ? `use one of: ${reasons.join(', ')}` : 'remove "refuses"';
  const message = `this reason does not apply to a resource of type ${type} on ${file.profile}; ${remedy}`;
  const at = [...path, 'refuses'];
  return [
    ...checkReferences([...at, 'on'], refuses.on, 'node', idsIfAllValid(file.nodes)),
    ...(reasons.includes(refuses.reason) ? [] : invalidValueProblem([...at, 'reason'], message)),
  ];
};

const RESOURCE_CHECKS: readonly ResourceCheck[] = [
  keys,
  references,
  dependencies,
  anyDependency,
  possibleOwners,
  restarts,
  retries,
  mountPoints,
  startReason,
];

/** Checks each resource against its type, its group and the hardware. */
export const resourceChecks: ScenarioConsistencyCheck = (file) =>
  definedItemsWithIndex(file.groups).flatMap(([index, group]) =>
    definedItemsWithIndex(group.resources).flatMap(([position, resource]) => {
      const path = ['groups', index, 'resources', position];
      return RESOURCE_CHECKS.flatMap((check) => check({ file, group, resource, path }));
    }),
  );
