import { checkReference, checkReferences } from './reference-checks.ts';
import { resolveFileParameters } from './parameters.ts';
import type { PartialGroup } from './resource-checks.ts';
import {
  idsIfAllValid,
  idsOf,
  definedItemsWithIndex,
  invalidValueProblem,
  type ScenarioConsistencyCheck,
  type PartialScenarioFile,
} from './types.ts';

const checkOwners: ScenarioConsistencyCheck = (file) => {
  const nodes = idsIfAllValid(file.nodes);
  return definedItemsWithIndex(file.groups).flatMap(([index, group]) => {
    const path = ['groups', index];
    const preferredOwnersPath = [...path, 'preferred-owners'];
    const isFailbackPrevented = group.failback === undefined || group.failback === 'prevent';
    const message =
      'failback requires a preferred owner; add "preferred-owners", or set "failback" to "prevent"';
    return [
      ...checkReference([...path, 'owner'], group.owner, 'node', nodes),
      ...checkReferences(preferredOwnersPath, group['preferred-owners'], 'node', nodes),
      ...(isFailbackPrevented || 'preferred-owners' in group
        ? []
        : invalidValueProblem([...path, 'failback'], message)),
    ];
  });
};

/** Checks for at most one mailbox server per node, and a passive node (Exchange 2007 help). */
const checkMailboxServers: ScenarioConsistencyCheck = (file) => {
  const servers = definedItemsWithIndex(file.groups).filter(([, { resources }]) =>
    definedItemsWithIndex(resources).some(([, { type }]) => type === 'mailbox-database'),
  );
  const nodeCount = file.nodes?.length ?? 0;
  const message = `the cluster has ${servers.length} clustered mailbox servers on ${nodeCount} nodes, so no node is passive; add a node or remove a clustered mailbox server`;
  return [
    ...(nodeCount > 1 && servers.length >= nodeCount
      ? invalidValueProblem(['groups'], message)
      : []),
    ...servers.flatMap(([index, { owner }], position) => {
      const conflictingServer = servers
        .slice(0, position)
        .find(([, group]) => group.owner === owner)?.[1].id;
      if (owner === undefined || conflictingServer === undefined) return [];
      const conflictMessage = `${owner} already hosts clustered mailbox server ${conflictingServer}, and a node can host only one mailbox server; choose another owner`;
      return invalidValueProblem(['groups', index, 'owner'], conflictMessage);
    }),
  ];
};

/** Maps each resource to its dependencies, including the optional one on the System Attendant. */
function dependenciesByResource(
  file: PartialScenarioFile,
  group: PartialGroup,
): ReadonlyMap<string, readonly string[]> {
  const resources = definedItemsWithIndex(group.resources).map(([, resource]) => resource);
  const { informationStoreNeedsSystemAttendant: storeNeedsAttendant } =
    resolveFileParameters(file).values;
  const systemAttendants = resources.filter(
    ({ type }) => storeNeedsAttendant === 1 && type === 'system-attendant',
  );
  return new Map(
    resources.map((resource) => [
      resource.id ?? '',
      [
        ...[
          ...definedItemsWithIndex(resource['depends-on']),
          ...definedItemsWithIndex(resource['depends-on-any']),
        ].map(([, id]) => id),
        ...(resource.type === 'information-store' ? idsOf(systemAttendants) : []),
      ],
    ]),
  );
}

/** Returns the IDs in the first dependency cycle that starts at a resource, if there is one. */
function findCycleFrom(
  providers: ReadonlyMap<string, readonly string[]>,
  start: string,
): readonly string[] | undefined {
  const order = [...providers.keys()];
  const seen = new Set<string>();
  const search = (id: string, trail: readonly string[]): readonly string[] | undefined => {
    for (const next of providers.get(id) ?? []) {
      if (next === start) return trail;
      // A cycle through an earlier resource has already been reported for that resource.
      if (seen.has(next) || order.indexOf(next) < order.indexOf(start)) continue;
      seen.add(next);
      const found = search(next, [...trail, next]);
      if (found) return found;
    }
    return undefined;
  };
  return search(start, [start]);
}

const checkDependencyCycles: ScenarioConsistencyCheck = (file) =>
  definedItemsWithIndex(file.groups).flatMap(([index, group]) => {
    const providers = dependenciesByResource(file, group);
    return definedItemsWithIndex(group.resources).flatMap(([position, resource]) => {
      const cycle = resource.id === undefined ? undefined : findCycleFrom(providers, resource.id);
      if (!cycle) return [];
      const path = ['groups', index, 'resources', position];
      const cyclePath = [...cycle, cycle[0]].join(' → ');
      const key = ['depends-on', 'depends-on-any'].filter((name) => name in resource).slice(0, 1);
      const message = `circular dependency: ${cyclePath}; remove one of these dependencies`;
      return invalidValueProblem([...path, ...key], message);
    });
  });

const checkSubject: ScenarioConsistencyCheck = (file) =>
  checkReference(['subject'], file.subject, 'group', idsIfAllValid(file.groups));

/** Checks group owners, mailbox server placement, dependency cycles and the `subject` key. */
export const groupChecks: readonly ScenarioConsistencyCheck[] = [
  checkOwners,
  checkMailboxServers,
  checkDependencyCycles,
  checkSubject,
];
