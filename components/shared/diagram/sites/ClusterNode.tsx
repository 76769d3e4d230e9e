import type { VNode } from 'preact';
import type { Frame, NodeView, ReplicasView } from '#presentation';
import type { DiagramLayoutProps } from '../diagram-props.ts';

import { NodeContents } from '../parts/servers/NodeContents.tsx';
import { Part } from '../parts/Part.tsx';
import { MAX_SHORT_NAME_LENGTH, Server } from '../parts/servers/Server.tsx';
import { StoragePaths } from '../parts/storage/StoragePaths.tsx';
import { Vote } from '../parts/quorum/Vote.tsx';
import { Wire } from '../parts/network/Wire.tsx';
import { busyRoutesOf } from '../traffic/busy-routes.ts';
import { HeartbeatIcons, Refusals, Requests } from '../traffic/Traffic.tsx';
import { DatabaseCopies, GroupSummary, Replica } from './ServerContents.tsx';
import { Timeout } from './Timeout.tsx';
import { isGroupMoving, servingNodesOf, showsDisks } from './frame-queries.ts';

/** Returns the widths at which the nodes need two rows. They then have room only for a summary of their group. */
function wrappingOf({ nodes, sites }: Frame): 'never' | 'narrow' | 'wider' {
  if (nodes.length > 3) return 'wider';
  if (nodes.length < 3 || nodes.every(({ name }) => name.length <= MAX_SHORT_NAME_LENGTH))
    return 'never';
  return sites.length > 1 ? 'wider' : 'narrow';
}

interface ClusterNodeProps extends DiagramLayoutProps {
  readonly node: NodeView;
}

/** True if the node has no working primary replica, even though it may own the availability group. */
const lacksWorkingPrimary = ({ replicas }: Frame, { id }: NodeView): boolean =>
  replicas !== null && replicas.replicas.find((replica) => replica.id === id)?.state !== 'primary';

/** Draws the cables above a node, and the service's name if clients find it on this node. */
function Uplinks({ frame, node, isLive, isSmall }: ClusterNodeProps): VNode {
  const { nodes, heartbeats, publicNetwork, clusteredServer, databases } = frame;
  const index = nodes.indexOf(node);
  const route = busyRoutesOf({ frame, isLive }).find((candidate) => candidate.node === node.id);
  const working = servingNodesOf(frame).includes(node.id) ? 'used' : 'idle';
  return (
    <>
      <span class="slot-cables">
        {node.cables.map(({ state, ...cable }) => (
          <Wire
            key={cable.id}
            {...cable}
            state={state === 'cut' || state === 'no-link' ? state : working}
          >
            {route?.cable === cable.id && <Requests isFailing={route.failsAt !== null} />}
          </Wire>
        ))}
        {(route?.failsAt === 'cable' || route?.failsAt === 'server') && <Refusals />}
      </span>
      {!isSmall &&
        heartbeats.map(
          ({ network, interval, connections: { [index]: tap } }) =>
            tap && (
              <span
                key={network}
                class="cable-heartbeat"
                data-private={network !== publicNetwork.id}
                data-reaches-network={tap.reachesNetwork}
              >
                {isLive && tap.reachesNetwork && (
                  <HeartbeatIcons
                    interval={interval}
                    forward={tap.reachesPeer ? 'received' : 'lost'}
                  />
                )}
              </span>
            ),
        )}
      {!databases && clusteredServer.ownerIndex === index && !isGroupMoving(frame) && (
        <span class="service-name">
          <Part
            id={clusteredServer.group}
            class="name-tag"
            data-held={clusteredServer.isOwnerRunning && !lacksWorkingPrimary(frame, node)}
          >
            {clusteredServer.name}
          </Part>
        </span>
      )}
    </>
  );
}

function Contents({ frame, node, detail, isSmall }: ClusterNodeProps): VNode {
  const { nodes, databases, replicas, clusteredServer } = frame;
  if (databases)
    return <DatabaseCopies isSmall={isSmall} rows={databases.rows} server={nodes.indexOf(node)} />;
  if (replicas) {
    const replica = replicas.replicas.find(({ id }) => id === node.id);
    if (replica) return <Replica replica={replica} isOffline={node.tone === 'offline'} />;
    return (
      <div class="server-contents replica-contents">
        <span class="node-note">No replica</span>
      </div>
    );
  }
  const wrapping = detail === 'resources' ? 'never' : wrappingOf(frame);
  const summary = <GroupSummary node={node} group={clusteredServer.group} />;
  if (isSmall || wrapping === 'wider') return summary;
  return (
    <>
      {wrapping === 'narrow' && summary}
      <NodeContents node={node} detail={detail} group={clusteredServer.group} canExpand={false} />
    </>
  );
}

function Timeouts({ timeouts, node }: Pick<ReplicasView, 'timeouts'> & { node: string }): VNode {
  return (
    <div class="server-timeouts">
      {timeouts.map((dial) => dial.node === node && <Timeout key={dial.id} {...dial} />)}
    </div>
  );
}

/**
 * A server with replicas or database copies shows their roles inside, so it is "up", not active or
 * passive. If it is blocked, only its title has room for the reason.
 */
function headerOf({ replicas, databases }: Frame, node: NodeView): NodeView {
  if (!(replicas ?? databases) || (node.tone !== 'online' && !node.blocked)) return node;
  const statusText = node.blocked?.shortText ?? 'up';
  return { ...node, statusText, shortStatusText: statusText };
}

/** Draws a node with its cables, contents, vote and storage paths. */
export function ClusterNode(props: ClusterNodeProps): VNode {
  const { frame, node, detail, isSmall } = props;
  const { quorum, replicas, databases } = frame;
  return (
    <>
      <Uplinks {...props} />
      <Server
        node={headerOf(frame, node)}
        isOwner={!databases && node.activity === 'active' && !lacksWorkingPrimary(frame, node)}
      >
        <Contents {...props} />
        {quorum && <Vote state={quorum.votes[node.id]} />}
      </Server>
      {replicas && detail === 'timeouts' && (
        <Timeouts timeouts={replicas.timeouts} node={node.id} />
      )}
      {showsDisks(frame, isSmall) && (
        <StoragePaths paths={node.paths} routes={busyRoutesOf(props)} />
      )}
    </>
  );
}
