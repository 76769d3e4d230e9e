import type { VNode } from 'preact';
import type { NodeView, VotesView, VoteView, WitnessView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { Label } from '../parts/Part.tsx';
import { nodeVoteOf, Vote } from '../parts/quorum/Vote.tsx';
import { Witness } from '../parts/quorum/Witness.tsx';

interface QuorumRowProps {
  readonly votes: VotesView;
  readonly witness: WitnessView | null;
  readonly left: NodeView;
  readonly right: NodeView;
}

/** Draws each node's vote below it, the witness between them, and the total. */
export const QuorumRow = memo((props: QuorumRowProps): VNode => {
  const { votes, witness, left, right } = props;
  const { voters, counted, total, needed, tone, isForced } = votes;
  const isRoutine = counted >= needed && witness?.tone !== 'failed' && witness?.tone !== 'pending';
  const voteOf = (id: string): VoteView['state'] | undefined =>
    voters.find((voter) => voter.id === id)?.state;
  const nodeVote = (node: NodeView): VNode => (
    <span class="node-vote" data-holds-witness={witness?.lockingNode === node.id}>
      <Vote state={nodeVoteOf(voteOf(node.id), node)} />
    </span>
  );
  return (
    <div class="quorum-row">
      {nodeVote(left)}
      {witness ? (
        <Witness
          witness={witness}
          title={witness.name ?? 'Witness'}
          isRoutine={isRoutine}
          shortStatusText={witness.shortStatusText}
          vote={voteOf(witness.id)}
        />
      ) : (
        <span />
      )}
      {nodeVote(right)}
      <b class={isRoutine ? 'routine' : undefined} data-tone={tone} data-votes={counted}>
        <Label
          full={`${counted} of ${total} votes,\n${needed} needed${isForced ? ' (quorum forced)' : ''}`}
          short={`${counted} of ${total}\n${isForced ? 'forced' : 'votes'}`}
        />
      </b>
    </div>
  );
});
