import { SOURCES } from '../../parameters/sources.ts';
import type { ParameterValuesOf, Parameter } from '../../parameters/types.ts';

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
      note: 'This is the QuarantineThreshold property. A clean shutdown does not count as a failure. According to a March 2018 article on urtech.ca, at most 25% of the nodes can be quarantined at the same time. As an exception, a cluster of two or three nodes can quarantine one node.',
    },
  },
  quarantinePeriod: {
    label: 'Period in which node failures count towards the quarantine threshold',
    unit: 'ms',
    default: 3_600_000,
    range: [1_000, 86_400_000],
    confidence: 'reported',
    source: SOURCES.quarantine,
    note: 'The default is one hour. This parameter applies only to Windows Server 2016 and later.',
  },
  quarantineDuration: {
    label: 'Quarantine duration',
    unit: 'ms',
    default: 7_200_000,
    range: [1_000, 4_294_967_295],
    confidence: 'reported',
    source: SOURCES.quarantine,
    note: 'This is the QuarantineDuration property. The default of two hours comes from Microsoft’s article about the feature, although the API reference gives a default of 0. The simulation assumes that a quarantine ends early if the cluster stops.',
  },
} as const satisfies Record<string, Parameter>;

declare module '../../parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof quarantineParameters> {}
}
