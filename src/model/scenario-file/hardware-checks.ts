import { checkReference, checkReferences } from './reference-checks.ts';
import {
  idsIfAllValid,
  idsOf,
  idsOfOptionalList,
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

/** Checks that there are two sites and that each node is in one. The witness can be elsewhere. */
export const checkSites: ScenarioConsistencyCheck = (file) => {
  const list = definedItemsWithIndex(file.sites);
  if (!('sites' in file) || list.length === 0) return [];
  if (list.length !== 2) {
    const remedy =
      list.length === 1
        ? 'add a second site or remove "sites"'
        : 'to put the witness in a third location, leave it out of both sites';
    return invalidValueProblem(['sites'], `expected 2 sites but found ${list.length}; ${remedy}`);
  }
  const nodes = idsIfAllValid(file.nodes);
  const known = nodes && [...nodes, ...idsOf([file.witness])];
  const placed: string[] = [];
  const problems = list.flatMap(([index, { parts }]): ScenarioProblem[] => {
    const path = ['sites', index, 'parts'];
    const twice = definedItemsWithIndex(parts).filter(([, id]) => placed.includes(id));
    placed.push(...definedItemsWithIndex(parts).map(([, id]) => id));
    return [
      ...checkReferences(path, parts, 'node or witness', known),
      ...twice.flatMap(([item, id]) =>
        invalidValueProblem(
          [...path, item],
          `${id} is already in another site; list it in only one site`,
        ),
      ),
    ];
  });
  const isReadable = list.every(([, { parts }]) => parts?.every((id) => id !== undefined));
  const lost = isReadable ? (nodes ?? []).filter((id) => !placed.includes(id)) : [];
  const message = `no site contains ${lost.join(', ')}; list every node under "parts" in one of the sites`;
  return [...problems, ...(lost.length > 0 ? invalidValueProblem(['sites'], message) : [])];
};

/** The most nodes that Exchange Server 2007 supports, even where Windows allows more (bb676571). */
const MAX_NODES = 8;

/** True if the scenario has no cluster: a single server, or several with `quorum: none`. */
export function isStandalone(file: PartialScenarioFile): boolean {
  return file.nodes?.length === 1 || file.quorum === 'none';
}

const nodes: ScenarioConsistencyCheck = (file) => {
  const count = file.nodes?.length ?? 0;
  if (count <= MAX_NODES) return [];
  const message = `an Exchange Server 2007 cluster can have at most ${MAX_NODES} nodes, but this one has ${count}`;
  return invalidValueProblem(['nodes'], message);
};

const power: ScenarioConsistencyCheck = (file) => {
  const feeds = idsOfOptionalList(file, 'feeds');
  const fed = (
    path: KeyPath,
    part: { readonly feeds?: readonly (string | undefined)[] | undefined },
  ) => checkReferences([...path, 'feeds'], part.feeds, 'feed', feeds);
  return [
    ...definedItemsWithIndex(file.nodes).flatMap(([index, node]) => fed(['nodes', index], node)),
    ...definedItemsWithIndex(file.switches).flatMap(([index, networkSwitch]) =>
      fed(['switches', index], networkSwitch),
    ),
    ...fed(['storage'], file.storage ?? {}),
    ...definedItemsWithIndex(file.arrays).flatMap(([index, array]) =>
      fed(['arrays', index], array),
    ),
  ];
};

const networks: ScenarioConsistencyCheck = (file) => {
  const list = definedItemsWithIndex(file.networks);
  const switches = idsOfOptionalList(file, 'switches');
  const hasNoHeartbeatNetwork = list.every(([, { role }]) => role === 'client' || role === 'none');
  const message =
    'no network carries heartbeats; set the role of one network to "internal" or "mixed"';
  return [
    ...(hasNoHeartbeatNetwork && list.length > 0 && !isStandalone(file)
      ? invalidValueProblem(['networks'], message)
      : []),
    ...list.flatMap(([index, network]) =>
      checkReferences(['networks', index, 'switches'], network.switches, 'switch', switches),
    ),
  ];
};

/** Checks that every controller has a path. Paths connect to controllers by position. */
const controllers: ScenarioConsistencyCheck = (file) => {
  const list = definedItemsWithIndex(file.storage?.controllers);
  if (list.length < 2) return [];
  const paths = definedItemsWithIndex(file.nodes).map(([, node]) =>
    'paths' in node ? (node.paths ?? 2) : 1,
  );
  // Invalid nodes are reported by another check.
  if (paths.length === 0) return [];
  return list.slice(Math.max(...paths)).flatMap(([index, id]) => {
    const remedy =
      index === 1 ? 'set "paths: 2" on a node or remove the controller' : 'remove the controller';
    const message = `no storage path connects to controller ${id} (path 1 uses the first controller and path 2 the second); ${remedy}`;
    return invalidValueProblem(['storage', 'controllers', index], message);
  });
};

/** Checks that drive letters are unique on each server. */
const letters: ScenarioConsistencyCheck = (file) => {
  const list = definedItemsWithIndex(file.storage?.disks);
  const homeOf = ({ array }: { readonly array?: string | undefined }): string | undefined =>
    array === undefined || array === file.storage?.id
      ? file.storage?.node
      : definedItemsWithIndex(file.arrays).find(([, { id }]) => id === array)?.[1].node;
  return list.flatMap(([index, disk]) => {
    const { letter } = disk;
    const other = list.find(
      ([position, one]) =>
        position < index &&
        letter !== undefined &&
        one.letter?.toLowerCase() === letter.toLowerCase() &&
        [homeOf(one), undefined].includes(homeOf(disk)),
    );
    if (!other) return [];
    const message = `disk ${other[1].id} already uses the drive letter ${letter}; choose another letter`;
    return invalidValueProblem(['storage', 'disks', index, 'letter'], message);
  });
};

/** Checks that each disk has a drive letter or is mounted in a folder on a disk that has one. */
const mounts: ScenarioConsistencyCheck = (file) => {
  const list = definedItemsWithIndex(file.storage?.disks);
  return list.flatMap(([index, disk]): ScenarioProblem[] => {
    const { letter, root } = disk;
    const path = ['storage', 'disks', index, 'root'];
    if (letter === undefined) return [];
    if (!letter.includes('\\')) {
      const message = `"root" applies only to mount points, and ${letter} is a drive letter; remove "root"`;
      return 'root' in disk ? invalidKeyProblem(path, message) : [];
    }
    if (!('root' in disk)) {
      const message = `${letter} is a mount point; add "root" with the ID of the disk that contains the folder`;
      return invalidValueProblem(['storage', 'disks', index, 'letter'], message);
    }
    const host = list.find(([, { id }]) => id === root)?.[1];
    if (host?.letter === undefined) {
      return checkReference(path, root, 'disk', idsIfAllValid(file.storage?.disks));
    }
    if (host.letter.includes('\\')) {
      const message = `disk ${root} is itself a mount point; choose a disk that has a drive letter`;
      return invalidValueProblem(path, message);
    }
    if (letter.startsWith(`${host.letter}\\`)) return [];
    return invalidValueProblem(
      path,
      `${letter} is not a folder on disk ${root}, which is drive ${host.letter}; correct "letter" or "root"`,
    );
  });
};

const arrayNodes: ScenarioConsistencyCheck = (file) => {
  const nodes = idsIfAllValid(file.nodes);
  return [
    ...checkReference(['storage', 'node'], file.storage?.node, 'node', nodes),
    ...definedItemsWithIndex(file.arrays).flatMap(([index, { node }]) =>
      checkReference(['arrays', index, 'node'], node, 'node', nodes),
    ),
  ];
};

/** Checks that each disk refers to an existing array. The default is the first array. */
const arrays: ScenarioConsistencyCheck = (file) => {
  const others = idsOfOptionalList(file, 'arrays');
  const known = others && file.storage?.id !== undefined ? [file.storage.id, ...others] : null;
  return definedItemsWithIndex(file.storage?.disks).flatMap(([index, { array }]) =>
    checkReference(['storage', 'disks', index, 'array'], array, 'array', known),
  );
};

export const hardwareChecks: readonly ScenarioConsistencyCheck[] = [
  nodes,
  power,
  networks,
  controllers,
  letters,
  mounts,
  arrays,
  arrayNodes,
];
