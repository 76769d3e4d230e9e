import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import { firstInvariantViolation } from '../support/invariants.ts';

/**
 * NODE3 fails. During the arbitration that follows, NODE1 also loses contact with NODE2, which owns
 * the APP group.
 */
const run = cluster({
  nodes: 3,
  generic: [{ id: 'APP', owner: 'NODE2', resources: { app: [] } }],
})
  .do('0s power-off NODE3', '8s cut NODE2.private', '8s cut NODE2.public')
  .run();

test('the group of a node lost during arbitration is taken over after the next arbitration (Microsoft KB 309186)', () => {
  const [declared] = run.all('node-declared-down', 'NODE2');
  const [first, second] = run.all('quorum-defended', 'NODE1');
  expect(declared?.at).toBeLessThan(first?.at ?? 0);
  expect(run.single('group-taken', 'APP').at).toBe(second?.at);
  expect(run.single('node-removed', 'NODE2').at).toBeLessThan(second?.at ?? 0);
});

test('a node that is cut off during arbitration stops before its group is taken over, so there are never two owners (Microsoft KB 309186)', () => {
  expect(run.single('cluster-service-stopped', 'NODE2').at).toBeLessThan(
    run.single('group-taken', 'APP').at,
  );
  expect(firstInvariantViolation(run.execution)).toBeNull();
});

test('if the quorum disk owner loses the disk during arbitration, the nodes on its side stop before the winning node takes over (Microsoft KB 309186)', () => {
  // NODE2 is isolated. NODE3 loses its storage path while defending the quorum disk on behalf of
  // itself and NODE1.
  const diskLost = cluster({
    profile: 'windows-server-2008',
    nodes: 3,
    publicRole: 'client',
    quorumOwner: 'NODE3',
    parameters: { lostConnectionIsSilence: 0 },
  })
    .do('0s cut NODE2.private', '7.5s cut NODE3.path-1')
    .run();
  const taken = diskLost.single('quorum-taken', 'NODE2');
  expect(diskLost.single('cluster-service-stopped', 'NODE1')).toMatchObject({
    at: taken.at,
    values: { reason: 'arbitration-lost' },
  });
  expect(diskLost.single('group-taken', 'EXMBX').at).toBe(taken.at);
  expect(firstInvariantViolation(diskLost.execution)).toBeNull();
});

test('a move of the quorum disk is cancelled when another node challenges the owner for the disk', () => {
  const moveCancelled = cluster({ nodes: 3, quorum: 'node-and-disk-majority' })
    .do('0s restart NODE3', '0s move ClusterGroup NODE2')
    .run();
  expect(moveCancelled.single('quorum-defended').subject).toBe('NODE1');
  expect(moveCancelled.all('group-moved', 'ClusterGroup')).toEqual([]);
  expect(moveCancelled.all('cluster-service-stopped').map(({ subject }) => subject)).toEqual([
    'NODE3',
  ]);
  expect(moveCancelled.outcome()).toBe('online on NODE1');
});
