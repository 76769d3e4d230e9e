import { getById } from '#helpers';
import { canAccessDisk, isServerDestroyed, type Instant, type Plan, type World } from '#model';
import { diskSpaceView } from '../storage/disk-space.ts';
import { arrayFaultOf } from '../storage/storage.ts';
import type { DatabaseDisksView, DiskView } from '../types.ts';
import { diskStatus, type DiskStatus } from '../storage/disk-view.ts';

type Server = World['nodes'][number];

/** Tells a failed disk from a healthy one that its server cannot use at the moment. */
function statusOf(plan: Plan, world: World, server: Server, index: number): DiskStatus {
  const disk = world.disks[index] as World['disks'][number];
  const array = plan.scenario.arrays[plan.arrayOf[index] ?? 0];
  if (isServerDestroyed({ plan, world }, server.id)) return diskStatus('destroyed', 'failed');
  if (disk.state.value !== 'working') return diskStatus('failed', 'failed');
  const fault = arrayFaultOf(plan, world, array?.id);
  if (fault) return diskStatus(fault === 'failed' ? 'unavailable' : fault, 'failed');
  if (server.system.value === 'down') return diskStatus('offline', 'offline');
  return canAccessDisk(plan, world, server, disk).holds
    ? diskStatus('working', 'online')
    : diskStatus('cut-off', 'offline');
}

/** Returns the database disk and the log disk of one database copy. */
export function databaseDisksView(
  plan: Plan,
  world: World,
  server: Server,
  disks: readonly number[],
  at: Instant,
): DatabaseDisksView {
  const diskViewOf = (holds: 'database' | 'logs'): DiskView => {
    const index = disks.find((disk) => plan.scenario.disks[disk]?.holds === holds) ?? disks[0] ?? 0;
    const { id = '', letter = '' } = plan.scenario.disks[index] ?? {};
    return {
      id,
      letter,
      holds,
      ...statusOf(plan, world, server, index),
      owner: null,
      hasDamagedPage: false,
      space: diskSpaceView(plan, world, id, at),
    };
  };
  return {
    database: diskViewOf('database'),
    logs: diskViewOf('logs'),
    isServerOff: server.system.value === 'down',
  };
}

/** True if the disk itself has failed. A disk in a failed array keeps its files. */
export const hasLostItsFiles = (world: World, { id, state }: DiskView): boolean =>
  state === 'destroyed' || getById(world.disks, id).state.value === 'failed';
