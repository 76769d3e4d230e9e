import type { VNode } from 'preact';
import type { VoteView } from '#presentation';

/** A vote is `uncertain` if dynamic quorum may have removed it, or if its node has failed but is not yet declared down. */
export type VoteState = VoteView['state'] | 'uncertain';

const VOTE_LABELS: Readonly<Record<VoteState, string>> = {
  counted: '✓ 1 vote',
  uncounted: '1 vote',
  uncertain: '1 vote?',
  missing: '✕ 1 vote',
};

/** Returns the vote to draw for a node. A node without power counts until it is declared down, but gets no tick. */
export const nodeVoteOf = (
  state: VoteView['state'] | undefined,
  { hasPower }: { readonly hasPower: boolean },
): VoteState | undefined => (state === 'counted' && !hasPower ? 'uncertain' : state);

/** Draws a voter's vote, filled while it counts towards quorum. */
export function Vote({ state }: { readonly state: VoteState | undefined }): VNode {
  return (
    <span class="vote-badge" data-term={state ? 'vote' : 'no vote'} data-state={state}>
      {state ? VOTE_LABELS[state] : 'no vote'}
    </span>
  );
}
