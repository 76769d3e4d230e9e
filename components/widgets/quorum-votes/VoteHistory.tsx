import { Fragment, type VNode } from 'preact';
import type { VoteCount, VoteStep } from '#widgets/quorum-votes/index.ts';

function Count({ held, hasWitnessVote, total, needed }: VoteCount): VNode {
  return (
    <span class="step-count" data-tone={held >= needed ? 'online' : 'failed'}>
      <span class="vote-markers">
        {Array.from({ length: total }, (_, index) => (
          <i
            key={index}
            data-vote={index < held ? 'held' : 'missing'}
            data-witness-vote={(hasWitnessVote && index === held - 1) || undefined}
            data-majority={index === needed - 1 || undefined}
          />
        ))}
      </span>
      <b>
        {held} of {total}
      </b>
    </span>
  );
}

/** Draws the votes at each step in a row, with a line after the last vote that a majority needs. */
export function VoteHistory({ steps }: { readonly steps: readonly VoteStep[] }): VNode {
  const isDynamic = steps.some(({ recalculated }) => recalculated);
  return (
    <div class="vote-history" data-dynamic={isDynamic}>
      <span class="majority-key">needed</span>
      <span>At the failure</span>
      {isDynamic && <span>Recalculated</span>}
      {steps.map(({ label, count, recalculated }) => (
        <Fragment key={label}>
          <b>{label}</b>
          <Count {...count} />
          {recalculated && <Count {...recalculated} />}
        </Fragment>
      ))}
    </div>
  );
}
