import type { VNode } from 'preact';
import { describeCount } from '#model';
import type { VotesView } from '#presentation';
import { memo } from '../diagram/memo.ts';
import { abbreviateVoterName } from '../diagram/abbreviate-voter-name.ts';

/** The most votes that fit in the status bar beside the indicator of connected users. */
const MAX_VOTES_BESIDE_USERS = 6;

/** Shows all votes in a row. A network partition keeps quorum if it holds more than half. */
export const VoteRow = memo(({ votes }: { readonly votes: VotesView }): VNode => {
  const { voters, counted, of, needed, isForced, hasRemovedVote, tone } = votes;
  const { otherPartitionNodes = [] } = votes;
  // Votes are not recalculated while quorum is forced, so the row would omit running members.
  if (isForced && hasRemovedVote && otherPartitionNodes.length === 0)
    return (
      <div class="vote-row" data-tone={tone}>
        <div class="vote-count">Quorum is forced, so votes are not counted</div>
      </div>
    );
  const names = voters.filter(({ state }) => state === 'counted').map(({ name }) => name);
  const cells = [
    ...voters.filter(({ id }) => !otherPartitionNodes.includes(id)),
    ...otherPartitionNodes.map((id) => ({ id, name: id, state: 'rival' })),
  ];
  return (
    <div class="vote-row" data-tone={tone} data-many={cells.length > MAX_VOTES_BESIDE_USERS}>
      <p role="img" aria-label={`Votes counted: ${names.join(', ') || 'none'}`}>
        {cells.map(({ id, name, state }) => (
          <i key={id} data-vote={state}>
            <span>{name}</span>
            <b>{abbreviateVoterName(name)}</b>
          </i>
        ))}
      </p>
      {otherPartitionNodes.length > 0 ? (
        <p class="vote-count">
          Two partitions <span>have quorum</span>
        </p>
      ) : (
        <p class="vote-count">
          <b>{counted}</b> of {describeCount(of, 'vote')},{' '}
          <span>{isForced ? 'quorum forced' : `${needed} needed`}</span>
        </p>
      )}
      {hasRemovedVote && <p class="vote-note">One running node has no vote (dynamic quorum)</p>}
    </div>
  );
});
