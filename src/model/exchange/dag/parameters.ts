import { defineAssumedDurationParameter } from '../../core/parameters/assumed-defaults.ts';
import type { ParameterValuesOf, Parameter } from '../../core/parameters/types.ts';

export const dagParameters = {
  datacenterActivationMode: {
    label: 'Datacenter Activation Coordination (DAC) mode',
    unit: 'switch',
    default: 0,
    range: [0, 1],
    confidence: 'documented',
    source: {
      title: 'Microsoft, “Datacenter Activation Coordination mode”',
      address:
        'https://learn.microsoft.com/exchange/high-availability/database-availability-groups/dac-mode',
    },
    note: 'In DAC mode, a server that has just started must contact the other members of its database availability group before it mounts databases. The mode is controlled by the DatacenterActivationMode property and is off by default.',
  },
  copyDiskRoom: {
    label: 'Disk capacity of each database copy, in logs',
    unit: 'count',
    default: 0,
    range: [0, 10_000_000],
    confidence: 'assumption',
    note: 'A value of 0 means that the disk never fills up.',
  },
  copyMountDuration: defineAssumedDurationParameter(
    'Time to mount the copy that Active Manager selects',
    10_000,
    'The simulation’s default is an estimate. Microsoft says only that users experience a short interruption.',
  ),
} as const satisfies Record<string, Parameter>;

declare module '../../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof dagParameters> {}
}
