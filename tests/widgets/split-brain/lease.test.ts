// Patroni's defaults are ttl=30 and loop_wait=10 (Patroni, Dynamic configuration settings).
import { expect, test } from 'vitest';
import {
  parseSplitBrainRun,
  simulateSplitBrain,
  splitBrainLanesOf,
  splitBrainPictureAt,
} from '#widgets/split-brain/index.ts';

const leaseAt = (run: string, seconds: number) =>
  splitBrainPictureAt(parseSplitBrainRun('patroni', run), seconds).lease;

test.each([
  ['nothing', Infinity, 'first', 30, 20, 'received'],
  // NODE1's own timer is always 10 s ahead of the lease (Patroni, DCS failsafe mode).
  ['cut', 5, 'first', 25, 15, 'lost'],
  ['cut', 20, 'first', 10, 0, 'lost'],
  ['cut', 30, 'second', 30, 0, 'lost'],
  ['hang', 25, 'first', 5, 20, 'unsent'],
  // NODE2 renews the lease at 40 s.
  ['cut; mended', 42, 'second', 28, 0, undefined],
  ['stop-etcd', 25, 'first', undefined, 0, 'lost'],
  ['stop-etcd; mended', 50, 'first', 30, 20, 'received'],
])('after "%s" and %d s, the %s node has the lease', (run, seconds, ...expected) => {
  const { holder, lease, patroni, renewal } = leaseAt(run, seconds) ?? {};
  expect([holder, lease?.left, patroni?.left, renewal]).toEqual(expected);
});

test('the watchdog runs out 5 s before the lease (Patroni, Watchdog support)', () => {
  expect(leaseAt('hang; on', 25)).toMatchObject({ watchdog: { left: 0 }, lease: { left: 5 } });
});

test.each([
  ['cut', 'pending'],
  ['stop-etcd', 'failed'],
])(
  'after "%s", the time without a primary is %s, because only a gap protects data',
  (run, tone) => {
    const lanes = splitBrainLanesOf(simulateSplitBrain(parseSplitBrainRun('patroni', run)), 40);
    expect(lanes.at(-1)?.spans[1]).toMatchObject({ from: 20, tone });
  },
);
