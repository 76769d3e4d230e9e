import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { Milliseconds } from '../../core/kernel/instant.ts';
import {
  causeIdsOf,
  conditionResultFromEvent,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { Disk, Node, RunContext } from '../../subsystem.ts';

/** Starts Chkdsk on a disk that is marked as dirty, and returns how long it will take. */
export function startDiskCheck(
  context: RunContext,
  disk: Disk,
  node: Node,
  cause: EventId,
): Milliseconds {
  if (disk.check.value === 'none') return 0;
  const { id } = disk;
  const takesMs = context.parameters.diskCheckDuration;
  const values = { disk: id, node: node.id, takesMs };
  const reason = {
    because: causeIdsOf(disk.check, cause, disk.reservation, disk.renewer),
    rule: 'check-disk',
  };
  const started = context.record('disk-check-started', id, values, reason);
  disk.check = { value: 'runs', cause: started };
  return takesMs;
}

/** Finishes any running check and clears the disk's dirty flag. */
export function finishDiskCheck(context: RunContext, disk: Disk): void {
  if (disk.check.value !== 'runs') return;
  const { id } = disk;
  const reason = { because: causeIdsOf(disk.check), rule: 'check-disk' };
  disk.check = {
    value: 'none',
    cause: context.record('disk-check-ended', id, { disk: id }, reason),
  };
}

/** Returns an always-true condition that lists a finished Chkdsk run as a cause of later events. */
export function diskCheckCondition({ check }: Disk): ConditionResult {
  return check.value === 'none' ? conditionResultFromEvent(true, check.cause) : CONDITION_MET;
}
