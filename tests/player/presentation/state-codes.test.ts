import { expect, test } from 'vitest';
import { STATE_CODES } from '#presentation';

test('resource state codes are 2 online, 3 offline, 4 failed, and 129 and 130 pending (KB 286052)', () => {
  expect(STATE_CODES.resource).toEqual({
    unknown: -1,
    online: 2,
    offline: 3,
    failed: 4,
    'online-pending': 129,
    'offline-pending': 130,
  });
});

test('group state codes are 0 online, 1 offline, 2 failed and 3 partially online (KB 286052)', () => {
  const { online, offline, failed, 'partially-online': partial } = STATE_CODES.group;
  expect([online, offline, failed, partial]).toEqual([0, 1, 2, 3]);
});

test('node state codes are 0 up, 1 down, 2 paused and 3 joining (KB 286052)', () => {
  const { up, down, paused, joining } = STATE_CODES.node;
  expect([up, down, paused, joining]).toEqual([0, 1, 2, 3]);
});

test('network state codes are 0 unavailable, 1 down, 2 partitioned and 3 up (KB 286052)', () => {
  const { unavailable, down, partitioned, up } = STATE_CODES.network;
  expect([unavailable, down, partitioned, up]).toEqual([0, 1, 2, 3]);
});
