import { expect, test } from 'vitest';
import {
  describeSplitBrainPicture,
  parseSplitBrainRun,
  splitBrainPictureAt,
  type SplitBrainPicture,
  type SplitBrainProductId,
} from '#widgets/split-brain/index.ts';

const pictureAtEnd = (product: SplitBrainProductId, run: string): SplitBrainPicture =>
  splitBrainPictureAt(parseSplitBrainRun(product, run), Infinity);

test.each([
  ['sentinel', 'nothing', 0, false],
  // An isolated master accepts writes until it becomes a replica (Redis Sentinel, Example 2).
  ['sentinel', 'cut', 60, false],
  ['sentinel', 'cut; mended', 70, true],
  // min-replicas-max-lag limits the loss to 10 s.
  ['sentinel', 'cut; stop; mended', 10, true],
  // Without a failover, the replica catches up.
  ['sentinel', 'cut; 2 of 4; mended', 0, false],
  // A lease does not save the writes from before the demotion (Patroni, Replication modes).
  ['patroni', 'cut', 20, false],
  ['patroni', 'cut; mended', 20, true],
  // PostgreSQL keeps replicating while Patroni hangs, until NODE2 is promoted at 30 s.
  ['patroni', 'hang', 9, false],
  ['patroni', 'hang; on; mended', 0, false],
  ['patroni', 'stop-etcd', 0, false],
] as const)(
  'with %s after "%s", NODE1 has %d s of unreplicated writes (lost: %s)',
  (product, run, seconds, isLost) => {
    expect(pictureAtEnd(product, run).nodes[0]?.writes).toEqual({ seconds, isLost });
  },
);

test('a product that does not replicate data shows no writes', () => {
  expect(pictureAtEnd('keepalived', 'cut').nodes[0]?.writes).toBeUndefined();
});

test('the text alternative gives the writes that each node has lost or not replicated', () => {
  expect(describeSplitBrainPicture(pictureAtEnd('sentinel', 'cut'))).toContain(
    'NODE1 has not replicated 60 s of writes. NODE2 has not replicated 28 s of writes.',
  );
  expect(describeSplitBrainPicture(pictureAtEnd('sentinel', 'cut; mended'))).toContain(
    'NODE1 has lost 70 s of writes. The link',
  );
});
