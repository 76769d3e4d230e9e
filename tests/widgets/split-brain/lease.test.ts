// Patroni's defaults are ttl=30 and loop_wait=10 (Patroni, Dynamic configuration settings).
import { expect, test } from 'vitest';
import { parseSplitBrainRun, splitBrainPictureAt } from '#widgets/split-brain/index.ts';

test.each([
  ['nothing', Infinity, 'NODE1 holds the lease: 30 s left', 'online'],
  ['cut', 5, 'NODE1 holds the lease: 25 s left', 'online'],
  ['cut', 25, 'NODE1 holds the lease: 5 s left', 'pending'],
  ['hang', 29.5, 'NODE1 holds the lease: 1 s left', 'pending'],
  ['cut', 30, 'NODE2 holds the lease: 30 s left', 'online'],
  // NODE2 renews the lease at 40 s.
  ['cut; mended', 42, 'NODE2 holds the lease: 28 s left', 'online'],
  ['stop-etcd', 25, 'not responding', 'failed'],
  ['stop-etcd; mended', 50, 'NODE1 holds the lease: 30 s left', 'online'],
])('after "%s" and %d s, etcd shows "%s"', (text, seconds, statusText, tone) => {
  const { arbiters } = splitBrainPictureAt(parseSplitBrainRun('patroni', text), seconds);
  expect(arbiters).toMatchObject([{ statusText, tone }]);
});
