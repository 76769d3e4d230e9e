import type { ParameterValuesOf, Parameter } from '../../core/parameters/types.ts';

export const diskCheckParameters = {
  diskCheckDuration: {
    label: 'Time to run Chkdsk on a disk that is marked as dirty',
    unit: 'ms',
    default: 1_200_000,
    range: [1_000, 604_800_000],
    confidence: 'assumption',
    note: 'The duration depends on the number of files. The default of 20 minutes assumes a disk with a few large files. In one reported case, the check took 80 hours (Microsoft AskCore, March 2012).',
  },
} as const satisfies Record<string, Parameter>;

declare module '../../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof diskCheckParameters> {}
}
