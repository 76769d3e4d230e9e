import type { VNode } from 'preact';
import type { NodeView } from '#presentation';
import { StateIcon } from './StateIcon.tsx';

/** Draws a node's resources in a single row, to leave space for the transaction logs below. */
export function ResourceRow({ node }: { readonly node: NodeView }): VNode {
  const { parts, mail, conditions, note } = node;
  const pendingCondition = conditions.find(({ state }) => state === 'pending');
  if (pendingCondition)
    return (
      <div class="node-body resource-row">
        <StateIcon tone="pending" />
        <span>{pendingCondition.activity}</span>
      </div>
    );
  if (!mail) return <div class="node-body resource-row">{note}</div>;
  return (
    <div class="node-body resource-row" data-whole={mail.done === null}>
      {parts.map(({ id, label, tone, done }) => (
        <span key={id} class="resource-chip" data-term={id} data-tone={tone}>
          <b>{label}</b>
          {done !== null && (
            <svg class="mail-progress" height="3" aria-hidden="true">
              <rect width={`${done * 100}%`} height="3" />
            </svg>
          )}
        </span>
      ))}
      <span class="resource-chip combined" data-term="all resources" data-tone={mail.tone}>
        Service {mail.word}
      </span>
    </div>
  );
}
