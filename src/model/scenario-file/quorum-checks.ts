import {
  isOlderWindowsVersion,
  isWindows2016OrLater,
  WINDOWS_VERSION_NAMES,
} from '../core/scenario/windows-versions.ts';
import type { QuorumModel } from '../core/scenario/types.ts';
import { isStandalone } from './hardware-checks.ts';
import { checkReference } from './reference-checks.ts';
import {
  idsIfAllValid,
  definedItemsWithIndex,
  invalidKeyProblem,
  invalidValueProblem,
  type ScenarioConsistencyCheck,
  type PartialScenarioFile,
  type ScenarioProblem,
} from './types.ts';
import { usesQuorumDisk, usesRemoteWitness, witnessTypeOf } from '../core/witnesses/index.ts';

/** Returns the quorum model: null for a standalone server, undefined if its value is invalid. */
function quorumModelOf(file: PartialScenarioFile): QuorumModel | null | undefined {
  if (isStandalone(file) || file.quorum === 'none') return null;
  return 'quorum' in file ? file.quorum : 'disk';
}

const checkQuorumModel: ScenarioConsistencyCheck = (file) => {
  if ('quorum' in file && file.nodes?.length === 1) {
    const message = 'a standalone server has no quorum; remove this key';
    return invalidKeyProblem(['quorum'], message);
  }
  const type = witnessTypeOf(file.quorum);
  if (!type || file.profile === undefined || !isOlderWindowsVersion(file.profile, type.minVersion))
    return [];
  const message = `the quorum model "${type.quorumModel}" requires ${WINDOWS_VERSION_NAMES[type.minVersion]} or later; choose another quorum model or change "profile"`;
  return invalidValueProblem(['quorum'], message);
};

const checkQuorumDisk: ScenarioConsistencyCheck = (file) => {
  const quorumModel = quorumModelOf(file);
  const disks = definedItemsWithIndex(file.storage?.disks);
  const usesDisk = usesQuorumDisk(quorumModel);
  if (usesDisk && !('storage' in file) && ('replicas' in file || 'databases' in file)) {
    const message = `the scenario has no quorum disk; use "quorum: node-majority" or configure a file share witness`;
    return invalidValueProblem(['quorum'], message);
  }
  if (quorumModel === undefined || disks.length === 0) return [];
  if (disks.some(([, { holds }]) => holds === undefined)) return [];
  const quorumDisks = disks.filter(([, { holds }]) => holds === 'quorum');
  const problemWith = (message: string): ScenarioProblem[] =>
    invalidValueProblem(['storage', 'disks'], message);
  if (usesDisk) {
    if (quorumDisks.length === 1) return [];
    const countProblem =
      quorumDisks.length === 0 ? 'there is no quorum disk' : 'there is more than one quorum disk';
    return problemWith(`${countProblem}; set "holds: quorum" on exactly one disk`);
  }
  if (quorumDisks.length === 0) return [];
  if (quorumModel === null) {
    return problemWith(
      'a standalone server does not use a quorum disk; remove the disk or change its "holds" value',
    );
  }
  const suggestion = `storage: { disks: [{ id: ${quorumDisks[0]?.[1].id}, holds: data }] }`;
  return problemWith(
    `the quorum model "${quorumModel}" does not use a quorum disk; change the disk to a data disk: "${suggestion}"`,
  );
};

const checkWitness: ScenarioConsistencyCheck = (file) => {
  const quorumModel = quorumModelOf(file);
  const { network } = file.witness ?? {};
  const networkProblems = checkReference(
    ['witness', 'network'],
    network,
    'network',
    idsIfAllValid(file.networks),
  );
  if (quorumModel === undefined) return networkProblems;
  const usesWitness = usesRemoteWitness(quorumModel);
  if (usesWitness && !('witness' in file)) {
    const message = `the quorum model "${quorumModel}" requires a ${witnessTypeOf(quorumModel)?.name}; add the key "witness"`;
    return invalidValueProblem(['quorum'], message);
  }
  if (usesWitness || !('witness' in file)) return networkProblems;
  const message = `the quorum model does not use this witness; set "quorum: node-and-file-share-majority" or remove "witness"`;
  return [...invalidKeyProblem(['witness'], message), ...networkProblems];
};

