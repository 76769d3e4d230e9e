// The contents of a server in each kind of cluster.
import type { VNode } from 'preact';
import { capitalised } from '#helpers';
import type { DagDatabasesView, NodeView, ReplicaView } from '#presentation';
import { StateIcon } from '../../controls/StateIcon.tsx';
import { memo } from '../../rendering/memo.ts';
import { BlockedLabel } from '../parts/servers/Blocked.tsx';
import { Part } from '../parts/Part.tsx';
import { Resource } from '../parts/servers/Resource.tsx';
import { isNoteInTitle } from '../parts/servers/Server.tsx';
import { LAGGED_QUEUE_ROWS, LaggedQueue } from './LaggedQueue.tsx';

type CopyState = DagDatabasesView['rows'][number]['copies'][number]['state'];

const COPY_TERMS: Readonly<Partial<Record<CopyState, string>>> = {
  mounted: 'active copy',
  lagged: 'lagged copy',
};

interface DatabaseCopiesProps extends Pick<DagDatabasesView, 'rows'> {
  /** The index of the server. */
  readonly server: number;
  readonly isSmall: boolean;
}

/** Draws a row without a copy. If there is room, it holds the queue of a lagged copy above it. */
function FreeRow({
  rows,
  server,
  row,
}: Omit<DatabaseCopiesProps, 'isSmall'> & { row: number }): VNode {
  const queue = rows[row - 1]?.copies[server]?.laggedQueue;
  const free = rows
    .slice(row, row + LAGGED_QUEUE_ROWS)
    .filter(({ copies }) => !copies[server]?.statusText);
  return (
    <div class="database-copy">
      {queue && free.length === LAGGED_QUEUE_ROWS && <LaggedQueue {...queue} />}
    </div>
  );
}

/** Draws a DAG member's copies. Each database has the same row in every server. */
export const DatabaseCopies = memo(({ rows, server, isSmall }: DatabaseCopiesProps): VNode => (
  <div class="server-contents">
    {rows.map(({ id: database, mountedCount, copies }, row) => {
      const copy = copies[server];
      if (!copy?.statusText)
        return <FreeRow key={database} rows={rows} server={server} row={row} />;
      const { id, state, statusText, rank, condition, preference } = copy;
      const isClearFromSymbol = condition === 'up-to-date' || condition === 'server-down';
      // If a copy is behind, Exchange may not activate the copy that the administrator prefers.
      const hasCopyBehind = copies.some((other) => other.condition === 'behind');
      const isCandidate = state === 'passive' || state === 'pending';
      const isRoutine = state === 'passive' && !hasCopyBehind;
      const tone =
        state === 'mounted' || state === 'passive' || state === 'lagged' ? 'online' : state;
      const icon = state === 'mounted' ? <b aria-hidden="true">★</b> : <StateIcon tone={tone} />;
      return (
        <Part
          key={database}
          id={id}
          class="resource-bar database-copy"
          data-term={COPY_TERMS[state]}
          data-state={state}
          data-tone={state === 'mounted' && mountedCount > 1 ? 'failed' : tone}
        >
          {rank ? <b class="copy-rank">{rank}</b> : icon} <span>{database}</span>{' '}
          {(rank !== null || (hasCopyBehind && isCandidate)) && !isSmall && (
            <small class="copy-preference">
              <span class="full-name">preference</span>
              <span class="short-name">pref.</span> {preference}{' '}
            </small>
          )}
          {!(isSmall && isClearFromSymbol) && (
            <i class={isRoutine ? 'routine' : undefined}>{statusText}</i>
          )}
        </Part>
      );
    })}
  </div>
));

interface ReplicaProps {
  readonly replica: ReplicaView;
  /** True if the server was stopped cleanly, so that the replica is not drawn as failed. */
  readonly isOffline: boolean;
}

const REPLICA_TONES = {
  primary: 'online',
  secondary: 'online',
  resolving: 'pending',
  unresponsive: 'failed',
} as const;

/** Draws a replica's role above its copy of the databases. */
export const Replica = memo(({ replica, isOffline }: ReplicaProps): VNode => {
  const { instance, state, statusText, mode, databaseState, isStarting } = replica;
  const tone = isStarting ? 'pending' : isOffline ? 'offline' : REPLICA_TONES[state];
  return (
    <div class="server-contents replica-contents" data-state={isOffline ? undefined : state}>
      <Resource
        id={instance}
        label={capitalised(state === 'unresponsive' ? statusText : state)}
        tone={tone}
      />
      <span
        class="disk-drive"
        data-term={state === 'primary' ? 'commits' : `${mode} commit`}
        data-tone={databaseState.tone}
      >
        <b>Databases</b> <i>{databaseState.statusText}</i>
      </span>
    </div>
  );
});

/** Draws a node's whole resource group as one row, where there is no room for its resources. */
export function GroupSummary({ node, group }: { node: NodeView; group: string }): VNode {
  const { groupSummary, conditions, note, shortNote, blocked } = node;
  const activity = conditions.find(({ state }) => state === 'pending')?.activity;
  return (
    <div class="server-contents group-summary">
      {blocked ? (
        <BlockedLabel {...blocked} />
      ) : groupSummary && node.hasPower ? (
        <Resource
          id={group}
          label={capitalised(groupSummary.statusText)}
          tone={groupSummary.tone}
          progress={groupSummary.progress}
        />
      ) : (
        <span class={!activity && isNoteInTitle(node) ? 'visually-hidden' : 'node-note'}>
          {capitalised(activity ?? shortNote ?? note)}
        </span>
      )}
    </div>
  );
}
