import type { ResourceState } from '#model';

/**
 * The numeric state codes used by cluster tools and scripts (Microsoft KB 286052; for networks,
 * GetClusterNetworkState in the Failover Cluster API). -1 means unknown. The pending group state
 * received a code only in later versions, so it is unknown here. Resource codes 0 (inherited), 1
 * (initialising) and 128 (pending) never occur in the model.
 */
export const STATE_CODES = {
  resource: {
    unknown: -1,
    online: 2,
    offline: 3,
    failed: 4,
    'online-pending': 129,
    'offline-pending': 130,
  } satisfies Record<ResourceState | 'unknown', number>,
  group: { pending: -1, online: 0, offline: 1, failed: 2, 'partially-online': 3 },
  node: { up: 0, down: 1, paused: 2, joining: 3 },
  network: { unavailable: 0, down: 1, partitioned: 2, up: 3 },
} as const;
