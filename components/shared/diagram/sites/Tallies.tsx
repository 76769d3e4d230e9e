import type { VNode } from 'preact';
import { describeCount } from '#helpers';
import type { TallyView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { Label } from '../parts/Part.tsx';

const MAX_TALLIES = 2;
/** In a narrow or a wide diagram, a longer list of members is replaced by their number. */
const MAX_LIST_LENGTH = { narrow: 12, wide: 28 } as const;

function voteStateOf({ counted, atMost = counted, total }: TallyView, index: number): string {
  if (index < counted) return 'held';
  if (index < atMost) return 'uncertain';
  return index < total ? 'missing' : 'removed';
}

/** Draws a marker for each vote. A removed vote keeps its element, so that it is seen to leave. */
function VoteMarkers(tally: TallyView): VNode {
  const { total, needed, removed } = tally;
  return (
    <span class="vote-markers" aria-hidden="true">
      {Array.from({ length: total + removed }, (_, index) => (
        <i
          key={index}
          data-vote={voteStateOf(tally, index)}
          data-majority={index === needed - 1 || undefined}
        />
      ))}
      {removed > 0 && <span>{describeCount(removed, 'vote')} removed</span>}
    </span>
  );
}

function VoteCount({ counted, atMost = counted, total, needed, countText }: TallyView): VNode {
  if (countText) return <span>{countText}</span>;
  const count =
    atMost > counted
      ? `${counted} or ${describeCount(atMost, 'vote')}`
      : `${counted} of ${describeCount(total, 'vote')}`;
  return (
    <span>
      {count}
      <span class="votes-needed">, {needed} needed</span>
    </span>
  );
}

function Members({ members }: TallyView): VNode {
  const list = members.join(', ');
  const within = (length: number): string =>
    `${list.length > length ? describeCount(members.length, 'node') : list}: `;
  return <Label full={within(MAX_LIST_LENGTH.wide)} short={within(MAX_LIST_LENGTH.narrow)} />;
}

interface TallyProps {
  readonly tally: TallyView;
  /** The name of the site that the tally stands under. */
  readonly siteName: string | undefined;
  readonly hasOtherPartitions: boolean;
  readonly hasMarkers: boolean;
}

function Tally({ tally, siteName, hasOtherPartitions, hasMarkers }: TallyProps): VNode {
  const { verdict, tone, counted, site, countText } = tally;
  return (
    <div
      class="vote-tally"
      data-term="tally"
      data-tone={tone}
      data-votes={counted}
      data-side={siteName && site}
    >
      {hasMarkers && !countText && <VoteMarkers {...tally} />}
      <span class="tally-text">
        <span>
          {hasOtherPartitions &&
            (siteName ? <span class="visually-hidden">{siteName}: </span> : <Members {...tally} />)}
          <b>{verdict}</b>
        </span>{' '}
        <VoteCount {...tally} />
      </span>
    </div>
  );
}

function Minorities({ tallies }: Pick<TalliesProps, 'tallies'>): VNode {
  return (
    <div class="vote-tally" data-term="tally" data-tone="failed">
      <span class="tally-text">
        <span>
          {tallies.length} partitions: <b>No quorum</b>
        </span>{' '}
        At most {describeCount(Math.max(...tallies.map(({ counted }) => counted)), 'vote')} each
      </span>
    </div>
  );
}

interface TalliesProps {
  readonly tallies: readonly TallyView[];
  readonly sites: readonly { readonly name: string; readonly nodes: readonly string[] }[];
  /** False if the servers draw the votes. */
  readonly hasMarkers?: boolean;
}

/**
 * Counts each partition's votes under its site. Partitions that are not sites name their members.
 * If there are many, those without quorum share one entry.
 */
export const Tallies = memo(({ tallies, sites, hasMarkers = true }: TalliesProps): VNode => {
  const viable = tallies.filter(({ tone }) => tone !== 'failed');
  const shown = tallies.length > MAX_TALLIES ? viable.slice(0, MAX_TALLIES) : tallies;
  const others =
    shown.length < MAX_TALLIES ? tallies.filter((tally) => !shown.includes(tally)) : [];
  const isBySite = sites.length > 1 && tallies.every(({ site }) => site >= 0);
  const [left = 0, right = left] = isBySite
    ? sites.map(({ nodes }) => nodes.length)
    : shown.map(({ members }) => members.length);
  const minorities = others.length > 0 && <Minorities tallies={others} />;
  const startsWithMinority = others[0] === tallies[0];
  return (
    <div class="vote-tallies" data-wider={left === right ? undefined : Number(right > left)}>
      {startsWithMinority && minorities}
      {shown.map((tally, index) => (
        <Tally
          key={index}
          tally={tally}
          siteName={isBySite ? sites[tally.site]?.name : undefined}
          hasOtherPartitions={tallies.length > 1}
          hasMarkers={hasMarkers}
        />
      ))}
      {!startsWithMinority && minorities}
    </div>
  );
});
