// The effects of a run on the data.
import type { TimedAction } from '#model';
import { deletedMailboxesOf } from '../../state/data-at-risk.ts';
import { dataBalanceIn } from '../../outcome/data-balance.ts';
import { listData, type DataAmount } from '../../phrases/describe-loss.ts';
import { lossIn } from '../../recovery/recovery-cost.ts';
import { disksWithDeletedMailboxOf } from '../../recovery/storage-roles.ts';
import { lossBetween, situationAt, type Situation } from '../../recovery/trial.ts';
import type { Statement } from '../statement.ts';
import { lastOf } from './events.ts';
import type { DiagnosisContext } from './context.ts';

export const countKindsOfData = (amount: Partial<DataAmount>): number => listData(amount).length;

/** Says whether a copy still has the last deleted mailbox, and counts those that share its fate. */
function lastDeletionIn(situation: Situation): { isInACopy: boolean | undefined; count: number } {
  const deleted = deletedMailboxesOf(situation, situation.at);
  const isInACopy = deleted.at(-1);
  return { isInACopy, count: deleted.filter((isKept) => isKept === isInACopy).length };
}

/** Returns the last action that took away a copy which still had a deleted mailbox. */
export const actionThatLostMailbox = ({
  execution,
  actions,
}: DiagnosisContext): TimedAction | undefined =>
  actions.findLast(
    ({ at, action }) =>
      action.verb !== 'purge-mailbox' &&
      lossBetween(situationAt(execution, at - 1), situationAt(execution, at)).mailboxes > 0,
  );

/** Says whether a copy still has a deleted mailbox, if one was deleted. */
export function deletionIn(state: DiagnosisContext): Statement | undefined {
  const { world, events } = state.situation;
  const { isInACopy, count } = lastDeletionIn(state.situation);
  if (isInACopy === undefined) return undefined;
  if (isInACopy) return { id: 'mailbox-in-copy', count };
  if (actionThatLostMailbox(state)?.action.verb === 'fail') return { id: 'mailbox-destroyed' };
  if (events.some(({ kind }) => kind === 'purge-replayed' || kind === 'purge-replayed-late'))
    return { id: 'purge-replayed', count };
  const hasLaggedCopy = world.databaseCopies.some(({ lag }) => lag > 0);
  return { id: hasLaggedCopy ? 'mailbox-not-in-copy' : 'mailbox-deleted', count };
}

/** Says how a deleted mailbox can be recovered. */
export function mailboxRecoveryOf(state: DiagnosisContext): Statement | undefined {
  const { situation, faults } = state;
  const { isInACopy, count } = lastDeletionIn(situation);
  if (!isInACopy) {
    // A copy that was removed, or that has lost only its logs, still has its database file.
    const hasFile =
      actionThatLostMailbox(state)?.action.verb === 'remove-copy' ||
      disksWithDeletedMailboxOf(situation).length > 0;
    return hasFile ? undefined : { id: 'mailbox-in-backup', count };
  }
  const isSuspended = faults.some(
    ({ kind, part }) =>
      kind === 'replication' &&
      !situation.world.databaseCopies.some(({ id, lag }) => id === part && lag === 0),
  );
  return isSuspended ? { id: 'recover-first', count } : { id: 'suspend-first' };
}

/** States all the data that the run has lost, if any. */
export function totalLossIn(
  situation: Situation,
  id: 'lost' | 'lost-in-total' | 'lost-earlier',
): Statement | undefined {
  const loss = dataBalanceIn(situation).lost;
  return countKindsOfData(loss) > 0 ? { id, loss } : undefined;
}

const beforeOutage = ({ execution, situation }: DiagnosisContext): Situation =>
  situationAt(execution, (lastOf(situation.events, 'service-lost')?.at ?? 0) - 1);

/** Says what the last outage lost, if anything, without the figures. */
export function lossInOutage(state: DiagnosisContext): Statement | undefined {
  const before = beforeOutage(state);
  const loss = lossBetween(before, state.situation);
  if (countKindsOfData(loss) === 0) return undefined;
  const copy =
    loss.messages + loss.edits > 0 ? lastOf(state.recent, 'copy-restored')?.values : undefined;
  const wasSuspended = before.world.copies.some(({ suspended }) => suspended.value);
  if (copy && copy.logsLost > 0)
    return { id: wasSuspended ? 'suspended-logs-lost' : 'uncopied-logs-lost' };
  return { id: copy?.openLogLost ? 'current-log-lost' : 'data-lost' };
}

/** True if the last action restored a backup that has a deleted mailbox. */
export function hasRestoredMailbox({ execution, situation, recent }: DiagnosisContext): boolean {
  const restore = lastOf(recent, 'restore-ended') ?? lastOf(recent, 'database-restore-ended');
  return (
    restore !== undefined &&
    lossBetween(situation, situationAt(execution, restore.at - 1)).mailboxes > 0
  );
}

/** True if a DAG has just mounted a database in another site than the one that last served it. */
export function hasChangedSite({ situation: { plan, events }, recent }: DiagnosisContext): boolean {
  const siteOf = (node: string): number =>
    plan.scenario.sites.findIndex(({ parts }) => parts.includes(node));
  return recent.some((mount) => {
    if (mount.kind !== 'copy-mounted') return false;
    const { database, node } = mount.values;
    const earlier = events.filter(
      ({ id, values }) => id < mount.id && 'database' in values && values.database === database,
    );
    const dismount = lastOf(earlier, 'copy-dismounted');
    return dismount !== undefined && siteOf(dismount.values.node) !== siteOf(node);
  });
}

/** Counts the messages that the transport dumpster has just sent again. */
export const redeliveredIn = ({ recent }: DiagnosisContext): number =>
  recent.reduce(
    (sum, { kind, values }) => sum + (kind === 'mail-sent-again' ? values.messages : 0),
    0,
  );

/** States the run's total loss after an outage, and whether that outage added to it. */
export function lossAfterOutage(state: DiagnosisContext): Statement | undefined {
  const { situation } = state;
  const before = beforeOutage(state);
  const loss = lossBetween(before, situation);
  if (countKindsOfData(lossIn(before)) > 0)
    return totalLossIn(situation, countKindsOfData(loss) > 0 ? 'lost-in-total' : 'lost-earlier');
  const count = redeliveredIn(state);
  if (count > 0 && loss.edits > 0 && countKindsOfData(loss) === 1)
    return { id: 'changes-lost', count, loss };
  return totalLossIn(situation, 'lost');
}
