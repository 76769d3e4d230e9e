import { SOURCES } from '../../core/parameters/sources.ts';
import type { ParameterValuesOf, Parameter } from '../../core/parameters/types.ts';

export const diskParameters = {
  reservationRenewalPeriod: {
    label: 'Disk reservation renewal interval',
    unit: 'ms',
    default: 3_000,
    range: [500, 30_000],
    confidence: 'documented',
    source: SOURCES.kb309186,
    note: 'A node renews the SCSI reservation on every disk that it owns, not only on the quorum disk.',
    windowsServer2008: {
      default: 3_000,
      confidence: 'assumption',
      note: 'At this interval, the node that owns a disk checks its persistent reservation and removes the reservation keys of competing nodes. The simulation assumes the same 3 s interval as on Windows Server 2003.',
    },
  },
} as const satisfies Record<string, Parameter>;

declare module '../../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof diskParameters> {}
}
