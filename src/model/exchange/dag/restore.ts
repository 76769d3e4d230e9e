import { causeIdsOf, eventReasonForUserAction } from '../../core/kernel/rule.ts';
import {
  createRefusal,
  refuseWithCommand,
  refuseAlreadyInState,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../../core/wording/refusals.ts';
import type { ReadContext, RunContext } from '../../subsystem.ts';
import { copyNamesOf } from './active-manager.ts';
import {
  databaseCopiesOf,
  serverHostingCopy,
  INITIAL_LOG_NUMBER,
  isActiveCopy,
  hasDatabaseFiles,
  type DatabaseCopy,
} from './state.ts';

/*
 * Recovers a database that has lost every copy. The simulation assumes that the last backup was
 * taken when the scenario began, and that it is restored to the active copy.
 */

const hasSurvivingCopy = ({ world }: ReadContext, { database }: DatabaseCopy): boolean =>
  databaseCopiesOf(world, database).some(hasDatabaseFiles);

/** Returns a refusal unless this is the active copy and every copy of the database is lost. */
function recoveryRefusal(context: ReadContext, copy: DatabaseCopy): Refusal | null {
  const { database, node } = copyNamesOf(context, copy);
  if (hasSurvivingCopy(context, copy))
    return createRefusal(
      'has-copy',
      `A copy of ${database} still has the data. Reseed from that copy instead of restoring a backup.`,
    );
  return isActiveCopy(context.world, copy)
    ? null
    : createRefusal(
        'not-active',
        `${node} holds a passive copy of ${database}. Specify the server that holds the active copy.`,
      );
}

/** Returns the reason why the disk of a copy cannot be replaced, or null if it can. */
export function replaceDiskRefusal(context: ReadContext, copy: DatabaseCopy): Refusal | null {
  if (copy.disk.value !== 'failed')
    return refuseAlreadyInState(context.plan, copy.id, 'not on a failed disk');
  return hasSurvivingCopy(context, copy) ? null : recoveryRefusal(context, copy);
}

export function replaceCopyDisk(context: RunContext, copy: DatabaseCopy): Refusal | null {
  const refusal = replaceDiskRefusal(context, copy);
  if (refusal) return refusal;
  const values = { ...copyNamesOf(context, copy), canReseed: hasSurvivingCopy(context, copy) };
  const cause = context.record(
    'copy-disk-replaced',
    copy.id,
    values,
    eventReasonForUserAction(copy.disk),
  );
  copy.disk = { value: 'empty', cause };
  return null;
}

/** Returns the reason why a backup cannot be restored to a copy, or null if it can. */
export function restoreRefusal(context: ReadContext, copy: DatabaseCopy): Refusal | null {
  const { id, system } = serverHostingCopy(context.world, copy);
  const refusal = recoveryRefusal(context, copy);
  if (refusal) return refusal;
  if (copy.disk.value === 'restoring')
    return refuseAlreadyInState(context.plan, copy.id, 'being restored');
  if (copy.disk.value === 'failed')
    return refuseWithCommand(
      'disk-failed',
      `The disk on ${id} has failed. Replace the disk first`,
      `repair ${copy.id}`,
    );
  return system.value === 'up' ? null : refuseOperatingSystemNotRunning(id, system.value);
}

export function startCopyRestore(context: RunContext, copy: DatabaseCopy): Refusal | null {
  const refusal = restoreRefusal(context, copy);
  if (refusal) return refusal;
  const takesMs = context.parameters.restoreDuration;
  const values = { ...copyNamesOf(context, copy), takesMs };
  const cause = context.record(
    'database-restore-started',
    copy.id,
    values,
    eventReasonForUserAction(copy.disk),
  );
  copy.disk = { value: 'restoring', cause };
  context.schedule(context.at + takesMs, 'copy-restore-ends', copy);
  return null;
}

/** Ends a restore early if its server is no longer running. */
export function recheckCopyRestore(context: RunContext, copy: DatabaseCopy): void {
  if (copy.disk.value !== 'restoring') return;
  if (serverHostingCopy(context.world, copy).system.value !== 'up')
    context.schedule(context.at, 'copy-restore-ends', copy);
}

/** Completes or interrupts a restore. A complete restore loses the logs written since the backup. */
export function endCopyRestore(context: RunContext, copy: DatabaseCopy): void {
  if (copy.disk.value !== 'restoring') return;
  const { system } = serverHostingCopy(context.world, copy);
  const isComplete = system.value === 'up';
  const missing = isComplete ? Math.max(0, copy.log - INITIAL_LOG_NUMBER) : 0;
  const values = { ...copyNamesOf(context, copy), isComplete, missing };
  const reason = { because: causeIdsOf(copy.disk, system), rule: 'restore-backup' };
  const cause = context.record('database-restore-ended', copy.id, values, reason);
  copy.disk = { value: isComplete ? 'works' : 'empty', cause };
  if (!isComplete) return;
  copy.log = INITIAL_LOG_NUMBER;
  // The backup is older than any deletion.
  const { [copy.database]: _undone, ...purges } = context.world.purges;
  context.world.purges = purges;
}
