import type { VNode } from 'preact';
import { describeSplitBrainPicture, type SplitBrainPicture } from '#widgets/split-brain/index.ts';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { HEART } from '../../shared/diagram/parts/network/heart.ts';
import { Users, userSymbolAt } from '../../shared/diagram/parts/network/Users.tsx';
import { Vote } from '../../shared/diagram/parts/quorum/Vote.tsx';
import { Resource } from '../../shared/diagram/parts/servers/Resource.tsx';
import { Server } from '../../shared/diagram/parts/servers/Server.tsx';
import { HeartbeatIcons, Refusals, Requests } from '../../shared/diagram/traffic/Traffic.tsx';
import { Etcd, FenceDevices, OwnTimers, Sentinels } from './deciders.tsx';
import { WritesRow } from './WritesRow.tsx';

const LINK_LABELS: Readonly<Record<SplitBrainPicture['link'], string>> = {
  advertisements: 'Advertisements',
  heartbeats: 'Heartbeats',
  replication: 'Replication',
};
/** keepalived's default. Corosync's messages are drawn at the same rate. */
const MESSAGE_INTERVAL_MS = 1_000;

interface PictureProps {
  readonly picture: SplitBrainPicture;
  readonly hasTraffic?: boolean;
}

/** Draws a group of clients above each node, and the route of its requests. */
function Network({ picture, hasTraffic }: PictureProps): VNode {
  const { clients, nodes, address, serving, warning, partition } = picture;
  return (
    <div class="client-network" data-serving={serving}>
      {clients.map(({ sendsTo, isServed }, side) => {
        const place = Number(sendsTo === 'second');
        return (
          <div key={side} class="client-group" data-side={side}>
            <Users
              clients={{ count: 1, connected: Number(isServed) }}
              label={isServed ? 'Clients served' : 'Clients not served'}
            />
            {isServed && <i class="served-route" data-place={place} />}
            {hasTraffic && sendsTo && (
              // The key restarts both groups' dots together, so that they coincide on a shared cable.
              <div key={JSON.stringify(clients)} class="client-requests" data-place={place}>
                <Requests
                  segmentClass="on-network"
                  direction={place ? 'right' : 'left'}
                  isFailing={!isServed}
                />
                <Requests segmentClass="on-cable" isFailing={!isServed} />
                {!isServed && <Refusals />}
              </div>
            )}
          </div>
        );
      })}
      {warning && !partition && <b class="network-warning">{warning}</b>}
      {nodes.map(
        ({ id, hasAddress }, place) =>
          hasAddress && (
            <span key={id} data-place={place}>
              <span class="service-name">
                <span class="name-tag">{address}</span>
              </span>
            </span>
          ),
      )}
    </div>
  );
}

/** Draws the link between the nodes, its messages, and the advertisements that NODE2 has missed. */
function Link({ picture, hasTraffic }: PictureProps): VNode {
  const { nodes, link, isLinked, partition, missed } = picture;
  const [forward, back] = nodes.map(({ messages }) => messages);
  // Only a primary and a standby that it can reach replicate.
  const isIdle = link === 'replication' && !(forward ?? back);
  const traffic =
    link === 'replication' ? (
      <Requests segmentClass="replicated" direction={forward ? 'right' : 'left'} />
    ) : (
      <HeartbeatIcons interval={MESSAGE_INTERVAL_MS} forward={forward} back={back} />
    );
  return (
    <div class="between-servers">
      <span
        class="heartbeat-link"
        data-tone={isLinked ? 'online' : 'failed'}
        data-flowing={isLinked && !isIdle && !nodes.some(({ isDown }) => isDown)}
      >
        <span>{isIdle ? 'No replication' : LINK_LABELS[link]}</span>{' '}
        <span class="heartbeat-wire" data-cut={(!isLinked && !partition) || undefined}>
          {hasTraffic && (forward ?? back) && traffic}
        </span>
        {missed && (
          <span class="missed-hearts">
            {Array.from({ length: missed.limit }, (_, index) => (
              <svg key={index} viewBox="0 0 24 24" data-missed={index < missed.count}>
                <path d={HEART} />
              </svg>
            ))}
            <b>
              NODE2 missed {missed.count}&nbsp;of&nbsp;{missed.limit}
            </b>
          </span>
        )}
      </span>
    </div>
  );
}

/** Draws the clients, the two nodes, the link between them and whatever decides which is active. */
export function SplitBrainDiagram({ picture, hasTraffic = false }: PictureProps): VNode {
  const { nodes, partition, sentinels, fencing, lease } = picture;
  return (
    <Canvas
      mode={hasTraffic ? 'animated' : 'still'}
      description={describeSplitBrainPicture(picture)}
    >
      <div class="two-columns node-pair" data-elastic data-lease={lease && ''}>
        {partition && (
          <b class="partition-line" data-extent={partition}>
            Partition
          </b>
        )}
        <Network picture={picture} hasTraffic={hasTraffic} />
        {nodes.map(({ resource, writes, quorum, ...node }, position) => (
          <Server key={node.id} node={node} isOwner={node.isActive} position={position}>
            <div class="resource-rows">
              <Resource id={resource.label} shortStatusText={resource.statusText} {...resource} />
              {writes && <WritesRow {...writes} />}
              {quorum && (
                <span class="node-reason">
                  <Vote state={quorum.isHeld ? 'counted' : 'uncounted'} /> {quorum.text}
                </span>
              )}
              {position === 1 && fencing?.confirmation && (
                <span class="node-reason">
                  <svg width="14" height="18">
                    <path d={userSymbolAt(0)} />
                  </svg>
                  {fencing.confirmation}
                </span>
              )}
            </div>
            {position === 0 && lease && <OwnTimers {...lease} />}
          </Server>
        ))}
        <Link picture={picture} hasTraffic={hasTraffic} />
        {sentinels && <Sentinels {...sentinels} />}
        {fencing && <FenceDevices {...fencing} />}
        {lease && <Etcd {...lease} />}
      </div>
    </Canvas>
  );
}
