import type { VNode } from 'preact';
import type { RequestRouteView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { Refusals, Requests } from '../traffic/Traffic.tsx';

interface ClientRequestsProps {
  readonly route: RequestRouteView;
  /** The column of the route's server. */
  readonly column: number;
}

/** Moves requests from the users along the network and into a server, as far as they get. */
export const ClientRequests = memo(({ route, column }: ClientRequestsProps): VNode => {
  const { failsAt } = route;
  const isFailing = failsAt !== null;
  const isOnNetwork = failsAt !== 'switch' && failsAt !== 'network';
  // The key restarts all legs together, which keeps their dots in step and shifts no layout.
  return (
    <div
      key={`${column} ${failsAt}`}
      class="client-requests"
      data-place={column}
      data-fails-at={failsAt}
    >
      {failsAt !== 'switch' && <Requests segmentClass="from-users" isFailing={isFailing} />}
      {isOnNetwork && (
        <Requests segmentClass="on-network" direction="right" isFailing={isFailing} />
      )}
      {route.cable && <Requests segmentClass="on-cable" isFailing={isFailing} />}
      {isFailing && <Refusals />}
    </div>
  );
});
