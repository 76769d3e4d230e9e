import { expect, test } from 'vitest';
import { getById } from '#helpers';
import { forEachStateChange } from '#model';
import { cluster } from '../support/cluster.ts';

/**
 * NODE2 loses quorum and is restarted with forced quorum while NODE1 keeps running. Only NODE1 can
 * own the PRINT group.
 */
const split = cluster({
  profile: 'windows-server-2008',
  publicRole: 'client',
  generic: [
    { id: 'FILES', owner: 'NODE1', resources: { files: [] } },
    { id: 'PRINT', owner: 'NODE1', resources: { spooler: [] } },
  ],
  resource: { spooler: { possibleOwners: ['NODE1'] } },
})
  .at('0s', 'cut private')
  .at('30s', 'force-quorum NODE2');

test('a node with forced quorum runs only the groups of which it is a possible owner (Microsoft KB Q197047)', () => {
  const run = split.run();
  const groups = run.world().partitions[0]?.groups ?? [];
  expect(getById(groups, 'FILES').owner.value).toBe('NODE2');
  expect(run.all('resource-going-online', 'files').map(({ values }) => values.node)).toEqual([
    'NODE2',
  ]);
  expect(run.all('resource-going-online', 'spooler')).toEqual([]);
  expect(run.resource('spooler').state.value).toBe('online');
});

test('a group that the node with forced quorum cannot own comes online when a possible owner rejoins', () => {
  const run = split
    .at('5m', 'power-off NODE1')
    .at('6m', 'mend private')
    .at('7m', 'power-on NODE1')
    .run();
  expect(run.single('resource-online', 'spooler').values.node).toBe('NODE1');
  expect(run.single('resource-online', 'spooler').at).toBeGreaterThan(run.single('node-joined').at);
});

test('during a split-brain, each side lists the resources in the same order, even after one side replaces the other', () => {
  const { execution } = split.at('5m', 'power-off NODE1').at('7m', 'power-on NODE1').run();
  let maxSides = 0;
  forEachStateChange(execution, (_, world) => {
    maxSides = Math.max(maxSides, 1 + world.partitions.length);
    for (const { resources } of [world, ...world.partitions])
      for (const { id, index } of Object.values(execution.run.plan.resources))
        expect(resources[index]).toBe(getById(resources, id));
  });
  expect(maxSides).toBeGreaterThan(1);
});

test('when a node with forced quorum loses a disk, the disk resource fails only on that side of the split-brain (Microsoft KB 309186)', () => {
  const run = cluster({ profile: 'windows-server-2008', publicRole: 'client' })
    .do('0s stop-cluster-service NODE2', '1s take-offline EXMBX')
    .do('30s cut private', '1m force-quorum NODE2')
    .at('5m', 'fail E')
    .run();
  expect(run.single('reservation-lost').values).toEqual({ node: 'NODE2', disk: 'E' });
  const failed = run.all('resource-failed', 'disk-E').map(({ values }) => values.node);
  expect(new Set(failed)).toEqual(new Set(['NODE2']));
});

test('a hung node that is left as the only side of a split-brain starts no resources until it resumes', () => {
  const run = cluster({ profile: 'windows-server-2008' })
    .do('0s stop-cluster-service NODE2', '60s force-quorum NODE2', '60001ms hang NODE2')
    .do('90s power-off NODE1', '120s wake NODE2')
    .run();
  const eventTimes = run.occurrences.map(({ at }) => at);
  expect(eventTimes).toEqual(eventTimes.toSorted((a, b) => a - b));
  const resumedAt = run.single('node-woke').at;
  const onlineEvents = run.all('resource-online').filter(({ values }) => values.node === 'NODE2');
  expect(onlineEvents.length).toBeGreaterThan(0);
  for (const { at } of onlineEvents) expect(at).toBeGreaterThan(resumedAt);
});
