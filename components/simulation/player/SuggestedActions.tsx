import type { VNode } from 'preact';
import type { SuggestedAction } from './suggested-actions.ts';

interface SuggestedActionsProps {
  readonly actions: readonly SuggestedAction[];
}

/**
 * Renders one button per suggested action. A button is never reused for a different action, and
 * ignores the second click of a double click.
 */
export function SuggestedActions({ actions }: SuggestedActionsProps): VNode | null {
  if (actions.length === 0) return null;
  return (
    <span class="suggestions">
      {actions.map(({ label, labelEnd, cost, isDecision, onClick }) => (
        <button
          key={label}
          type="button"
          class={isDecision ? 'button main-action' : 'text-button'}
          onClick={({ detail }) => detail < 2 && onClick()}
        >
          {label}
          {labelEnd && <span class="label-end"> {labelEnd}</span>}
          {cost && <small> {cost}</small>}
        </button>
      ))}
    </span>
  );
}
