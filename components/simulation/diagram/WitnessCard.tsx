import type { VNode } from 'preact';
import type { VoteView, WitnessView } from '#presentation';
import { memo } from './memo.ts';

interface WitnessCardProps {
  readonly witness: WitnessView;
  readonly vote: VoteView['state'] | undefined;
  readonly isHighlighted: boolean;
}

/** Draws the witness. Its rounded shape shows that it is not a node. */
export const WitnessCard = memo(({ witness, vote, isHighlighted }: WitnessCardProps): VNode => {
  const { id, name, icon, tone, word, wordParts, isBack } = witness;
  return (
    <div class="witness" data-part={id} data-tone={tone} data-lit={isHighlighted || undefined}>
      <svg
        class="witness-icon"
        viewBox="0 0 28 22"
        data-tone={isBack ? 'online' : undefined}
        aria-hidden="true"
      >
        <path d={icon} />
      </svg>
      <b>{name}</b>
      {vote && <i class="vote" data-vote={vote} />}
      <span class="witness-state">
        {wordParts?.state ?? word}
        {wordParts && <span> ({wordParts.reason})</span>}
      </span>
    </div>
  );
});
