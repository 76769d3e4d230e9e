import type { VNode } from 'preact';
import type { Frame } from '#presentation';
import { HeartbeatLink } from '../parts/network/HeartbeatLink.tsx';

/** Draws the networks that run directly between the nodes. */
export function PrivateNetworks({ frame }: { readonly frame: Frame }): VNode | null {
  const networks = frame.heartbeats.filter(({ network }) => network !== frame.publicNetwork.id);
  if (networks.length === 0) return null;
  return (
    <div class="between-servers">
      {networks.map((heartbeat) => (
        <HeartbeatLink key={heartbeat.network} heartbeat={heartbeat} />
      ))}
    </div>
  );
}
