import type { VNode } from 'preact';
import type { MemberListView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';

/** Draws each site's own list of members below the site, with the votes that it counts ticked. */
export function MemberLists({ lists }: { lists: readonly MemberListView[] }): VNode {
  return (
    <div class="member-lists">
      {lists.map(({ members, counted, total, hasMajority }, site) => (
        <div key={site} data-term="members" data-tone={hasMajority ? 'online' : 'offline'}>
          <strong>
            Its votes: {counted} of {total}
            {hasMajority ? ', a majority' : ' present'}
          </strong>
          {members.map(({ name, state }) => (
            <span key={name} data-member={state}>
              {state === 'counted' && <StateIcon tone="online" />}
              {name}
            </span>
          ))}
        </div>
      ))}
    </div>
  );
}
