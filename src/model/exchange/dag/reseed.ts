import { isServiceResponsive } from '../../cluster/membership/members.ts';
import { canReachNode } from '../../hardware/reachability.ts';
import { causeIdsOf, eventReasonForUserAction } from '../../core/kernel/rule.ts';
import type { ReadContext, RunContext } from '../../subsystem.ts';
import {
  createRefusal,
  refuseAlreadyInState,
  refuseWithCommand,
  type Refusal,
} from '../../core/wording/refusals.ts';
import { copyNamesOf } from './active-manager.ts';
import {
  databaseCopiesOf,
  isMounted,
  newestLogAtTime,
  serverHostingCopy,
  hasDatabaseFiles,
  type DatabaseCopy,
} from './state.ts';
import { activeCopyRefusal, isPassiveCopy } from './passive-copy.ts';

/*
 * Seeding copies the active database to a new disk, a suspended copy or a copy that is added again
 * (Microsoft, Update-MailboxDatabaseCopy). The simulation assumes that it takes as long as a restore.
 */

function seedSourceOf({ plan, world }: ReadContext, copy: DatabaseCopy): DatabaseCopy | undefined {
  const target = serverHostingCopy(world, copy);
  if (!isServiceResponsive(target)) return undefined;
  return databaseCopiesOf(world, copy.database).find((other) => {
    const source = serverHostingCopy(world, other);
    return (
      other !== copy &&
      isMounted(other) &&
      source.partition === target.partition &&
      canReachNode(plan, world, source, target).holds
    );
  });
}

/** True if only a seed can bring the copy back. A suspended copy can simply be resumed. */
export const needsSeed = ({ disk, movement }: DatabaseCopy): boolean =>
  disk.value === 'empty' || movement.value === 'removed';

/** Returns the reason why a copy cannot be reseeded, or null if it can. */
export function reseedRefusal(context: ReadContext, copy: DatabaseCopy): Refusal | null {
  const { database, node } = copyNamesOf(context, copy);
  const { id, disk, movement } = copy;
  if (disk.value === 'failed')
    return refuseWithCommand(
      'disk-failed',
      `The disk on ${node} has failed. Replace the disk first`,
      `repair ${id}`,
    );
  if (!needsSeed(copy)) {
    if (!hasDatabaseFiles(copy))
      return refuseAlreadyInState(
        context.plan,
        id,
        disk.value === 'seeding' ? 'being reseeded' : 'being restored',
      );
    if (!isPassiveCopy(context, copy)) return activeCopyRefusal(context, copy);
    if (movement.value !== 'suspended')
      return refuseWithCommand(
        'not-suspended',
        'A reseed replaces the files of this copy. Suspend the copy first',
        `suspend-copy ${id}`,
      );
  }
  return seedSourceOf(context, copy)
    ? null
    : createRefusal(
        'not-online',
        `To reseed this copy, ${node} must be in the cluster and able to reach a mounted copy of ${database}.`,
      );
}

export function startReseed(context: RunContext, copy: DatabaseCopy): Refusal | null {
  const refusal = reseedRefusal(context, copy);
  if (refusal) return refusal;
  const takesMs = context.parameters.restoreDuration;
  const values = {
    ...copyNamesOf(context, copy),
    takesMs,
    wasRemoved: copy.movement.value === 'removed',
  };
  const reason = eventReasonForUserAction(copy.disk, copy.movement);
  const cause = context.record('copy-reseed-started', copy.id, values, reason);
  copy.disk = { value: 'seeding', cause };
  copy.movement = { value: 'on', cause };
  // From now on, the other copies have to keep only the logs that are newer than the seed.
  copy.log = newestLogAtTime(context, seedSourceOf(context, copy) ?? copy, context.at);
  copy.oldestRequiredLog = copy.log;
  context.schedule(context.at + takesMs, 'copy-reseed-ends', copy);
  return null;
}

const canContinue = (context: ReadContext, copy: DatabaseCopy): boolean =>
  copy.movement.value !== 'removed' && seedSourceOf(context, copy) !== undefined;

/** Ends a reseed early if it has lost its source. */
export function recheckReseed(context: RunContext, copy: DatabaseCopy): void {
  if (copy.disk.value === 'seeding' && !canContinue(context, copy))
    context.schedule(context.at, 'copy-reseed-ends', copy);
}

export function endReseed(context: RunContext, copy: DatabaseCopy): void {
  if (copy.disk.value !== 'seeding') return;
  const { world, at } = context;
  const isComplete = canContinue(context, copy);
  const because = causeIdsOf(
    copy.disk,
    copy.movement,
    serverHostingCopy(world, copy).service,
    databaseCopiesOf(world, copy.database).map(({ state }) => state),
  );
  const values = { ...copyNamesOf(context, copy), isComplete };
  const cause = context.record('copy-reseed-ended', copy.id, values, {
    because,
    rule: 'seed-copy',
  });
  copy.disk = { value: isComplete ? 'works' : 'empty', cause };
  if (!isComplete) return;
  copy.log = newestLogAtTime(context, seedSourceOf(context, copy) ?? copy, at);
  // Even a lagged copy starts from the present state of the database.
  copy.replayedLog = copy.log;
  copy.replayedPurgeEventId = world.purges[copy.database]?.cause ?? null;
}
