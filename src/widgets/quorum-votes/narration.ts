import { describeList } from '#helpers';
import type { QuorumAction } from './cluster.ts';
import { describeVoters, explainBlockedFencing } from './explanations.ts';
import { QUORUM_PRODUCTS } from './products.ts';
import {
  evaluatedPartitionsOf,
  isSplitBrain,
  isWaitingForFencing,
  type QuorumState,
} from './quorum-state.ts';
import { quorumSubheading, sitesWithRunningNodes } from './status-text.ts';

function describeAction({ design }: QuorumState, action: QuorumAction): string {
  if (action.kind === 'force') return `An administrator forces quorum in the ${action.site} site`;
  if ('isCut' in action) {
    const link = action.kind === 'link' ? 'between the sites' : 'to the third site';
    return `The link ${link} ${action.isCut ? 'fails' : 'is reconnected'}`;
  }
  const change = action.isOn ? 'is powered on' : 'loses power';
  if (action.kind === 'witness')
    return `The ${QUORUM_PRODUCTS[design.product].witness?.toLowerCase() ?? 'witness'} ${change}`;
  return action.kind === 'site'
    ? `The ${action.site} site ${change}`
    : `${action.server} ${change}`;
}

/** Names the nodes that stop, if they are all in one site. The status band covers the other cases. */
function describeStoppedSite(quorumState: QuorumState): string {
  const stopped = evaluatedPartitionsOf(quorumState).filter(
    ({ verdict }) => verdict === 'no-quorum',
  );
  const [site, another] = stopped.flatMap(sitesWithRunningNodes);
  if (!site || another) return '';
  const nodes = describeList(stopped.flatMap(({ servers }) => servers.map(({ id }) => id)));
  const { withoutQuorum } = QUORUM_PRODUCTS[quorumState.design.product];
  return `The ${site} site (${nodes}) has no quorum, so ${withoutQuorum}.`;
}

/** The text has a fixed height, so a result that the votes do not explain leaves them out. */
function describeResult(quorumState: QuorumState): string {
  const fencing = isWaitingForFencing(quorumState) && explainBlockedFencing(quorumState);
  if (fencing) return fencing;
  const summary = quorumSubheading(quorumState).replace(/\.?$/, '.');
  if (isSplitBrain(quorumState) || quorumState.cluster.overruledSite) return summary;
  const voters = describeVoters(quorumState, { isBrief: true });
  return `${describeStoppedSite(quorumState) || summary} ${voters}`;
}

/** Returns the latest event and its result, as the simple diagram narrates them. */
export function narrateQuorumStep(quorumState: QuorumState): { headline: string; text: string } {
  const action = quorumState.actions.at(-1);
  return {
    headline: action ? describeAction(quorumState, action) : 'Nothing has failed',
    text: describeResult(quorumState),
  };
}
