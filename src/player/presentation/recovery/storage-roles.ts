import { hasSecondCopy } from '../state/data-at-risk.ts';
import type { Situation } from './trial.ts';

/** True if a part is one of the given disks, their array or a path to that array. */
function leadsToDisks({ plan }: Situation, part: string, disks: readonly number[]): boolean {
  const path = Object.values(plan.paths)
    .flat()
    .find(({ id }) => id === part);
  const { kind, index } = plan.parts[part] ?? {};
  const array = kind === 'array' ? index : path?.array;
  return disks.some((disk) => (kind === 'disk' ? disk === index : plan.arrayOf[disk] === array));
}

/** True for a disk, array or storage path that an active database uses. */
export const isActiveStorage = (situation: Situation, part: string): boolean =>
  situation.world.databases.some(({ disks }) => leadsToDisks(situation, part, disks));

/** True for a disk, array or storage path that only a passive copy uses. */
export const isPassiveStorage = (situation: Situation, part: string): boolean =>
  !isActiveStorage(situation, part) &&
  situation.world.copies.some(({ disks }) => leadsToDisks(situation, part, disks));

/** True for the storage of an active database or of a copy that waits to mount. */
export function isNeededStorage(situation: Situation, part: string): boolean {
  return (
    isActiveStorage(situation, part) ||
    situation.world.copies.some(
      ({ mountDeferralEventId, disks }) =>
        mountDeferralEventId !== null && leadsToDisks(situation, part, disks),
    )
  );
}

/** True if each active database still has its file, on a disk that works. */
export const hasDatabaseFile = ({ plan, world }: Situation): boolean =>
  world.databases.every(
    ({ file, disks }) =>
      file.value === 'kept' &&
      disks.every(
        (disk) =>
          plan.scenario.disks[disk]?.holds === 'logs' ||
          world.disks[disk]?.state.value === 'working',
      ),
  );

/**
 * Lists the passive copy's disks that have kept their files. A disk has not if it has failed since
 * it was last filled, by a seed or as part of the active copy.
 */
export function intactPassiveDisksOf({ plan, world, events }: Situation): readonly string[] {
  const activatedAt = events.findLast(({ kind }) => kind === 'copy-activated')?.at ?? 0;
  const filled = events.findLast(
    ({ kind, at }) => kind === 'seeding-ended' || (kind === 'service-restored' && at < activatedAt),
  );
  const failures = events.slice(filled?.id).filter(({ kind }) => kind === 'disk-failed');
  return world.copies
    .flatMap(({ disks }) => disks.flatMap((number) => plan.scenario.disks[number]?.id ?? []))
    .filter((id) => failures.every(({ subject }) => subject !== id));
}

/** Returns the disk with the logs that the passive copy has received, if it is intact. */
export const copiedLogDiskOf = (situation: Situation): string | undefined =>
  intactPassiveDisksOf(situation).find((id) => situation.plan.diskOf[id]?.holds === 'logs');

/** True if a storage group has a passive copy that could be mounted. */
export const hasCopyIn = ({ plan, world }: Situation): boolean =>
  plan.copies.some((copy) => hasSecondCopy({ plan, world, copy }));

/** Returns the intact disks whose passive database file has not replayed a mailbox's deletion. */
export function disksWithDeletedMailboxOf(situation: Situation): readonly string[] {
  const { plan, world } = situation;
  const isPending = world.storageGroups.some(({ loggedChanges }) =>
    loggedChanges.some(({ kind, isReplayed }) => kind === 'purge' && !isReplayed),
  );
  return intactPassiveDisksOf(situation).filter(
    (disk) => isPending && plan.diskOf[disk]?.holds !== 'logs',
  );
}
