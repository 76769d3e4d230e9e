import { getById } from '#helpers';
import { canAccessDisk, type Instant, type Plan, type World } from '#model';
import { isNodeRunning } from '../../state/service-state.ts';
import { animationProgress } from '../animation-progress.ts';
import { arbitratingNodeOf } from '../quorum/witness.ts';
import type { DiskLockView, DiskView } from './disk-view.ts';

type Disk = World['disks'][number];

/** True if a node is renewing its SCSI reservation of a disk. */
export const isRenewing = (plan: Plan, world: World, node: string, disk: Disk): boolean =>
  disk.renewer.value === node &&
  isNodeRunning(world, node) &&
  canAccessDisk(plan, world, getById(world.nodes, node), disk).holds;

/** Returns the reservation of some disks, or null if all have failed. The last reserved disk decides. */
function lockOf(plan: Plan, world: World, views: readonly DiskView[]): DiskLockView | null {
  const disks = views.flatMap(({ id, state }) =>
    state === 'failed' ? [] : getById(world.disks, id),
  );
  if (disks.length === 0) return null;
  const disk = disks.findLast(({ reservation }) => reservation.value !== null);
  const holder = disk?.reservation.value;
  if (!disk || !holder) return { state: 'open', holder: null };
  return { state: isRenewing(plan, world, holder, disk) ? 'held' : 'stale', holder };
}

/** Returns the lock of the disks that hold the mailbox server's data. */
export function dataLockOf(
  plan: Plan,
  world: World,
  disks: readonly DiskView[],
): DiskLockView | null {
  const dataDisks = disks.filter(({ holds }) => holds !== 'quorum');
  return lockOf(plan, world, dataDisks);
}

/** Returns the lock of the quorum disk, with the node that is arbitrating for it. */
export function quorumLockOf(
  plan: Plan,
  world: World,
  disks: readonly DiskView[],
  at: Instant,
): DiskLockView | null {
  const quorumDisks = disks.filter(({ holds }) => holds === 'quorum');
  const lock = lockOf(plan, world, quorumDisks);
  const challenger = arbitratingNodeOf(world);
  if (!lock || !challenger) return lock;
  const { id, membershipStage, membershipStageSince, stageEndsAt } = challenger;
  if (membershipStage.value === 'reserved' && lock.holder === id)
    return { ...lock, state: 'claimed' };
  const progress = animationProgress(at - membershipStageSince, stageEndsAt - membershipStageSince);
  return { ...lock, challenge: { node: id, progress } };
}
