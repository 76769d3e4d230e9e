import { isServiceResponsive } from '../../cluster/membership/members.ts';
import type { ReadContext } from '../../subsystem.ts';
import { createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import { copyNamesOf } from './active-manager.ts';
import { getActiveServerIndex } from './copy-selection.ts';
import { serverHostingCopy, type DatabaseCopy } from './state.ts';
import { canReachSite } from '../../hardware/reachability.ts';

/** True for a passive copy, the only kind that Suspend-MailboxDatabaseCopy accepts. */
export function isPassiveCopy({ plan, world }: ReadContext, copy: DatabaseCopy): boolean {
  const server = serverHostingCopy(world, copy);
  // An unavailable server may not know which copy is active, so use the other servers' records.
  const members = isServiceResponsive(server)
    ? []
    : world.nodes.filter(
        (node) =>
          isServiceResponsive(node) &&
          canReachSite(plan, world, node, plan.siteOf[server.index]).holds,
      );
  return getActiveServerIndex(members.length > 0 ? members : [server], copy.database) !== copy.node;
}

export function activeCopyRefusal(context: ReadContext, copy: DatabaseCopy): Refusal {
  const { database, node } = copyNamesOf(context, copy);
  return createRefusal(
    'is-active',
    `${node} holds the active copy of ${database}. Specify a passive copy.`,
  );
}
