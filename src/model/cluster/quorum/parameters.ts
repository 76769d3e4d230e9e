import { SOURCES } from '../../core/parameters/sources.ts';
import type { ParameterValuesOf, Parameter } from '../../core/parameters/types.ts';

export const quorumParameters = {
  arbitrationReserveDelay: {
    label: 'Wait after a SCSI bus reset before reserving the quorum disk',
    unit: 'ms',
    default: 7_000,
    range: [1_000, 3_600_000],
    confidence: 'documented',
    source: SOURCES.kb309186,
    note: 'During this delay, the disk’s owner can renew its reservation twice. The value matches the default of the QuorumArbitrationTimeMin property.',
    windowsServer2008: {
      default: 6_000,
      confidence: 'assumption',
      note: 'On Windows Server 2008 and later, a node that wants to take over a disk first registers a reservation key on it. This parameter sets how long the node then waits before it tries to reserve the disk. The current owner keeps the disk if it removes the key in time. The simulation assumes that the owner checks for keys twice during the wait.',
    },
  },
  arbitrationOnlineDelay: {
    label: 'Time to bring the quorum disk online after a SCSI bus reset',
    unit: 'ms',
    default: 10_000,
    range: [1_000, 3_600_000],
    confidence: 'documented',
    source: SOURCES.kb309186,
    note: 'KB 309186 describes a 10 s delay, but does not say whether the delay starts with the bus reset or with the disk reservation. The simulation starts it with the bus reset.',
    windowsServer2008: {
      default: 7_000,
      confidence: 'reported',
      source: SOURCES.arbitrate2012,
      note: 'According to Microsoft, arbitration delays a failover by 7 s on Windows Server 2012. The simulation assumes the same delay for Windows Server 2008.',
    },
  },
  arbitrationTimeMax: {
    label: 'Maximum time for quorum disk arbitration',
    unit: 'ms',
    default: 20_000,
    range: [1_000, 3_600_000],
    confidence: 'assumption',
    source: SOURCES.arbitrationTimeMax,
    note: 'In the simulation, a node stops trying to take over the quorum disk if the disk is not online within this time. The corresponding Windows property is QuorumArbitrationTimeMax, but Microsoft does not document its exact effect. For Windows Server 2003, the simulation uses this property’s documented default of 20 s.',
    windowsServer2008: {
      default: 60_000,
      confidence: 'documented',
      source: SOURCES.arbitrationTimeMax,
      note: 'The default of 60 s is documented for Windows Server 2008. The simulation also uses it for later versions, although their documented default is 20 s.',
    },
  },
  witnessLockDelay: {
    label: 'Delay before a competing node tries to lock the file share witness',
    unit: 'ms',
    default: 6_000,
    range: [0, 60_000],
    confidence: 'assumption',
    source: SOURCES.arbitrationDelay2012,
    note: 'The delay gives priority to the node that already holds the lock. The default is documented for Windows Server 2012, and the simulation assumes the same default for Windows Server 2003.',
    windowsServer2008: {
      default: 6_000,
      confidence: 'reported',
      source: SOURCES.arbitrationDelay2012,
      note: 'In Windows, you set this delay with the ArbitrationDelay property. The delay lets the node that currently owns the witness lock it first. The default is documented for Windows Server 2012, and the simulation assumes the same default for Windows Server 2008.',
    },
  },
  witnessIsLockedAtRest: {
    label: 'Keep the file share witness locked while all nodes are up',
    unit: 'switch',
    default: 1,
    range: [0, 1],
    confidence: 'assumption',
    note: 'On Windows Server 2003, one node holds the lock on the witness continuously.',
    windowsServer2008: {
      default: 0,
      confidence: 'reported',
      source: SOURCES.patched,
      note: 'When this setting is off, a node locks the file share only when it needs the witness’s vote. The node then increments a sequence number on the share. Other nodes use this number to detect that their cluster configuration is out of date, in which case they stop their cluster service (error 5925). The simulation assumes this behaviour for Windows Server 2008 and later, based on observations of a recent version.',
    },
  },
  witnessRestartAllowance: {
    label: 'Time before an unavailable file share witness is marked as failed',
    unit: 'ms',
    default: 60_000,
    range: [0, 3_600_000],
    appliesFrom: 'windows-server-2008',
    confidence: 'reported',
    source: SOURCES.lostShare,
    note: 'On Windows Server 2008, the cluster marks an unavailable witness as failed after one minute. This parameter does not apply to Windows Server 2003, which never marks the witness as failed.',
  },
  witnessRetryPeriod: {
    label: 'Retry interval for a failed file share witness',
    unit: 'ms',
    default: 3_600_000,
    range: [300_000, 86_400_000],
    appliesFrom: 'windows-server-2008',
    confidence: 'reported',
    source: SOURCES.failedShare,
    note: 'The simulation uses the one-hour interval that was observed on Windows Server 2008. The API reference gives a different default, 15 minutes, for the WitnessRestartInterval property.',
    windowsServer2016: {
      default: 900_000,
      confidence: 'documented',
      source: SOURCES.witnessRestart,
      note: 'In Windows, you set this interval with the WitnessRestartInterval property. The documented default is 15 minutes.',
    },
  },
  lostQuorumReservationStopsService: {
    label: 'Cluster service stops if the quorum disk reservation cannot be renewed',
    unit: 'switch',
    default: 1,
    range: [0, 1],
    confidence: 'assumption',
    source: SOURCES.kb309186,
    note: 'When this setting is on, the cluster service stops if another node reserves the quorum disk or the disk becomes unreachable. When it is off, the quorum disk fails like any other disk. Microsoft documents only the case in which another node reserves the disk, and only for Windows Server 2003. The other cases are assumptions.',
  },
} as const satisfies Record<string, Parameter>;

declare module '../../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof quorumParameters> {}
}
