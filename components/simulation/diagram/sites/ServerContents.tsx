// The contents of a server in each kind of cluster.
import type { VNode } from 'preact';
import { capitalised } from '#model';
import type { DagDatabasesView, NodeView, ReplicaView } from '#presentation';
import { StateIcon } from '../../../shared/controls/StateIcon.tsx';
import { memo } from '../../../shared/rendering/memo.ts';
import { BlockedLabel } from '../parts/Blocked.tsx';
import { Part } from '../parts/Part.tsx';
import { Resource } from '../parts/Resource.tsx';

const COPY_TERMS: Readonly<Partial<Record<string, string>>> = {
  mounted: 'active copy',
  late: 'lagged copy',
};

interface DatabaseCopiesProps extends Pick<DagDatabasesView, 'rows'> {
  /** The index of the server. */
  readonly server: number;
  readonly isSmall: boolean;
}

/** Draws a DAG member's copies. Each database has the same row in every server. */
export const DatabaseCopies = memo(({ rows, server, isSmall }: DatabaseCopiesProps): VNode => (
  <div class="server-contents">
    {rows.map(({ id: database, owners, copies }) => {
      const copy = copies[server];
      if (!copy?.word) return <span key={database} class="database-copy" />;
      const { id, look, word, rank, condition, preference } = copy;
      const isClearFromSymbol = condition === 'up-to-date' || condition === 'server-down';
      // If a copy is behind, Exchange may not activate the copy that the administrator prefers.
      const hasCopyBehind = copies.some((one) => one.condition === 'behind');
      const isCandidate = look === 'follows' || look === 'pending';
      const isRoutine = look === 'follows' && !hasCopyBehind;
      const tone = look === 'mounted' || look === 'follows' || look === 'late' ? 'online' : look;
      const icon = look === 'mounted' ? <b aria-hidden="true">★</b> : <StateIcon tone={tone} />;
      return (
        <Part
          key={database}
          id={id}
          class="resource-bar database-copy"
          data-term={COPY_TERMS[look]}
          data-look={look}
          data-tone={look === 'mounted' && owners > 1 ? 'failed' : tone}
        >
          {rank ? <b class="copy-rank">{rank}</b> : icon} <span>{database}</span>{' '}
          {hasCopyBehind && isCandidate && !isSmall && (
            <small class="copy-preference">
              <span class="full-name">preference</span>
              <span class="short-name">pref.</span> {preference}{' '}
            </small>
          )}
          {!(isSmall && isClearFromSymbol) && (
            <i class={isRoutine ? 'routine' : undefined}>{word}</i>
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
  still: 'failed',
} as const;

/** Draws a replica's role above its copy of the databases. */
export const Replica = memo(({ replica, isOffline }: ReplicaProps): VNode => {
  const { instance, look, word, mode, data, isStarting } = replica;
  const tone = isStarting ? 'pending' : isOffline ? 'offline' : REPLICA_TONES[look];
  return (
    <div class="server-contents replica-contents" data-look={isOffline ? undefined : look}>
      <Resource id={instance} label={capitalised(look === 'still' ? word : look)} tone={tone} />
      <span
        class="disk-drive"
        data-term={look === 'primary' ? 'commits' : `${mode} commit`}
        data-tone={data.tone}
      >
        <b>Databases</b> <i>{data.word}</i>
      </span>
    </div>
  );
});

/** Draws a node's whole resource group as one row, where there is no room for its resources. */
export function GroupSummary({ node, group }: { node: NodeView; group: string }): VNode {
  const { mail, conditions, note, shortNote, blocked } = node;
  const activity = conditions.find(({ state }) => state === 'pending')?.activity;
  return (
    <div class="server-contents group-summary">
      {blocked ? (
        <BlockedLabel {...blocked} />
      ) : mail && node.hasPower ? (
        <Resource id={group} label={capitalised(mail.word)} tone={mail.tone} done={mail.done} />
      ) : (
        <span class="node-note">{capitalised(activity ?? shortNote ?? note)}</span>
      )}
    </div>
  );
}
