import { withDefaults, type DeepPartial } from '../core/scenario/defaults.ts';
import { listClusterComponents, type ClusterComponent } from '../core/scenario/components.ts';
import type { Scenario } from '../core/scenario/types.ts';
import { describeComponentKinds } from '../core/wording/component-kinds.ts';
import {
  definedItemsWithIndex,
  invalidValueProblem,
  type ScenarioConsistencyCheck,
  type PartialScenarioFile,
  type KeyPath,
} from './types.ts';

type Identified = { readonly id?: string | undefined };

/** Returns the valid items of a list of components. An invalid ID becomes an empty string. */
const partsIn = <Item extends Identified>(list: readonly (Item | undefined)[] | undefined) =>
  definedItemsWithIndex(list).map(([, item]) => ({ ...item, id: item.id ?? '' }));

/**
 * Returns every component that a file declares, including cables and storage paths. If the number
 * of those is invalid, two are assumed, to avoid false reports of a missing component.
 */
export function declaredComponents(file: PartialScenarioFile): readonly ClusterComponent[] {
  const { storage, witness } = file;
  const controllers = definedItemsWithIndex(storage?.controllers).map(([, id]) => id);
  const array = { id: storage?.id ?? '', node: storage?.node, controllers };
  // Components are built from IDs and a few counts, so the rest of the scenario is not needed.
  const scenario = {
    nodes: partsIn(file.nodes).map((node) =>
      'paths' in node ? { ...node, paths: node.paths ?? 2 } : node,
    ),
    feeds: partsIn(file.feeds),
    switches: partsIn(file.switches),
    networks: partsIn(file.networks).map((network) =>
      'teamed' in network ? { ...network, teamed: network.teamed ?? true } : network,
    ),
    arrays: [...('storage' in file ? [array] : []), ...partsIn(file.arrays)],
    disks: partsIn(storage?.disks),
    witness: witness ? { id: witness.id ?? '' } : null,
    sites: partsIn(file.sites),
    groups: partsIn(file.groups).map(({ id, resources }) => ({
      id,
      resources: partsIn(resources),
    })),
    copies: partsIn(file.copies),
    replicas: definedItemsWithIndex(file.replicas).flatMap(([, { node }]) =>
      node === undefined ? [] : { node },
    ),
    databases: partsIn(file.databases).map(({ id, copies }) => ({
      id,
      copies: definedItemsWithIndex(copies).flatMap(([, { node }]) =>
        node === undefined ? [] : { node },
      ),
    })),
  };
  return listClusterComponents(withDefaults(scenario as DeepPartial<Scenario>)).filter(
    ({ id }) => id !== '',
  );
}

/** The reserved owner name that means "no node". */
const NO_OWNER_ID = 'none';

type IdLocation = readonly [id: string | undefined, what: string, path: KeyPath];

function idLocationsOf(file: PartialScenarioFile): IdLocation[] {
  const locationsIn = (
    list: readonly (Identified | undefined)[] | undefined,
    what: string,
    path: KeyPath,
  ) =>
    definedItemsWithIndex(list).map(([index, { id }]): IdLocation => [
      id,
      what,
      [...path, index, 'id'],
    ]);
  const { storage } = file;
  return [
    ...locationsIn(file.feeds, 'a power feed', ['feeds']),
    ...locationsIn(file.switches, 'a switch', ['switches']),
    ...locationsIn(file.nodes, 'a node', ['nodes']),
    ...locationsIn(file.networks, 'a network', ['networks']),
    [storage?.id, 'the disk array', ['storage', 'id']],
    ...definedItemsWithIndex(storage?.controllers).map(([index, id]): IdLocation => [
      id,
      'a storage controller',
      ['storage', 'controllers', index],
    ]),
    ...locationsIn(file.arrays, 'a disk array', ['arrays']),
    ...locationsIn(storage?.disks, 'a disk', ['storage', 'disks']),
    [file.witness?.id, 'the witness', ['witness', 'id']],
    ...locationsIn(file.sites, 'a site', ['sites']),
    ...definedItemsWithIndex(file.groups).flatMap(([index, { id, resources }]): IdLocation[] => [
      [id, 'a group', ['groups', index, 'id']],
      ...locationsIn(resources, 'a resource', ['groups', index, 'resources']),
    ]),
    ...locationsIn(file.copies, 'a storage group', ['copies']),
    ...locationsIn(file.databases, 'a database', ['databases']),
  ];
}

/** Returns the hardware that exists without being declared, such as cables, by lower-case ID. */
function implicitPartsIn(file: PartialScenarioFile): Map<string, string> {
  const taken = new Map<string, string>();
  for (const { id, kind } of declaredComponents(file)) {
    if (
      kind === 'cable' ||
      kind === 'path' ||
      kind === 'service' ||
      kind === 'sql-server' ||
      kind === 'database-copy'
    )
      taken.set(id.toLowerCase(), describeComponentKinds([kind]));
    if (kind === 'link') taken.set(id, 'the link between the sites');
  }
  return taken;
}

/** Checks that IDs are unique, ignoring case, across all declared and implicit components. */
export const checkUniqueIds: ScenarioConsistencyCheck = (file) => {
  const taken = implicitPartsIn(file);
  return idLocationsOf(file).flatMap(([id, what, path]) => {
    if (id === undefined) return [];
    if (id.toLowerCase() === NO_OWNER_ID) {
      return invalidValueProblem(
        path,
        `the ID "${id}" is reserved and means "no node"; choose another ID`,
      );
    }
    const other = taken.get(id.toLowerCase());
    if (other === undefined) {
      taken.set(id.toLowerCase(), what);
      return [];
    }
    return invalidValueProblem(
      path,
      `the ID "${id}" is already used by ${other}; choose another ID (IDs must be unique in the scenario and are not case-sensitive)`,
    );
  });
};
