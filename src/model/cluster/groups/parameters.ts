import {
  defineAssumedDurationParameter,
  NO_PUBLISHED_FIGURE_NOTE,
} from '../../core/parameters/assumed-defaults.ts';
import { SOURCES } from '../../core/parameters/sources.ts';
import type { ParameterValuesOf, Parameter } from '../../core/parameters/types.ts';
import {
  CLUSTER_PROPERTIES,
  ONE_FAILOVER_PER_OTHER_NODE,
  RETRY_DISABLED,
} from '../properties/definitions.ts';

/** The parameters for monitoring, restarting and moving resources and groups. */
export const groupParameters = {
  looksAlivePollPeriod: {
    label: 'Interval between basic health checks (LooksAlive)',
    unit: 'ms',
    default: 5_000,
    range: [100, 3_600_000],
    confidence: 'documented',
    source: SOURCES.looksAlive,
    note: 'LooksAlive is the basic health check of a resource. The simulation assumes that this check detects a failed network interface or a stopped process. It also assumes that a file share witness is checked at the LooksAlive interval.',
  },
  isAlivePollPeriod: {
    label: 'Interval between thorough health checks (IsAlive)',
    unit: 'ms',
    default: 60_000,
    range: [1_000, 3_600_000],
    confidence: 'documented',
    source: SOURCES.isAlive,
    note: 'IsAlive is the thorough health check of a resource. The simulation assumes that only this check detects a hung process. If the basic check (LooksAlive) is due at the same time, the simulation runs only IsAlive.',
  },
  restartThreshold: {
    label: 'Maximum resource restarts before failover',
    unit: 'count',
    default: 3,
    range: [0, 100],
    confidence: 'documented',
    source: SOURCES.kb947712,
    note: 'By default, the cluster restarts a failed resource up to three times on the same node. If the resource fails a fourth time, the whole group fails over. This failover requires the resource’s “Affect the group” option to be selected.',
    windowsServer2008: {
      default: 1,
      confidence: 'documented',
      source: SOURCES.kb947712,
      note: 'On Windows Server 2008 and later, the cluster restarts a failed resource once by default. One page of Microsoft’s API reference still lists the older default of three restarts.',
    },
  },
  restartPeriod: {
    label: 'Period for counting resource restarts',
    unit: 'ms',
    default: 900_000,
    range: [1_000, 86_400_000],
    confidence: 'documented',
    source: SOURCES.restartPeriod,
    note: 'The default is 15 minutes.',
  },
  restartDelay: {
    label: 'Delay before a failed resource is restarted',
    unit: 'ms',
    default: 500,
    range: [0, 3_600_000],
    confidence: 'reported',
    source: SOURCES.restartDelay2012,
    note: 'The default is documented for Windows Server 2012. The simulation assumes that it also applies to earlier versions.',
  },
  retryPeriodOnFailure: {
    label: 'Retry interval for a resource that remains in the failed state',
    unit: 'ms',
    default: RETRY_DISABLED,
    range: [1, RETRY_DISABLED],
    valueNames: { [RETRY_DISABLED]: 'disabled' },
    confidence: 'assumption',
    note: 'How often the cluster tries to bring a resource online after the resource has reached its restart and failover limits. To turn off retries, use the special value 4294967295 ms. The simulation skips any retry that is certain to fail. The simulation assumes that Windows Server 2003 does not retry.',
    windowsServer2008: {
      default: 3_600_000,
      confidence: 'documented',
      source: SOURCES.retryPeriod,
      note: 'The default is one hour. The interval cannot be shorter than the value of RestartPeriod. To turn off retries, use the special value 4294967295 ms.',
    },
  },
  pendingTimeout: {
    label: 'Timeout for a resource to come online or go offline',
    unit: 'ms',
    default: 180_000,
    range: [10, 4_294_967_295],
    confidence: 'documented',
    source: SOURCES.pendingTimeout,
    note: 'By default, a resource times out if it reports no progress for three minutes. In the simulation, a database does not time out while it replays logs. TechNet article bb124063 describes a similar exemption for the Information Store in Exchange Server 2003.',
  },
  deadlockTimeout: {
    label: 'Resource response timeout (DeadlockTimeout)',
    unit: 'ms',
    default: 4_294_967_295,
    range: [1_000, 4_294_967_295],
    valueNames: { 4_294_967_295: 'disabled' },
    confidence: 'assumption',
    note: 'The simulation assumes that Windows Server 2003 does not have this timeout.',
    windowsServer2008: {
      default: 300_000,
      confidence: 'documented',
      source: SOURCES.deadlockTimeout,
      note: 'The default is five minutes. This timeout applies even if PendingTimeout is set to a longer time.',
    },
  },
  resourceHostRestart: {
    label: 'Time to restart the resource host process',
    unit: 'ms',
    default: 11_000,
    range: [0, 600_000],
    confidence: 'assumption',
    source: SOURCES.sharedMonitor,
    note: 'In one reported case, an availability group on Windows Server 2012 took 15 s to recover. The simulation reproduces that time by allowing 11 s to restart the process and 4 s to bring the group online.',
  },
  groupFailoverThreshold: {
    label: 'Maximum failovers before a group is left in the failed state',
    unit: 'count',
    default: 10,
    range: [0, ONE_FAILOVER_PER_OTHER_NODE],
    valueNames: { [ONE_FAILOVER_PER_OTHER_NODE]: 'number of nodes minus one' },
    confidence: 'documented',
    source: SOURCES.failoverThreshold2003,
    note: 'By default, the cluster fails over a group up to ten times within the failover period. This limit comes from an earlier edition of Microsoft’s cluster API reference. The current edition does not state it.',
    windowsServer2008: {
      default: ONE_FAILOVER_PER_OTHER_NODE,
      confidence: 'documented',
      source: SOURCES.failoverThreshold,
      note: 'By default, the failover limit is the number of nodes minus one. The FailoverThreshold property shows this default as 4294967295.',
    },
  },
  groupFailoverPeriod: {
    label: 'Period for counting group failovers',
    unit: 'ms',
    default: 21_600_000,
    range: [3_600_000, 4_294_800_000],
    inHours: CLUSTER_PROPERTIES.FailoverPeriod.inHours,
    confidence: 'documented',
    source: SOURCES.failoverPeriod,
    note: 'The default is six hours.',
  },
  failedGroupGoesOffline: {
    label: 'Take the whole group offline when it reaches its failover limit',
    unit: 'switch',
    default: 1,
    range: [0, 1],
    confidence: 'documented',
    source: SOURCES.cc740098,
    note: 'When this setting is on, the cluster takes the whole group offline. When it is off, only the failed resource and the resources that depend on it go offline. The simulation assumes that the setting also applies if no other node can host the group. In the simulation, this setting never takes the quorum disk offline.',
    windowsServer2008: {
      default: 1,
      confidence: 'reported',
      source: SOURCES.cc740098,
      note: 'This behaviour is documented for Windows Server 2003. The simulation assumes that it also applies to Windows Server 2008.',
    },
  },
  publicNetworkLossFailsAddress: {
    label: 'Mark an IP address resource as failed when its network interface is disconnected',
    unit: 'switch',
    default: 1,
    range: [0, 1],
    confidence: 'reported',
    source: SOURCES.q257925,
    note: 'When this setting is on, an IP address resource fails if its network interface is disconnected, as in Windows 2000 and later. When it is off, the resource stays online, as in Windows NT 4.0. In the simulation, a network failure disconnects every interface on that network.',
  },
  hourAtStart: {
    label: 'Hour of the day at which the scenario starts',
    unit: 'count',
    default: 12,
    range: [0, 23],
    confidence: 'assumption',
    note: 'The time of day matters only if a group has a failback window, which limits failback to certain hours. The simulation assumes that the hours are numbered from 0 to 23, and that failback is immediate if no window is set.',
  },
  genericOnlineDuration: defineAssumedDurationParameter(
    'Time to bring a generic resource online',
    1_000,
  ),
  genericOfflineDuration: defineAssumedDurationParameter(
    'Time to take a generic resource offline',
    500,
  ),
  diskOnlineDuration: defineAssumedDurationParameter(
    'Time to bring a disk online',
    2_000,
    `This value includes the time to reserve and mount the disk. ${NO_PUBLISHED_FIGURE_NOTE}`,
  ),
  ipAddressOnlineDuration: defineAssumedDurationParameter(
    'Time to bring an IP address online',
    1_000,
    `According to Microsoft KB 171277, an IP address comes online quickly. ${NO_PUBLISHED_FIGURE_NOTE}`,
  ),
  networkNameOnlineDuration: {
    ...defineAssumedDurationParameter(
      'Time to bring a network name online',
      4_000,
      `According to Microsoft KB 171277, a network name takes longer to come online than an IP address, because Windows registers the name and checks for duplicates. ${NO_PUBLISHED_FIGURE_NOTE}`,
    ),
    windowsServer2016: {
      default: 2_200,
      confidence: 'assumption',
      source: SOURCES.recorded,
      note: 'In a published test, an availability group came online 4.7 s after the failed node was removed from the cluster. The simulation reproduces that time by allowing 2.2 s for the network name and 2.5 s for the other steps.',
    },
  },
  diskOfflineDuration: defineAssumedDurationParameter('Time to take a disk offline', 500),
  ipAddressOfflineDuration: defineAssumedDurationParameter(
    'Time to take an IP address offline',
    500,
  ),
  networkNameOfflineDuration: defineAssumedDurationParameter(
    'Time to take a network name offline',
    500,
  ),
  failedDiskAttemptDuration: defineAssumedDurationParameter(
    'Time spent on a failed attempt to bring a disk online',
    3_000,
  ),
  failedIpAddressAttemptDuration: defineAssumedDurationParameter(
    'Time spent on a failed attempt to bring an IP address online',
    2_000,
  ),
  failedNetworkNameAttemptDuration: defineAssumedDurationParameter(
    'Time spent on a failed attempt to bring a network name online',
    5_000,
  ),
} as const satisfies Record<string, Parameter>;

declare module '../../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof groupParameters> {}
}
