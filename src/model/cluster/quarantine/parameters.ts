import { SOURCES } from '../../core/parameters/sources.ts';
import type { ParameterValuesOf, Parameter } from '../../core/parameters/types.ts';

export const quarantineParameters = {
  quarantineThreshold: {
    label: 'Node failures before quarantine',
    unit: 'count',
    default: 0,
    range: [0, 1_000],
    confidence: 'documented',
    source: SOURCES.quarantineThreshold,
    note: 'A value of 0 turns off quarantine. Versions before Windows Server 2016 do not have this feature.',
    windowsServer2016: {
      default: 3,
      confidence: 'documented',
      source: SOURCES.quarantineThreshold,
      note: 'In Windows, you set this number with the QuarantineThreshold property. A clean shutdown does not count as a failure. At most 25% of the nodes can be in quarantine at the same time. In a cluster of two or three nodes, the limit is one node (urtech.ca, March 2018).',
    },
  },
  quarantinePeriod: {
    label: 'Period for counting node failures before quarantine',
    unit: 'ms',
    default: 3_600_000,
    range: [1_000, 86_400_000],
    appliesFrom: 'windows-server-2016',
    confidence: 'reported',
    source: SOURCES.quarantine,
    note: 'By default, only failures in the past hour count towards quarantine. Quarantine requires Windows Server 2016 or later.',
  },
  quarantineDuration: {
    label: 'Quarantine duration',
    unit: 'ms',
    default: 7_200_000,
    range: [1_000, 4_294_967_295],
    appliesFrom: 'windows-server-2016',
    confidence: 'reported',
    source: SOURCES.quarantine,
    note: 'In Windows, you set this time with the QuarantineDuration property. The simulation uses two hours, which is the default in Microsoft’s article about node quarantine. The API reference gives a default of 0. The simulation assumes that a quarantine ends early if the cluster stops.',
  },
} as const satisfies Record<string, Parameter>;

declare module '../../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof quarantineParameters> {}
}
