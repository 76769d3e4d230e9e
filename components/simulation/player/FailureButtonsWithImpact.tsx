import type { VNode } from 'preact';
import { failureChoicesOf } from '#presentation';
import type { Frame } from '#presentation';
import type { PlayerCommands } from './commands.ts';

interface FailureImpactsProps {
  readonly frame: Frame;
  readonly ready: boolean;
  readonly act: PlayerCommands['act'];
}

/** Lists the failures as buttons, each with the impact that it would have right now. */
export function FailureButtonsWithImpact({ frame, ready, act }: FailureImpactsProps): VNode | null {
  // Two-server diagrams already show the impact of a failure, so they need no list.
  if (!frame.copy || frame.nodes.length > 1) return null;
  return (
    <div class="impacts" role="group" aria-label="Simulate a failure">
      <p aria-hidden="true">Simulate a failure</p>
      {failureChoicesOf(frame).map(({ impact: { action, label, costs, isDear }, isAvailable }) => (
        <button
          key={label}
          type="button"
          class="impact"
          data-action={action}
          data-dear={isAvailable && isDear}
          disabled={!ready}
          // Unlike `disabled`, this attribute lets the button keep the keyboard focus.
          aria-disabled={!isAvailable || undefined}
          onClick={() => isAvailable && act(action)}
        >
          <b>{label}</b>
          <span>{isAvailable ? costs : 'Not available now'}</span>
        </button>
      ))}
    </div>
  );
}
