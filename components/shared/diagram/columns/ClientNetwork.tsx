import type { VNode } from 'preact';
import type { ConnectionView, Frame, NodeView, PublicNetworkView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { describeHeartbeats, HeartbeatLanes } from '../parts/network/HeartbeatLink.tsx';
import { HubTransport, pileSizeOf } from '../parts/network/HubTransport.tsx';
import { NetworkSwitch } from '../parts/network/NetworkSwitch.tsx';
import { Label, Part } from '../parts/Part.tsx';
import { Users } from '../parts/network/Users.tsx';
import { Wire } from '../parts/network/Wire.tsx';
import type { DiagramLayoutProps } from '../diagram-props.ts';
import { busyRoutesOf } from '../traffic/busy-routes.ts';
import { ClientRequests } from './ClientRequests.tsx';
import { moveOffsetOf } from './move-offset.ts';
import { lineOf } from './switch-lines.ts';

interface CablesProps {
  readonly cables: readonly ConnectionView[];
  readonly column: number;
  readonly network: PublicNetworkView;
}

/** Draws a server's cables. Of several working cables, only the one from the switch in use is blue. */
const Cables = memo(({ cables, column, network }: CablesProps): VNode => (
  <span class="client-cables" data-place={column}>
    {cables.map((cable) => {
      const isSpare = network.switches.some(
        ({ id, state }) => id === cable.switch && state === 'idle',
      );
      const state = isSpare && cable.state === 'used' ? 'idle' : cable.state;
      return <Wire key={cable.id} {...cable} state={state} line={lineOf(network, cable.switch)} />;
    })}
  </span>
));

/** Draws the switches one above the other, each at the start of its own line. */
const Switches = memo(({ network }: { network: PublicNetworkView }): VNode => (
  <>
    {network.switches.map((device) => (
      <NetworkSwitch key={device.id} device={device} line={lineOf(network, device.id)} />
    ))}
  </>
));

interface NetworkLineProps {
  readonly network: PublicNetworkView;
  readonly status: string;
  /** True if there is room for only the name between two cables. */
  readonly isBrief: boolean;
}

const NetworkLine = memo(({ network, status, isBrief }: NetworkLineProps): VNode => {
  const { id, name, isConnected } = network;
  const shortName = name.split(' ')[0] ?? name;
  return (
    <Part id={id} class="network-label">
      {isConnected ? (
        <Label full={status && !isBrief ? `${name}: ${status}` : name} short={shortName} />
      ) : (
        <Label full={isBrief ? `✕ ${name}` : `✕ ${name} disconnected`} short={`✕ ${shortName}`} />
      )}
    </Part>
  );
});

/** Describes the public network's heartbeats if they are missing, or if the text is about them. */
function publicHeartbeatStatus({ heartbeats, publicNetwork }: Frame, isDiscussed: boolean): string {
  const heartbeat = heartbeats.find(({ network }) => network === publicNetwork.id);
  if (!heartbeat) return isDiscussed ? 'clients only' : '';
  // The networks are out of step, so a second count would seem to contradict the first.
  const isCountedElsewhere = heartbeats.some(
    (other) => other !== heartbeat && other.isConnected && other.missed > 0,
  );
  if (heartbeat.missed > 0)
    return isCountedElsewhere ? 'heartbeats missed' : describeHeartbeats(heartbeat)[0];
  return isDiscussed && heartbeat.tone === 'online' ? 'clients and heartbeats' : '';
}

interface ClientNetworkProps extends DiagramLayoutProps {
  /** The servers below the network, from left to right. */
  readonly servers: readonly NodeView[];
}

/** Draws the name that users connect to, above the server that has it. A standby design has no such name. */
function ServiceName(props: ClientNetworkProps & { readonly column: number }): VNode {
  const { frame, detail, isLive, servers, column } = props;
  const { clusteredServer, heartbeats } = frame;
  // Among more than two servers, the cables are long enough for both the name and a break.
  const isNameAside =
    servers.length <= 2 && servers[column]?.cables.some(({ state }) => state === 'cut');
  const isClustered = heartbeats.length > 0;
  return (
    <span
      class="service-name"
      data-aside={isNameAside || undefined}
      data-place={column}
      style={moveOffsetOf(frame, isLive)}
    >
      <Part id={clusteredServer.group} class="name-tag" data-held={clusteredServer.isOwnerRunning}>
        {clusteredServer.name}
        {isClustered && detail !== 'first' && clusteredServer.address && (
          <span class="routine">
            <Label full={` · ${clusteredServer.address}`} />
          </span>
        )}
      </Part>
    </span>
  );
}

/** Draws the users, Hub Transport and the network that connects them to the servers. */
export function ClientNetwork(props: ClientNetworkProps): VNode {
  const { frame, detail, isLive, servers } = props;
  const { clients, mail, publicNetwork, clusteredServer, heartbeats, nodes, traffic } = frame;
  const placeOf = (node?: string): number =>
    Math.max(
      0,
      servers.findIndex(({ id }) => id === node),
    );

  const [route] = mail ? traffic.routes : [];
  const heartbeat = heartbeats.find(({ network }) => network === publicNetwork.id);
  const isSimple = detail === 'first';

  // The simplest diagram names the public network only when a network has failed.
  const isNamed =
    !isSimple || [publicNetwork, ...heartbeats].some(({ isConnected }) => !isConnected);
  const pileSize = mail ? pileSizeOf(mail) : 0;
  return (
    <div
      class="client-network"
      data-connected={publicNetwork.isConnected}
      data-mail={mail !== null}
      data-line={lineOf(publicNetwork, route?.switch)}
      data-has-queue={pileSize > 0 || mail?.delivery?.source === 'dumpster' || undefined}
    >
      {mail && <Users clients={clients} showsEveryUser={isSimple && isLive} />}
      {mail && (
        <HubTransport
          hub={mail.hub}
          pileSize={pileSize}
          isUnnamed={isSimple || (Boolean(frame.copy?.logStream) && !mail.hub.isAtSenders)}
          hasDataLoss={Boolean(frame.copy?.dataLoss)}
        />
      )}
      {route?.failsAt === null && <i class="client-route" data-place={placeOf(route.node)} />}
      {route && busyRoutesOf(props).includes(route) && (
        <ClientRequests route={route} column={placeOf(route.node)} />
      )}
      <Switches network={publicNetwork} />
      {heartbeat?.isConnected && isNamed && <HeartbeatLanes {...heartbeat} />}
      {isNamed && (
        <NetworkLine
          network={publicNetwork}
          status={publicHeartbeatStatus(frame, detail === 'networks')}
          isBrief={servers.length > 2}
        />
      )}
      {servers.map(({ id, cables }, index) => (
        <Cables key={id} cables={cables} column={index} network={publicNetwork} />
      ))}
      {clusteredServer.name && nodes.length > 1 && !frame.copy?.logStream && (
        <ServiceName {...props} column={placeOf(nodes[clusteredServer.ownerIndex]?.id)} />
      )}
    </div>
  );
}
