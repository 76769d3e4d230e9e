import type { VNode } from 'preact';
import type { RequestRouteView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { Refusals, Requests, withProperties } from '../traffic/Traffic.tsx';
import { clientTapOf, routeBetween, type Arrangement, type Point } from './arrangement.ts';
import { entrySiteOf, type LinkedSites } from './frame-queries.ts';

export type SiteRoute = Pick<RequestRouteView, 'node' | 'failsAt'>;

/** A straight part of a route, measured in server slots. */
interface LegProps {
  readonly column: number;
  readonly row: number;
  readonly across: number;
  readonly down: number;
  readonly isFailing: boolean;
}

const Leg = memo(({ column, row, across, down, isFailing }: LegProps): VNode => (
  <span class="site-leg" ref={withProperties({ column, row, slots: Math.abs(across + down) })}>
    <Requests direction={down > 0 ? 'down' : across < 0 ? 'left' : 'right'} isFailing={isFailing} />
  </span>
));

/** Returns the corners of a route along the network, as far as its requests get. */
function cornersOf(
  frame: LinkedSites,
  arrangement: Arrangement,
  { node, failsAt }: SiteRoute,
): readonly Point[] {
  const from = clientTapOf(arrangement, failsAt ? 0 : entrySiteOf(frame, node));
  if (failsAt === 'switch' || failsAt === 'network') return [[from.x, from.row]];
  const to =
    failsAt === 'link'
      ? { ...from, x: arrangement.columns[0] ?? 1 }
      : arrangement.connectionPoints.get(node);
  return routeBetween(arrangement, from, to ?? from);
}

interface NetworkRequestsProps {
  readonly frame: LinkedSites;
  readonly arrangement: Arrangement;
  readonly routes: readonly SiteRoute[];
}

interface EntryRequestsProps extends Omit<NetworkRequestsProps, 'arrangement'> {
  /** The index of the site in whose heading the requests are drawn. */
  readonly site: number;
}

/** Moves requests from the users into a site, or past the first site to the second. */
export function EntryRequests({ frame, routes, site }: EntryRequestsProps): VNode {
  const isServedAt = (entry: number): boolean =>
    routes.some(({ node, failsAt }) => !failsAt && entrySiteOf(frame, node) === entry);
  const isEntered = isServedAt(site) || (site === 0 && routes.some(({ failsAt }) => failsAt));
  return (
    <>
      {isEntered && <Requests segmentClass="into-site" isFailing={!isServedAt(site)} />}
      {site === 0 && isServedAt(1) && <Requests segmentClass="past-site" direction="right" />}
    </>
  );
}

/** Moves requests along the sites' network. Each server draws those on its own cable. */
export function NetworkRequests({ frame, arrangement, routes }: NetworkRequestsProps): VNode {
  const parts = routes.flatMap((route) =>
    cornersOf(frame, arrangement, route).map(([column, row], index, corners) => {
      const { node, failsAt } = route;
      const key = `${node} ${index}`;
      const next = corners[index + 1];
      if (!next) {
        const failsHere = failsAt && failsAt !== 'cable' && failsAt !== 'server';
        return (
          failsHere && (
            <span key={key} class="site-leg" ref={withProperties({ column, row })}>
              <Refusals />
            </span>
          )
        );
      }
      const across = next[0] - column;
      const down = next[1] - row;
      return (
        across + down !== 0 && (
          <Leg
            key={key}
            column={column}
            row={row}
            across={across}
            down={down}
            isFailing={failsAt !== null}
          />
        )
      );
    }),
  );
  // The key restarts all routes together, so that their dots coincide on a wire that they share.
  return (
    <div key={JSON.stringify([routes, frame.isLinked])} class="site-requests">
      {parts}
    </div>
  );
}
