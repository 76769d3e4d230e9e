import type { VNode } from 'preact';
import { describeSplitBrainPicture, type SplitBrainPicture } from '#widgets/split-brain/index.ts';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { Resource } from '../../shared/diagram/parts/servers/Resource.tsx';
import { Server } from '../../shared/diagram/parts/servers/Server.tsx';
import { Users } from '../../shared/diagram/parts/network/Users.tsx';
import { HeartbeatIcons, Refusals, Requests } from '../../shared/diagram/traffic/Traffic.tsx';
import { percent } from '../../shared/rendering/percent.ts';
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

/** Moves requests from the clients to each node that receives them. */
function NodeRequests({ picture: { nodes } }: PictureProps): VNode {
  // The key restarts both routes together, so that their dots coincide on the clients' cable.
  const key = nodes.map(({ requests }) => requests).join();
  return (
    <div key={key} class="pair-requests">
      {nodes.map(({ id, requests }, place) => {
        const isFailing = requests === 'refused';
        return (
          requests && (
            <div key={id} class="client-requests" data-place={place}>
              <Requests segmentClass="from-users" isFailing={isFailing} />
              <Requests
                segmentClass="on-network"
                direction={place ? 'right' : 'left'}
                isFailing={isFailing}
              />
              <Requests segmentClass="on-cable" isFailing={isFailing} />
              {isFailing && <Refusals />}
            </div>
          )
        );
      })}
    </div>
  );
}

/** Moves heartbeats or replicated writes along the link between the nodes. */
function LinkMessages({ picture: { nodes, link } }: PictureProps): VNode | null {
  const [forward, back] = nodes.map(({ messages }) => messages);
  if (!forward && !back) return null;
  return link === 'replication' ? (
    <Requests segmentClass="replicated" direction={forward ? 'right' : 'left'} />
  ) : (
    <HeartbeatIcons interval={MESSAGE_INTERVAL_MS} forward={forward} back={back} />
  );
}

/** Draws the clients and their route to each node that holds the address. */
function Network({ picture, hasTraffic }: PictureProps): VNode {
  const { nodes, address, serving, warning } = picture;
  const connected = Number(serving !== 'neither');
  return (
    <div class="client-network" data-mail={false} data-serving={serving}>
      <Users
        clients={{ count: 1, connected }}
        label={connected ? 'Clients connected' : 'Clients offline'}
      />
      {warning && <b class="network-warning">{warning}</b>}
      {nodes.map(({ id, cable, hasAddress }, place) => (
        <span key={id} data-place={place}>
          {(cable === 'used' || cable === 'requesting') && (
            <i class="client-route" data-state={cable} />
          )}
          <span class="client-cables">
            <span class="wire-part" data-state={cable} />
          </span>
          {hasAddress && (
            <span class="service-name">
              <span class="name-tag">{address}</span>
            </span>
          )}
        </span>
      ))}
      {hasTraffic && <NodeRequests picture={picture} />}
    </div>
  );
}

/** Draws the fence devices, etcd or the Sentinels, and an arrow for each fencing request. */
function Arbiters({ picture: { arbiters, fencing } }: PictureProps): VNode {
  return (
    <div class="arbiters">
      {arbiters.map(({ name, statusText, tone, cables, lease }, index) => (
        <div key={index} class="arbiter" data-shared={cables.length > 1}>
          {cables.map((state, cable) => (
            <span key={cable} class="wire-part" data-state={state} />
          ))}
          <span class="witness-box" data-tone={tone}>
            <b>{name}</b> <i>{statusText}</i>
            {lease && (
              <svg class="lease-left" aria-hidden="true">
                <rect width={percent(lease.secondsLeft / lease.fullSeconds)} height="100%" />
              </svg>
            )}
          </span>
        </div>
      ))}
      {fencing.map(({ target, text, tone }) => (
        <b key={target} class="fence-arrow" data-target={target} data-tone={tone}>
          {text}
        </b>
      ))}
    </div>
  );
}

/** Draws the clients, the two nodes, the link between them and whatever decides which is active. */
export function SplitBrainDiagram({ picture, hasTraffic = false }: PictureProps): VNode {
  const { nodes, link, isLinked, arbiters } = picture;
  return (
    <Canvas
      mode={hasTraffic ? 'animated' : 'still'}
      description={describeSplitBrainPicture(picture)}
    >
      <div class="two-columns node-pair" data-elastic>
        <Network picture={picture} hasTraffic={hasTraffic} />
        {nodes.map((node, position) => (
          <Server key={node.id} node={node} isOwner={node.isActive} position={position}>
            <div class={arbiters.length > 0 ? 'resource-rows' : 'resource-rows whole-service'}>
              {node.resources.map((resource) => (
                <Resource
                  key={resource.label}
                  id={resource.label}
                  shortStatusText={resource.statusText}
                  {...resource}
                />
              ))}
              {node.writes && <WritesRow {...node.writes} />}
            </div>
          </Server>
        ))}
        <div class="between-servers">
          <span
            class="heartbeat-link"
            data-tone={isLinked ? 'online' : 'failed'}
            data-flowing={isLinked && nodes.every(({ cable }) => cable !== 'no-link')}
          >
            <span>{LINK_LABELS[link]}</span>{' '}
            <span class="heartbeat-wire" data-cut={!isLinked || undefined}>
              {hasTraffic && <LinkMessages picture={picture} />}
            </span>
            <i>{!isLinked && '✕ Link cut'}</i>
          </span>
        </div>
        {arbiters.length > 0 && <Arbiters picture={picture} />}
      </div>
    </Canvas>
  );
}
