import type { VNode } from 'preact';
import { getById } from '#helpers';
import type { CopySideView, NodeView, StorageGroupCopyView } from '#presentation';
import { ClientNetwork } from '../columns/ClientNetwork.tsx';
import { Delivery } from '../columns/Delivery.tsx';
import { hasWallSockets, PowerFeeds } from '../columns/PowerFeeds.tsx';
import { PrivateNetworks } from '../columns/PrivateNetworks.tsx';
import type { DiagramLayoutProps } from '../diagram-props.ts';
import { memo } from '../../rendering/memo.ts';
import { Backup } from '../parts/storage/Backup.tsx';
import { ChangeIcon } from '../parts/logs/Changes.tsx';
import { DataLoss } from '../parts/logs/DataLoss.tsx';
import { Legend } from '../parts/Legend.tsx';
import { BoxShapes } from '../parts/logs/LogBox.tsx';
import { nodeHeaderOf } from '../parts/servers/node-header.ts';
import { Server } from '../parts/servers/Server.tsx';
import { Site } from '../parts/servers/Site.tsx';
import { busyRoutesOf } from '../traffic/busy-routes.ts';
import { CopyColumn } from './CopyColumn.tsx';
import { LogWrites } from './LogWrites.tsx';
import { QuorumRow } from './QuorumRow.tsx';
import { ShippingLink } from './ShippingLink.tsx';

const LogLegend = memo(({ isClustered }: { isClustered: boolean }): VNode => (
  <Legend traffic={isClustered ? 'cluster' : 'server'}>
    <span>
      <ChangeIcon kind="message" />
      message
    </span>
    <span>
      <ChangeIcon kind="edit" />
      draft
    </span>
    {(['safe', 'at-risk'] as const).map((state) => (
      <span key={state}>
        <svg
          class="log-box"
          data-state={state}
          viewBox="-27 -42 54 43"
          width="18"
          aria-hidden="true"
        >
          <BoxShapes state={state} />
        </svg>
        {state === 'safe' ? 'in both copies' : 'in one copy'}
      </span>
    ))}
  </Legend>
));

const CORD_PLACES = ['left', 'right'] as const;
const STANDBY_SITE_NAMES = ['Main site', 'Recovery site'] as const;

interface ReplicationLayoutProps extends DiagramLayoutProps {
  readonly copy: StorageGroupCopyView;
}

const hasLostLogs = ({ logs }: CopySideView): boolean => logs.some(({ state }) => state === 'lost');

/** Draws each server with its copies. A standby design also puts each server in its site. */
function serverBoxesOf(
  { copy, frame, isSmall, isLive }: ReplicationLayoutProps,
  servers: readonly NodeView[],
  design: 'local' | 'standby' | 'cluster',
): VNode[] {
  const { nodes, clusteredServer, mail, sites } = frame;
  const { sides } = copy.logShipping;
  const isLocal = design === 'local';
  const { loss, isLost, awaitsRedelivery } = copy.dataLoss ?? {};
  const hasArrived = isLost && !awaitsRedelivery && mail?.delivery?.source !== 'dumpster';
  const resendable = loss?.mailSentAgain ?? 0;
  const survivor = sides.find(
    (side) =>
      getById(nodes, side.node).hasPower && side.logDisk.tone === 'online' && !hasLostLogs(side),
  );
  const recipient = !hasArrived && sides.some(hasLostLogs) ? survivor : undefined;
  const columns = sides.map((side, column) => (
    <CopyColumn
      key={column}
      copy={copy}
      side={side}
      column={column}
      isSmall={isSmall}
      isLive={isLive}
      node={getById(nodes, side.node)}
      isClustered={design === 'cluster'}
      resent={hasArrived && side.role === 'active' ? resendable : 0}
      toResend={side === recipient ? resendable : 0}
    />
  ));
  return servers.map((node, position) => {
    const isOwner = clusteredServer.isOwnerRunning && nodes[clusteredServer.ownerIndex] === node;
    const server = (
      <Server
        key={node.id}
        node={design === 'cluster' ? nodeHeaderOf(frame, node, isOwner) : node}
        isOwner={isOwner}
        position={isLocal ? 'both' : position}
        cord={design === 'standby' || !hasWallSockets(frame) ? undefined : CORD_PLACES[position]}
      >
        <div class="copy-columns">{isLocal ? columns : columns[position]}</div>
      </Server>
    );
    if (design !== 'standby') return server;
    const site = sites.find((candidate) => candidate.nodes.includes(node.id));
    return (
      <Site
        key={node.id}
        name={site?.name ?? STANDBY_SITE_NAMES[position === 0 ? 0 : 1]}
        position={position}
        isDestroyed={node.isDestroyed}
        hub={mail && (position === 0 && mail.hub.isLost ? 'failed' : 'online')}
      >
        {server}
      </Site>
    );
  });
}

/** Draws two copies of a database: in one server (LCR), two nodes (CCR) or two sites (SCR). */
export function ReplicationLayout({ copy, ...props }: ReplicationLayoutProps): VNode {
  const { frame, isLive, isSmall } = props;
  const { nodes, mail, backup, votes, witness } = frame;
  const { logShipping, logStream, dataLoss } = copy;
  const { sides, activeIndex } = logShipping;
  const isLocal = sides[0].node === sides[1].node;
  const design = isLocal ? 'local' : logStream ? 'standby' : 'cluster';
  const servers = sides.slice(0, isLocal ? 1 : 2).map(({ node }) => getById(nodes, node));
  return (
    <div
      class="two-columns replication-layout"
      data-design={design}
      data-elastic={!isSmall || undefined}
      data-active={activeIndex}
      data-has-switches={frame.publicNetwork.switches.length > 0 || undefined}
    >
      <ClientNetwork {...props} servers={servers} />
      {serverBoxesOf({ copy, ...props }, servers, design)}
      {busyRoutesOf(props).some(({ failsAt }) => !failsAt) && <LogWrites column={activeIndex} />}
      {!isSmall && <PrivateNetworks frame={frame} />}
      {logShipping.link !== 'absent' && (
        <ShippingLink
          group={copy.group}
          shipping={logShipping}
          queueLength={copy.copyQueueLength}
        />
      )}
      <PowerFeeds frame={frame} servers={servers} />
      {backup?.job && <Backup backup={backup} />}
      {votes && !isSmall && (
        <QuorumRow
          votes={votes}
          witness={witness}
          left={getById(nodes, sides[0].node)}
          right={getById(nodes, sides[1].node)}
        />
      )}
      {dataLoss && !isLive && <DataLoss {...dataLoss} />}
      {!isSmall && <LogLegend isClustered={design === 'cluster'} />}
      {isLive && mail?.delivery && (
        <Delivery delivery={mail.delivery} serverColumn={activeIndex} hasLog />
      )}
    </div>
  );
}
