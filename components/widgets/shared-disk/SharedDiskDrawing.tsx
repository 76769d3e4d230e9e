import type { VNode } from 'preact';
import type { SharedDiskState } from '#widgets/shared-disk/index.ts';
import { Padlock } from '../../shared/design-picture/Padlock.tsx';

export const NODES = ['NODE1', 'NODE2'];
const PAGE_COUNT = 16;
const ACTIVITIES = {
  off: 'No power',
  writing: 'Writes',
  waiting: 'Waits',
  refused: 'Stays out',
} as const;

export function activityOf(
  { failure, writers, quorumHolder }: SharedDiskState,
  node: string,
): keyof typeof ACTIVITIES {
  if (writers.includes(node)) return 'writing';
  if (failure === 'power' && node === NODES[0]) return 'off';
  return quorumHolder ? 'refused' : 'waiting';
}

interface SharedDiskDrawingProps {
  readonly state: SharedDiskState;
  /** Replaces the default text alternative. */
  readonly description?: string;
}

/** Draws two nodes that have lost contact, and their writes to the database that they share. */
export function SharedDiskDrawing({ state, description }: SharedDiskDrawingProps): VNode {
  const { failure, writers, quorumHolder } = state;
  const facts = NODES.map((node) => `${node}: ${ACTIVITIES[activityOf(state, node)]}.`);
  if (quorumHolder) facts.push(`${quorumHolder} holds the quorum disk.`);
  return (
    <div
      class="shared-disk"
      role="img"
      aria-label={description ?? facts.join(' ')}
      data-failure={failure}
      data-writers={writers.length}
    >
      {NODES.map((node) => (
        <div key={node} class="sharing-node" data-activity={activityOf(state, node)}>
          <b>{node}</b>
          <span>{ACTIVITIES[activityOf(state, node)]}</span>
          {node === quorumHolder && <i />}
        </div>
      ))}
      <div class="lost-link" />
      {quorumHolder && (
        <div class="tie-breaker">
          <Padlock />
          <b>Quorum disk</b> held by {quorumHolder}
        </div>
      )}
      <div class="shared-database">
        <b>Database</b>
        {Array.from({ length: PAGE_COUNT }, (_, page) => (
          <i key={page} />
        ))}
      </div>
    </div>
  );
}
