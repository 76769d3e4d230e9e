import type { VNode } from 'preact';
import { describeCount } from '#helpers';
import type { DataLossView } from '#presentation';
import { memo } from '../../../rendering/memo.ts';
import { ChangeIcon, type Change } from './Changes.tsx';

interface TallyProps {
  readonly kind: Change['kind'];
  readonly count: number;
  readonly fate: 'recovered' | 'at-risk' | 'lost';
  /** The words after the count and its noun, such as `redelivered`. */
  readonly outcome: string;
}

/** Counts one kind of change, beside its symbol. */
export function Tally({ kind, count, fate, outcome }: TallyProps): VNode | null {
  if (count === 0) return null;
  return (
    <span class="change-tally" data-kind={kind} data-fate={fate} data-count={count}>
      <ChangeIcon kind={kind} fate={fate} />
      {describeCount(count, kind === 'message' ? 'message' : 'draft')} {outcome}
    </span>
  );
}

/** Shows the data that an activation has lost, or would lose. */
export const DataLoss = memo(({ caption, loss, isLost, awaitsRedelivery }: DataLossView): VNode => {
  const { mailSentAgain = 0, mailLost = 0, editsLost = 0 } = loss ?? {};
  const lost = { fate: isLost ? 'lost' : 'at-risk', outcome: 'lost' } as const;
  const recovery = isLost && !awaitsRedelivery ? 'redelivered' : 'recoverable';
  return (
    <div class="data-loss">
      <b>{loss ? `${caption}:` : caption}</b>
      <Tally kind="message" count={mailSentAgain} fate="recovered" outcome={recovery} />
      <Tally kind="message" count={mailLost} {...lost} />
      <Tally kind="edit" count={editsLost} {...lost} />
      {loss && mailLost + editsLost === 0 && <span class="nothing-lost">✓ no data lost</span>}
    </div>
  );
});
