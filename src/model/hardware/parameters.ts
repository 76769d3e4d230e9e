import type { ParameterValuesOf, Parameter } from '../core/parameters/types.ts';

export const hardwareParameters = {
  bootDuration: {
    label: 'Server boot time',
    unit: 'ms',
    default: 120_000,
    range: [1_000, 3_600_000],
    confidence: 'assumption',
    note: 'Boot time is measured from power-on until the operating system is running, and includes the hardware self-test. The default represents a physical server of the Exchange 2007 era. A modern virtual machine starts in about 30 s.',
  },
  powerReturnsOn: {
    label: 'Start a server automatically when power is restored',
    unit: 'switch',
    default: 1,
    range: [0, 1],
    confidence: 'assumption',
    note: 'Most servers are configured to start automatically. When this setting is off, an administrator must power on the server manually.',
  },
} as const satisfies Record<string, Parameter>;

declare module '../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof hardwareParameters> {}
}
