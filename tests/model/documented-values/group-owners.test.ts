import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/scenario.ts';

const fiveNodes = (
  owner: string,
  group: NonNullable<ClusterOptions['group']>[string] = {},
): ClusterOptions => ({
  nodes: 5,
  generic: [{ id: 'Jobs', owner, resources: { job: [] } }],
  group: { Jobs: { ...group, properties: { FailoverThreshold: 100 } } },
  resource: { job: { properties: { RestartThreshold: 0 } } },
});

test('without preferred owners, a group fails over to a random node (Microsoft KB 299631)', () => {
  const owners = Array.from({ length: 24 }, (_, seed) => {
    const run = cluster({ ...fiveNodes('NODE2'), seed })
      .at('0s', 'power-off NODE2')
      .run();
    return run.single('group-taken', 'Jobs').values.to;
  });
  expect([...new Set(owners)].toSorted()).toEqual(['NODE1', 'NODE3', 'NODE4', 'NODE5']);
});

test('a move to the best possible node picks the first preferred owner, or a random node if there is none (Microsoft KB 299631)', () => {
  const withPreferredOwners = cluster(fiveNodes('NODE1', { preferredOwners: ['NODE5', 'NODE3'] }))
    .at('0s', 'move Jobs')
    .run();
  expect(withPreferredOwners.single('group-moved', 'Jobs').values.to).toBe('NODE5');
  const randomOwners = Array.from(
    { length: 24 },
    (_, seed) =>
      cluster({ ...fiveNodes('NODE1'), seed })
        .at('0s', 'move Jobs')
        .run()
        .single('group-moved', 'Jobs').values.to,
  );
  expect([...new Set(randomOwners)].toSorted()).toEqual(['NODE2', 'NODE3', 'NODE4', 'NODE5']);
});

test('a move to the best possible node picks a random node if no preferred owner is available (Microsoft KB 299631)', () => {
  const owners = Array.from(
    { length: 24 },
    (_, seed) =>
      cluster({ ...fiveNodes('NODE1', { preferredOwners: ['NODE5'] }), seed })
        .at('0s', 'pause-node NODE5')
        .at('1s', 'move Jobs')
        .run()
        .single('group-moved', 'Jobs').values.to,
  );
  expect([...new Set(owners)].toSorted()).toEqual(['NODE2', 'NODE3', 'NODE4']);
});

test('a manual move of the Cluster Group ignores its preferred owners (Microsoft KB 299631)', () => {
  const groupOptions = { ClusterGroup: { preferredOwners: ['NODE5'] } };
  const owners = Array.from(
    { length: 24 },
    (_, seed) =>
      cluster({ nodes: 5, group: groupOptions, seed })
        .at('0s', 'move ClusterGroup')
        .run()
        .single('group-moved', 'ClusterGroup').values.to,
  );
  expect([...new Set(owners)].toSorted()).toEqual(['NODE2', 'NODE3', 'NODE4', 'NODE5']);
});
