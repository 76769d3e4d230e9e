/** The RetryPeriodOnFailure value that turns off retries. */
export const RETRY_DISABLED = 4_294_967_295;

/** The FailoverThreshold value for "number of nodes minus one" (Windows Server 2008). */
export const ONE_FAILOVER_PER_OTHER_NODE = 4_294_967_295;

/** The LooksAlivePollInterval value that selects the resource type's default interval. */
export const USE_RESOURCE_TYPE_DEFAULT = 4_294_967_295;

/**
 * The properties that an administrator can change on a running cluster, named as in the Failover
 * Cluster API. The `set` action changes them during a run, whereas model parameters stay constant.
 */
export const CLUSTER_PROPERTIES = {
  SameSubnetDelay: { scope: 'cluster', valueType: 'ms', min: 250, max: 2_000 },
  SameSubnetThreshold: { scope: 'cluster', valueType: 'count', min: 3, max: 10, maxSince2016: 120 },
  CrossSubnetDelay: { scope: 'cluster', valueType: 'ms', min: 250, max: 4_000 },
  CrossSubnetThreshold: {
    scope: 'cluster',
    valueType: 'count',
    min: 3,
    max: 10,
    maxSince2016: 120,
  },
  FailoverThreshold: {
    scope: 'group',
    valueType: 'count',
    min: 0,
    max: ONE_FAILOVER_PER_OTHER_NODE,
  },
  FailoverPeriod: { scope: 'group', valueType: 'ms', min: 0, max: 4_294_800_000, inHours: true },
  /** Whether the group fails back automatically: `prevent` or `allow`. */
  AutoFailbackType: { scope: 'group', valueType: 'failback', min: 0, max: 1 },
  /** The hour of the day, or -1 for immediate failback. */
  FailbackWindowStart: { scope: 'group', valueType: 'hour', min: -1, max: 23 },
  FailbackWindowEnd: { scope: 'group', valueType: 'hour', min: -1, max: 23 },
  PreferredOwners: { scope: 'group', valueType: 'nodes', min: 0, max: 8 },
  PossibleOwners: { scope: 'resource', valueType: 'nodes', min: 1, max: 8 },
  /** The response to a failure: `leave` the resource failed, `restart` it or `fail-over`. */
  RestartAction: { scope: 'resource', valueType: 'restart', min: 0, max: 2 },
  RestartThreshold: { scope: 'resource', valueType: 'count', min: 0, max: 4_294_967_295 },
  RestartPeriod: { scope: 'resource', valueType: 'ms', min: 0, max: 4_294_967_295 },
  /** The delay before a failed resource is retried. Must be at least RestartPeriod. */
  RetryPeriodOnFailure: { scope: 'resource', valueType: 'ms', min: 1, max: RETRY_DISABLED },
  PendingTimeout: { scope: 'resource', valueType: 'ms', min: 10, max: 4_294_967_295 },
  /** Decides whether and how Chkdsk runs before a disk comes online (Windows Server 2008). */
  DiskRunChkDsk: { scope: 'resource', valueType: 'count', min: 0, max: 6 },
  LooksAlivePollInterval: { scope: 'resource', valueType: 'ms', min: 10, max: 4_294_967_295 },
  IsAlivePollInterval: { scope: 'resource', valueType: 'ms', min: 10, max: 4_294_967_295 },
} as const satisfies Record<string, PropertyRange>;

/** A property's scope, value type and inclusive range. */
export interface PropertyRange {
  readonly scope: 'cluster' | 'group' | 'resource';
  readonly valueType: 'ms' | 'count' | 'hour' | 'failback' | 'restart' | 'nodes';
  readonly min: number;
  readonly max: number;
  /** The higher maximum on Windows Server 2016 and later, if there is one. */
  readonly maxSince2016?: number;
  /** Set if the duration is stored in whole hours. */
  readonly inHours?: true;
}

export type PropertyName = keyof typeof CLUSTER_PROPERTIES;
