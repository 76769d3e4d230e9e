import type { StartFailureReason } from '../../core/scenario/types.ts';

export interface StartFaultEvents {
  /** A startup fault is injected. `only` is the one affected node, or null for all nodes. */
  'start-prevented': { part: string; reason: StartFailureReason; only: string | null };
  /** All start faults of the component have been repaired. */
  'start-repaired': { part: string; reason: StartFailureReason };
  'start-refused': { part: string; node: string; reason: StartFailureReason };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends StartFaultEvents {}
}
