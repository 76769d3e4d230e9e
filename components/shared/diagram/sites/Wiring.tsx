import type { VNode } from 'preact';
import type { Fraction, Frame, ReplicationLinkView, RequestRouteView } from '#presentation';
import { Track } from '../parts/network/Track.tsx';
import {
  clientTapOf,
  networkLines,
  pointAlong,
  routeBetween,
  storageLines,
  type Arrangement,
  type Point,
} from './arrangement.ts';
import { entrySiteOf, isGroupMoving, servingNodesOf, showsDisks } from './frame-queries.ts';
import { Lines } from './Lines.tsx';
import { NetworkRequests } from './NetworkRequests.tsx';

/** The share of a journey that is spent in the cable at each end, and its length in pixels. */
const CABLE_SHARE = 0.15;
const CABLE_LENGTH = 22;

interface CommitProps {
  readonly link: ReplicationLinkView;
  readonly route: readonly Point[];
  readonly commitProgress: Fraction;
}

/** Moves a commit to a secondary replica, and a synchronous replica's acknowledgement back. */
function Commit({ link: { isSynchronous }, route, commitProgress }: CommitProps): VNode {
  const travelled = isSynchronous ? 1 - Math.abs(1 - 2 * commitProgress) : commitProgress;
  const inCable = Math.max(0, 1 - Math.min(travelled, 1 - travelled) / CABLE_SHARE);
  const [x, y] = pointAlong(route, Math.max(0, (travelled - CABLE_SHARE) / (1 - 2 * CABLE_SHARE)));
  const kind = isSynchronous && commitProgress > 0.5 ? 'acknowledgement' : 'commit';
  return (
    <Track class="commit-track" x={x} y={y}>
      <rect
        data-commit={kind}
        x="-6"
        y={Math.round(inCable * CABLE_LENGTH) - 5}
        width="12"
        height="10"
        rx="2"
      />
    </Track>
  );
}

function MovingGroup({ name, at: [x, y] }: { name: string; at: Point }): VNode {
  const width = 20 + name.length * 8;
  return (
    <Track class="steady moving-group" x={x} y={y}>
      <rect x={-width / 2} y="-11" width={width} height="22" rx="11" />
      <text y="4">{name}</text>
    </Track>
  );
}

interface WiringProps {
  readonly frame: Frame;
  readonly arrangement: Arrangement;
  readonly isSmall: boolean;
  readonly routes: readonly RequestRouteView[];
}

/** Draws the networks, the clients' way to the service, and everything that travels along them. */
export function Wiring({ frame, arrangement, isSmall, routes }: WiringProps): VNode {
  const { nodes, publicNetwork, heartbeats, replicas, clusteredServer, groupMove } = frame;
  const privateNetwork = heartbeats.find(({ network }) => network !== publicNetwork.id);
  const tapOf = (id = '') => arrangement.connectionPoints.get(id) ?? clientTapOf(arrangement, 0);
  const route = (from?: string, to?: string) => routeBetween(arrangement, tapOf(from), tapOf(to));
  const commits = replicas?.links.map((link) => {
    const [from, to] = [link.from, link.to].map((index) => replicas.replicas[index]?.id);
    if (!frame.isLinked && tapOf(from).site !== tapOf(to).site) return null;
    return (
      <Commit
        key={to}
        link={link}
        route={route(from, to)}
        commitProgress={replicas.commitProgress}
      />
    );
  });
  return (
    <>
      <Lines
        kind="network"
        lines={networkLines(arrangement, 0.46)}
        isCut={!publicNetwork.isConnected}
      />
      {privateNetwork && !isSmall && (
        <Lines
          kind="private"
          lines={networkLines(arrangement, 0.3)}
          isCut={!privateNetwork.isConnected}
        />
      )}
      {showsDisks(frame, isSmall) && <Lines kind="storage" lines={storageLines(arrangement)} />}
      <Lines
        kind="route"
        lines={servingNodesOf(frame).map((id) =>
          routeBetween(arrangement, clientTapOf(arrangement, entrySiteOf(frame, id)), tapOf(id)),
        )}
      />
      {routes.length > 0 && (
        <NetworkRequests frame={frame} arrangement={arrangement} routes={routes} />
      )}
      {!isSmall && commits}
      {groupMove && isGroupMoving(frame) && (
        <MovingGroup
          name={clusteredServer.name}
          at={pointAlong(
            route(nodes[groupMove.from]?.id, nodes[clusteredServer.ownerIndex]?.id),
            groupMove.progress,
          )}
        />
      )}
    </>
  );
}