/** Checks that the witness type is allowed in its site and, if there is one, with a DAG. */
const checkWitnessRestrictions: ScenarioConsistencyCheck = (file) => {
  const type = witnessTypeOf(file.quorum);
  if (type?.arbitration !== 'lock') return [];
  const unsupported = `Exchange does not support a ${type.name} for a database availability group; use a file share witness`;
  const problems =
    type.supportsDag || !('databases' in file) ? [] : invalidValueProblem(['quorum'], unsupported);
  const id = file.witness?.id;
  if (type.canBeInSite || id === undefined) return problems;
  const misplaced = definedItemsWithIndex(file.sites).flatMap(([index, { parts }]) => {
    const message = `a ${type.name} is not located in either site; remove "${id}" from this list`;
    return parts?.includes(id)
      ? invalidValueProblem(['sites', index, 'parts', parts.indexOf(id)], message)
      : [];
  });
  return [...problems, ...misplaced];
};

/** Checks `without-vote`, the node that loses its vote first. It requires dynamic quorum. */
const checkWithoutVote: ScenarioConsistencyCheck = (file) => {
  if (!('without-vote' in file) || file.profile === undefined) return [];
  const path = ['without-vote'];
  const usesVotes = quorumModelOf(file) !== null && quorumModelOf(file) !== 'disk';
  if (isWindows2016OrLater(file.profile) && usesVotes)
    return checkReference(path, file['without-vote'], 'node', idsIfAllValid(file.nodes));
  const message = usesVotes
    ? `the profile "${file.profile}" does not support dynamic quorum; remove this key, or use "windows-server-2016" or "windows-server-2019"`
    : 'this scenario does not use quorum votes; remove this key, or choose a majority quorum model';
  return invalidKeyProblem(path, message);
};

/** Checks that node weights are used only with majority quorum, and that some node can vote. */
const checkNodeWeights: ScenarioConsistencyCheck = (file) => {
  const nodes = definedItemsWithIndex(file.nodes);
  const nonVotingNodes = nodes.filter(([, { weight }]) => weight === 0);
  const [index] = nonVotingNodes.at(-1) ?? [];
  const quorum = quorumModelOf(file);
  if (index === undefined || quorum === undefined) return [];
  const path = ['nodes', index, 'weight'];
  if (quorum === null || quorum === 'disk' || file.profile === 'windows-server-2003')
    return invalidKeyProblem(
      path,
      'a node weight requires a majority quorum model on Windows Server 2008 or later; remove this key',
    );
  return nonVotingNodes.length === nodes.length
    ? invalidValueProblem(path, 'no node has a vote; give at least one node a weight of 1')
    : [];
};

/** Checks that no two resources use the same disk, and that the quorum disk has a resource. */
const checkDiskResources: ScenarioConsistencyCheck = (file) => {
  const resources = definedItemsWithIndex(file.groups).flatMap(([, group]) =>
    definedItemsWithIndex(group.resources),
  );
  const usedDisks = resources.flatMap(([, { type, disk: id }]) =>
    id === undefined || type !== 'physical-disk' ? [] : [id],
  );
  const areResourcesValid =
    definedItemsWithIndex(file.groups).every(([, group]) => group.resources !== undefined) &&
    resources.every(([, { type }]) => type !== undefined);
  const lacksQuorumResource =
    file.groups !== undefined &&
    usesQuorumDisk(quorumModelOf(file)) &&
    !resources.some(([, { type }]) => type === 'physical-disk');
  if (!areResourcesValid || (usedDisks.length === 0 && !lacksQuorumResource)) return [];
  return definedItemsWithIndex(file.storage?.disks).flatMap(
    ([index, { id, holds }]): ScenarioProblem[] => {
      if (id === undefined) return [];
      const count = usedDisks.filter((other) => other === id).length;
      const path = ['storage', 'disks', index, 'id'];
      if (count > 1) {
        return invalidValueProblem(
          path,
          `${count} resources use disk ${id}; assign the disk to only one resource`,
        );
      }
      if (count === 1 || holds !== 'quorum') return [];
      const message = `no resource uses quorum disk ${id}; add a physical-disk resource with "disk: ${id}" to a group`;
      return invalidValueProblem(path, message);
    },
  );
};

/** Checks that the quorum model is consistent with the profile, the disks and the witness. */
export const quorumChecks: readonly ScenarioConsistencyCheck[] = [
  checkQuorumModel,
  checkQuorumDisk,
  checkWitness,
  checkWitnessRestrictions,
  checkWithoutVote,
  checkNodeWeights,
  checkDiskResources,
];
