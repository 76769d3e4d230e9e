// What each site's storage holds during a split-brain, and after the sites have reconnected.
import { layOutStacks, type BandState, type StackContents, type StackView } from '#presentation';
import { MAIN_SITES, type MainSite } from './cluster.ts';
import { activeSitesOf, isSplitBrain, type QuorumState } from './quorum-state.ts';

export interface SiteWrites {
  readonly site: MainSite;
  readonly stack: StackView;
}

/** The widget has no write rate, so the stacks are not counted and have one height. */
const SCALE = { unit: 'commit', itemsPerSlip: 1, base: 2, room: 3 } as const;

function contentsOf(state: BandState, text: string): StackContents {
  const own = { state, after: 0, to: SCALE.room };
  return {
    ranges: [{ state: 'held', after: -Infinity, to: 0 }, own],
    stoppedAt: 0,
    bracket: { ...own, text, isCounted: false },
  };
}

/** Returns nothing unless both main sites have accepted writes independently. */
export function siteWritesOf(quorumState: QuorumState): readonly SiteWrites[] {
  const { activeSite, overruledSite } = quorumState.cluster;
  const writers = isSplitBrain(quorumState)
    ? activeSitesOf(quorumState)
    : [activeSite, overruledSite];
  if (!MAIN_SITES.every((site) => writers.includes(site))) return [];
  return MAIN_SITES.flatMap((site) => {
    const contents =
      site === overruledSite
        ? contentsOf('lost', 'separate writes discarded')
        : contentsOf(
            `${site}-side`,
            overruledSite ? 'separate writes kept' : 'writes only on this side',
          );
    // In a shared layout, the band of the loss would run across both stacks.
    return layOutStacks(SCALE, [contents]).stacks.map((stack) => ({ site, stack }));
  });
}
