// Data that a replicated database loses without an activation.
import { describeCount, describeList } from '#helpers';
import { countMail, getPassiveCopy, type Instant, type PassiveCopyContext } from '#model';
import type { CopySideView, DataLossView, LogShippingView } from './log-shipping-view.ts';

/** Reports all the lost mail if a restore or another event has lost more than activations did. */
export function furtherMailLossOf(
  { plan, world, copy }: PassiveCopyContext,
  at: Instant,
): DataLossView | null {
  const { lost } = countMail(plan, world, at);
  const lostInActivations = getPassiveCopy(world, copy).loss?.mailLost ?? 0;
  return lost > lostInActivations && world.service.value === 'online'
    ? { caption: `${describeCount(lost, 'message')} lost in total`, loss: null }
    : null;
}

const deletedMailboxesOf = ({ database }: CopySideView): readonly string[] =>
  database.mailboxes.filter(({ isDeleted }) => isDeleted).map(({ name }) => `${name}’s`);

/** Says which copies a mailbox deletion has reached, or returns null if there has been none. */
export function mailboxDeletionOf({ sides, activeIndex }: LogShippingView): DataLossView | null {
  const deleted = deletedMailboxesOf(sides[activeIndex]);
  if (deleted.length === 0) return null;
  const isReplayed = sides.every((side) => deletedMailboxesOf(side).length === deleted.length);
  const subject = `${describeList(deleted)} ${deleted.length > 1 ? 'mailboxes are' : 'mailbox is'}`;
  return {
    caption: `${subject} permanently deleted from ${isReplayed ? 'both copies' : 'the active copy'}.`,
    loss: null,
  };
}
