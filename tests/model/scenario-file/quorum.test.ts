import { describe, expect, test } from 'vitest';
import { checkScenario } from '#model/schema';
import { largeFile, problemsWith, validFile, withValue } from './support.ts';

/** Returns a test file with the given quorum model and contents of disk Q. */
function withQuorum(quorum: string, holds: string, rest: object = {}) {
  const file = withValue(validFile(), 'storage.disks.0.holds', holds);
  return Object.assign(file, { quorum, ...rest });
}

const witness = { id: 'share', network: 'public' };

describe('quorum model validation', () => {
  test.each([
    ['disk', 'quorum', {}],
    ['node-majority', 'data', {}],
    ['node-and-file-share-majority', 'data', { witness }],
    ['node-and-disk-majority', 'quorum', { profile: 'windows-server-2008' }],
  ])('%s is valid if disk Q holds %s', (quorum, holds, rest) => {
    const { scenario, problems } = checkScenario('x', withQuorum(quorum, holds, rest));
    expect(problems).toEqual([]);
    expect(scenario?.quorum).toBe(quorum);
  });

  test('the quorum model defaults to disk', () => {
    expect(checkScenario('x', validFile()).scenario?.quorum).toBe('disk');
  });

  test('node-and-disk-majority requires Windows Server 2008 or later (TechNet bb676571)', () => {
    expect(problemsWith('title', 'x', withQuorum('node-and-disk-majority', 'quorum'))).toEqual([
      'quorum: the quorum model "node-and-disk-majority" requires Windows Server 2008 or later; choose another quorum model or change "profile"',
    ]);
  });

  test.each([
    ['node-majority', {}],
    ['node-and-file-share-majority', { witness }],
  ])('%s rejects a quorum disk', (quorum, rest) => {
    expect(problemsWith('title', 'x', withQuorum(quorum, 'quorum', rest))).toEqual([
      `storage.disks: the quorum model "${quorum}" does not use a quorum disk; change the disk to a data disk: "storage: { disks: [{ id: Q, holds: data }] }"`,
    ]);
  });

  test('node-and-disk-majority requires a quorum disk', () => {
    const rest = { profile: 'windows-server-2008' };
    expect(problemsWith('title', 'x', withQuorum('node-and-disk-majority', 'data', rest))).toEqual([
      'storage.disks: there is no quorum disk; set "holds: quorum" on exactly one disk',
    ]);
  });

  test('a witness is required for file share majority and rejected for other models', () => {
    const file = withQuorum('node-and-file-share-majority', 'data');
    expect(problemsWith('title', 'x', file)).toEqual([
      'quorum: the quorum model "node-and-file-share-majority" requires a file share witness; add the key "witness"',
    ]);
    expect(problemsWith('witness', witness)).toEqual([
      'witness: the quorum model does not use this witness; set "quorum: node-and-file-share-majority" or remove "witness"',
    ]);
    expect(problemsWith('witness.network', 'publik', { ...file, witness: { ...witness } })).toEqual(
      [
        'witness.network: there is no network "publik"; did you mean "public"? (valid values: private, public)',
      ],
    );
  });

  test('the "without-vote" key requires dynamic quorum and must name an existing node', () => {
    const file = withQuorum('node-majority', 'data', { profile: 'windows-server-2019' });
    const withoutVoteFile = { ...file, 'without-vote': 'NODE1' };
    expect(checkScenario('x', withoutVoteFile).scenario?.withoutVote).toBe('NODE1');
    expect(problemsWith('without-vote', 'NODE3', file)).toEqual([
      'without-vote: there is no node "NODE3"; did you mean "NODE1"? (valid values: NODE1, The other)',
    ]);
    expect(problemsWith('profile', 'windows-server-2008', withoutVoteFile)).toEqual([
      'without-vote: the profile "windows-server-2008" does not support dynamic quorum; remove this key, or use "windows-server-2016" or "windows-server-2019"',
    ]);
    expect(problemsWith('without-vote', 'NODE1')).toEqual([
      'without-vote: this scenario does not use quorum votes; remove this key, or choose a majority quorum model',
    ]);
  });

  test('a node weight of 0 requires majority quorum and another node that votes', () => {
    const file = withQuorum('node-majority', 'data', { profile: 'windows-server-2019' });
    const withOneVoter = withValue(file, 'nodes.1.weight', 0);
    expect(checkScenario('x', withOneVoter).scenario?.nodes[1]?.weight).toBe(0);
    expect(problemsWith('nodes.0.weight', 0, withOneVoter)).toEqual([
      'nodes.1.weight: no node has a vote; give at least one node a weight of 1',
    ]);
    expect(problemsWith('nodes.0.weight', 0)).toEqual([
      'nodes.0.weight: a node weight requires a majority quorum model on Windows Server 2008 or later; remove this key',
    ]);
  });

  test('a standalone server cannot have a quorum model', () => {
    const standalone = {
      ...withQuorum('node-majority', 'data'),
      nodes: [{ id: 'NODE1' }],
      try: undefined,
    };
    Reflect.deleteProperty(standalone, 'try');
    expect(problemsWith('title', 'x', standalone)).toEqual([
      'quorum: a standalone server has no quorum; remove this key',
    ]);
    expect(problemsWith('quorum', undefined, standalone)).toEqual([]);
    expect(checkScenario('x', standalone).scenario?.quorum).toBeNull();
  });

  test('an unknown quorum model does not cause a second error about disks', () => {
    expect(problemsWith('quorum', 'majority', largeFile())).toHaveLength(1);
  });
});
