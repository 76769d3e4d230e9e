import {
  conditionResult,
  withFailureReason,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { World } from '../../subsystem.ts';
import { START_FAULT_DEFINITIONS } from './definitions.ts';
import type { StartFailureReason } from '../../core/scenario/types.ts';

/** A latent fault that stops a component from starting again, although it may be running now. */
export interface StartFault {
  /** The ID of the affected resource, SQL Server instance or node (for its cluster service). */
  readonly part: string;
  readonly reason: StartFailureReason;
  /** The node that the fault is limited to. Null means all nodes. */
  readonly onlyOnNode: string | null;
  readonly cause: EventId;
  /** True once a start attempt has revealed the fault. */
  readonly isRevealed: boolean;
}

declare module '../../subsystem.ts' {
  interface World {
    startFaults: readonly StartFault[];
  }
}

export function startFaultOf(
  { startFaults }: World,
  part: string,
  node: string,
): StartFault | undefined {
  return startFaults.find((fault) => fault.part === part && (fault.onlyOnNode ?? node) === node);
}

/** Holds if the component has no start fault on the node. */
export function canStart(world: World, part: string, node: string): ConditionResult {
  const fault = startFaultOf(world, part, node);
  return fault
    ? withFailureReason(
        conditionResult(false, [fault.cause]),
        START_FAULT_DEFINITIONS[fault.reason].failureExplanation,
      )
    : CONDITION_MET;
}
