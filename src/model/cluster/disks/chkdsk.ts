import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { Milliseconds } from '../../core/kernel/instant.ts';
import {
  conditionResult,
  withFailureReason,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { Disk, Node, RunContext } from '../../subsystem.ts';
import { startDiskCheck } from '../../hardware/disk-checks/chkdsk.ts';
import { propertyKey } from '../properties/read.ts';

/** The DiskRunChkDsk values for "never run Chkdsk" and "fail instead of running Chkdsk". */
const CHKDSK_NEVER = 4;
const CHKDSK_FAIL = 5;

function chkdskSettingOf({ plan, world }: RunContext, { id }: Disk) {
  const resource = plan.resourceOfDisk[id];
  return resource && world.properties[propertyKey(resource.id, 'DiskRunChkDsk')];
}

/** Starts Chkdsk before a disk comes online, if needed and enabled, and returns its duration. */
export function startChkdskIfNeeded(
  context: RunContext,
  disk: Disk,
  node: Node,
  cause: EventId,
): Milliseconds {
  return chkdskSettingOf(context, disk)?.value === CHKDSK_NEVER
    ? 0
    : startDiskCheck(context, disk, node, cause);
}

/** Fails if the volume is dirty and DiskRunChkDsk is set to "fail instead of running Chkdsk". */
export function passesDirtyVolumeCheck(context: RunContext, disk: Disk): ConditionResult {
  const setting = chkdskSettingOf(context, disk);
  if (disk.check.value === 'none' || setting?.value !== CHKDSK_FAIL) return CONDITION_MET;
  const why =
    'The volume is marked as dirty, and the disk resource is configured to fail instead of running Chkdsk.';
  return withFailureReason(conditionResult(false, [disk.check.cause, setting.cause]), why);
}
