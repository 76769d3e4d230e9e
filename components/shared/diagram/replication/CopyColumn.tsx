import type { VNode } from 'preact';
import { describeCount, formatCount } from '#helpers';
import type { CopySideView, DisplayStatus, NodeView, StorageGroupCopyView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { BlockedLabel } from '../parts/servers/Blocked.tsx';
import { ChangeIcon } from '../parts/logs/Changes.tsx';
import { Label, Part } from '../parts/Part.tsx';
import { Resource } from '../parts/servers/Resource.tsx';
import { DatabaseDisk, DuplicateDisk } from './DatabaseDisk.tsx';
import { DelayedLogs } from './DelayedLogs.tsx';
import { LogDisk } from './LogDisk.tsx';

const ROLES: Readonly<Record<CopySideView['role'], readonly [label: string, term: string]>> = {
  active: ['Active copy', 'active copy'],
  passive: ['Passive copy', 'passive copy'],
  former: ['Old copy', 'old copy'],
  spare: ['No copy yet', 'passive copy'],
};

const isInUse = (role: CopySideView['role']): boolean => role === 'active' || role === 'passive';

const COPY_STATUS_TONES: Readonly<Record<StorageGroupCopyView['status'], DisplayStatus>> = {
  Healthy: 'online',
  Initializing: 'pending',
  Seeding: 'pending',
  Suspended: 'pending',
  // The copy is intact and only replication has stopped, so it must not look like the failed part.
  Failed: 'pending',
  'Service Down': 'pending',
  Disabled: 'offline',
};

interface CopyColumnProps {
  readonly copy: StorageGroupCopyView;
  readonly side: CopySideView;
  readonly node: NodeView;
  readonly column: number;
  readonly isClustered: boolean;
  readonly isSmall: boolean;
  readonly isLive: boolean;
  /** The number of messages that the transport dumpster has redelivered to this copy. */
  readonly resent: number;
  /** The number of messages in the other copy's lost logs that it has yet to redeliver. */
  readonly toResend: number;
}

/**
 * Draws the service that uses a copy: the Information Store or the Replication service. The cluster's
 * network name, or the reason why the server is blocked, covers it while that needs attention.
 */
function Services({
  side,
  node,
  isClustered,
}: Pick<CopyColumnProps, 'side' | 'node' | 'isClustered'>): VNode {
  if (!node.hasPower)
    return (
      <span class="node-note routine">{node.isDestroyed ? 'Lost with the site' : 'No power'}</span>
    );
  const { role, replicationService } = side;
  const blocked = isClustered && node.blocked;
  const identity = isClustered && node.rows.find(({ kind }) => kind === 'identity');
  const services = node.rows.find(({ kind }) => kind === 'services');
  const database = node.rows.find(({ kind }) => kind === 'database');
  // A standby server runs its own Information Store, which the model does not include.
  const store = services ?? (database && { id: database.id, tone: node.tone });
  // A node starts the Information Store before its copy becomes the active one.
  const showsStore = role === 'active' || (isClustered && services?.tone === 'pending');
  return (
    <div class="copy-services">
      {blocked ? (
        <BlockedLabel {...blocked} />
      ) : (
        identity && (
          <div class="copy-identity">
            <Resource {...identity} statusText="" />
          </div>
        )
      )}
      {showsStore && store && (
        <Resource
          {...store}
          label="Information Store"
          shortLabel="Information Store"
          {...(services?.tone === 'failed' && services)}
        />
      )}
      {!showsStore && replicationService && (
        <Resource
          id={replicationService.id}
          label="Replication service"
          shortLabel="Replication"
          tone={replicationService.isRunning ? 'online' : 'offline'}
          statusText={replicationService.isRunning ? '' : 'stopped'}
        />
      )}
    </div>
  );
}

/** A plug that hangs from the service above, out of the socket of the disk below. */
const LOOSE_CABLE = (
  <svg viewBox="0 0 96 28" aria-hidden="true">
    <path d="M3 0q0 14 14 14h6M38 10h8M38 18h8M74 14h5q14 0 14 15" fill="none" />
    <path d="M22 11l5-5h11v16H27l-5-5zM76 11l-5-5H61v16h10l5-5z" stroke-width="1" />
  </svg>
);

/** Draws the arrow into the log disk, which also stands for the cable to the disks. */
function WriteArrow({ role, path }: CopySideView): VNode | null {
  if (!isInUse(role) && !path?.isCut) return null;
  const action = <span class="routine">{role === 'active' ? 'write first' : 'pull logs'}</span>;
  if (!path) return <span class="flow-arrow to-logs">{action}</span>;
  return (
    <Part id={path.id} class="flow-arrow to-logs" data-cut={path.isCut || undefined}>
      {path.isCut ? LOOSE_CABLE : action}
      <span class="cable-name">
        {path.isCut ? (
          <Label full="cable disconnected" short="disconnected" />
        ) : (
          <Label full="storage cable" short="cable" />
        )}
      </span>
    </Part>
  );
}

interface ReplayArrowProps {
  readonly label: string;
  readonly lag: string | undefined;
  readonly isCurrent: boolean;
}

/** Draws the arrow from the log disk to the database disk. */
function ReplayArrow({ label, lag, isCurrent }: ReplayArrowProps): VNode {
  return (
    <span
      class="flow-arrow to-database"
      data-term="replay step"
      data-current={isCurrent || undefined}
    >
      <span class="routine">
        <Label full={lag ? `replay after ${lag}` : label} short={label} />
      </span>
    </span>
  );
}

/** Counts the messages from the transport dumpster, below the log that they have reached or will reach. */
function ResentMail({ resent, toResend }: Pick<CopyColumnProps, 'resent' | 'toResend'>): VNode {
  const [count, fate, outcome] =
    resent > 0
      ? ([resent, 'recovered', 'resent'] as const)
      : ([toResend, 'stranded', 'to be resent'] as const);
  return (
    <span class="change-tally" data-term="transport dumpster" data-fate={fate} data-count={count}>
      <ChangeIcon kind="message" fate={fate} />
      <Label
        full={`${describeCount(count, 'message')} ${outcome}`}
        short={`${formatCount(count)} ${outcome}`}
      />
    </span>
  );
}

/** Draws the count on a log disk. A narrow diagram has no room for it. */
function LogDiskNote({ copy, side: { role, logs } }: CopyColumnProps): VNode | null {
  const { atRisk, replayQueueLength } = copy;
  const note = (text: string, term?: string, isRoutine = true): VNode => (
    <span class={isRoutine ? 'disk-count routine' : 'disk-count'} data-term={term}>
      <Label full={text} short="" />
    </span>
  );
  if (logs.length === 0) return <span class="disk-count">empty</span>;
  if (role === 'passive')
    return note(
      `Replay queue ${formatCount(replayQueueLength)}`,
      'replay queue',
      replayQueueLength <= 1,
    );
  // An activation can also copy the current log, which leaves nothing at risk.
  if (role === 'former' || logs.every(({ state }) => state === 'safe')) return null;
  if (atRisk === null) return note('unprotected');
  return note(`${describeCount(atRisk, 'change')} at risk`, 'data at risk');
}

/** Draws the copy's role and, for the passive copy, its copy status. */
function Role({ copy, side, node, isClustered, isSmall }: CopyColumnProps): VNode {
  const { status, logShipping } = copy;
  const [label, term] = ROLES[side.role];
  // In a handoff, the old node gives up its role before its last logs have been copied.
  const isHandedOver = isClustered && side.role === 'active' && node.activity === 'passive';
  // The belt's label already says that a failure has stopped copying.
  const isRoutine = status === 'Healthy' || ['stopped', 'broken'].includes(logShipping.link);
  return (
    <div class="copy-role" data-handed-over={isHandedOver || undefined}>
      <b class="role-name" data-term={term}>
        {isHandedOver ? 'Was active' : label}
      </b>
      {side.role === 'passive' && !isSmall && (
        <i
          class={isRoutine ? 'routine' : undefined}
          data-term="copy status"
          data-tone={COPY_STATUS_TONES[status]}
        >
          {status === 'Failed' ? 'Status: Failed' : status}
        </i>
      )}
    </div>
  );
}

/** Draws one copy from top to bottom: its role, its service, its log disk and its database disk. */
export const CopyColumn = memo((props: CopyColumnProps): VNode => {
  const { copy, side, node, column, isClustered, isSmall, isLive, resent, toResend } = props;
  const { role, logDisk, logs, database } = side;
  const { status, logShipping, logStream } = copy;
  const { transit } = logShipping;
  const transitRole = transit?.stage === 'close' ? 'active' : 'passive';
  const localTransit = role === transitRole && transit?.stage !== 'copy' ? transit : null;
  const streamRole = logStream?.state === 'activating' ? 'active' : 'passive';
  const stream = role === streamRole && logStream?.state !== 'ended' ? logStream : null;
  const lag = role === 'passive' ? stream?.lag : undefined;
  const isWriting = role === 'active' && !stream;
  const hasLateWrite = isWriting && database.isMounted && !isSmall;
  const resentMail = isLive && !isSmall && resent + toResend > 0 && <ResentMail {...props} />;
  const isReplaying =
    localTransit?.stage === 'replay' ||
    (stream?.state === 'activating' && database.tone === 'pending');
  const otherLog = logShipping.sides[1 - column]?.logs.at(-1);
  // A small diagram has no row for the status, and its arrows cannot tell Initializing from Healthy.
  const replayLabel = isSmall && status === 'Initializing' ? status : 'replay';
  return (
    <div
      class="copy-column"
      data-place={column}
      data-role={role}
      data-destroyed={node.isDestroyed || undefined}
      data-running={role === 'active' ? database.isMounted : logShipping.link === 'running'}
    >
      <Role {...props} />
      {!isSmall && <Services side={side} node={node} isClustered={isClustered} />}
      {!isSmall && <WriteArrow {...side} />}
      {stream && logDisk.tone !== 'failed' ? (
        <DelayedLogs disk={logDisk} stream={stream} isMirrored={column === 0} />
      ) : (
        <LogDisk
          disk={logDisk}
          transit={localTransit}
          isLive={isLive}
          diverged={role === 'active' ? logShipping.diverged : null}
          lostLog={otherLog?.state === 'lost' ? otherLog.log : undefined}
          resent={resent}
          logs={logs}
          note={<LogDiskNote {...props} />}
        />
      )}
      {hasLateWrite ? (
        <span class="late-write">{resentMail || <span class="routine">write later</span>}</span>
      ) : (
        resentMail
      )}
      {!isWriting && !resentMail && isInUse(role) && logShipping.link !== 'absent' && (
        <ReplayArrow label={replayLabel} lag={lag} isCurrent={isReplaying} />
      )}
      <DatabaseDisk {...database} isLagged={lag !== undefined} />
      {stream?.state === 'stopped' && database.mailboxes.some(({ isDeleted }) => !isDeleted) && (
        <DuplicateDisk mailboxes={database.mailboxes} isInUse={stream.isRecovering} />
      )}
    </div>
  );
});
