import { causeIdsOf } from '../../core/kernel/rule.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { getCopyActivationBlocker } from './copy-selection.ts';
import {
  copiesInPartition,
  databaseCopiesOf,
  serverHostingCopy,
  hasDatabaseFiles,
} from './state.ts';

/**
 * Lists what stops each copy from mounting, such as `MBX1:unavailable MBX2:suspended`. A healthy
 * copy is listed as `dac`, because only Datacenter Activation Coordination can be blocking it.
 */
function listObstacles({ world }: RunContext, members: readonly Node[], database: number): string {
  return databaseCopiesOf(world, database)
    .map(
      (copy) =>
        `${serverHostingCopy(world, copy).id}:${getCopyActivationBlocker(members, copy) ?? 'dac'}`,
    )
    .join(' ');
}

/** True if a database is dismounted everywhere, for reasons that have not been reported yet. */
export function hasUnreportedMountBlockers(
  context: RunContext,
  members: readonly Node[],
  database: number,
): boolean {
  const copies = databaseCopiesOf(context.world, database);
  const isBeingRestored =
    !copies.some(hasDatabaseFiles) && copies.some(({ disk }) => disk.value !== 'failed');
  const ownCopies = copiesInPartition(context.world, database, members[0]?.partition ?? 0);
  if (isBeingRestored || ownCopies.some(({ state }) => state.value !== 'passive')) return false;
  const obstacles = listObstacles(context, members, database);
  return members.every(({ copyObstacles }) => copyObstacles[database] !== obstacles);
}

/** Records why a database stays dismounted. */
export function recordNoMountableCopy(
  context: RunContext,
  members: readonly Node[],
  database: number,
): void {
  if (!hasUnreportedMountBlockers(context, members, database)) return;
  const { plan, world } = context;
  const id = plan.dagDatabases[database]?.id ?? '';
  const obstacles = listObstacles(context, members, database);
  const because = causeIdsOf(
    databaseCopiesOf(world, database).flatMap((copy) => {
      const { service, system, mayMount } = serverHostingCopy(world, copy);
      return [copy.disk, copy.state, copy.movement, service, system, mayMount];
    }),
    ...members.map(({ peersChangeEventId }) => peersChangeEventId),
  );
  for (const node of members) node.copyObstacles = node.copyObstacles.with(database, obstacles);
  context.record(
    'no-copy-found',
    id,
    { database: id, obstacles },
    { because, rule: 'select-copy' },
  );
}
