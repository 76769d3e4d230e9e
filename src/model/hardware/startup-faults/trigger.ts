import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  conditionResultFromEvent,
  withFailureReason,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { RunContext } from '../../subsystem.ts';
import { START_FAULT_DEFINITIONS } from './definitions.ts';
import { startFaultOf, type StartFault } from './state.ts';

/** The result of a start attempt that hit a start fault. */
interface TriggeredStartFault {
  readonly cause: EventId;
  /** True if the start hangs instead of reporting a failure. */
  readonly hangs: boolean;
  readonly startResult: ConditionResult;
}

/** Records that a start attempt hit a startup fault. Returns null if the component has none. */
export function triggerStartFault(
  context: RunContext,
  part: string,
  node: string,
  cause: EventId,
): TriggeredStartFault | null {
  const fault = startFaultOf(context.world, part, node);
  if (!fault) return null;
  const { reason } = fault;
  const refusedEvent = context.record(
    'start-refused',
    part,
    { part, node, reason },
    { because: causeIdsOf(fault, cause), rule: 'refuse-start' },
  );
  context.world.startFaults = context.world.startFaults.map((other): StartFault =>
    other === fault ? { ...other, isRevealed: true } : other,
  );
  const startResult = withFailureReason(
    conditionResultFromEvent(false, refusedEvent),
    START_FAULT_DEFINITIONS[reason].failureExplanation,
  );
  return { cause: refusedEvent, hangs: reason === 'hangs', startResult };
}
