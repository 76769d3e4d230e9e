import type { VNode } from 'preact';
import type { MemberView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';

/** Draws each site's own list of voters below the site, with those that it can reach ticked. */
export function MemberLists({ lists }: { lists: readonly (readonly MemberView[])[] }): VNode {
  return (
    <div class="member-lists">
      {lists.map((members, site) => {
        const listed = members.filter(({ state }) => state !== 'evicted').length;
        const reachable = members.filter(({ state }) => state === 'reachable').length;
        const hasMajority = 2 * reachable > listed;
        return (
          <div key={site} data-term="members" data-tone={hasMajority ? 'online' : 'offline'}>
            <strong>
              Its voters: {reachable} of {listed}
              {hasMajority ? ', a majority' : ' present'}
            </strong>
            {members.map(({ name, state }) => (
              <span key={name} data-member={state}>
                {state === 'reachable' && <StateIcon tone="online" />}
                {name}
              </span>
            ))}
          </div>
        );
      })}
    </div>
  );
}
