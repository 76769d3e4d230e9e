import type { VNode } from 'preact';
import type { DisplayStatus, TimeoutCountdownView } from '#presentation';
import { memo } from '../../rendering/memo.ts';

const TONES: Readonly<Record<TimeoutCountdownView['state'], DisplayStatus>> = {
  initial: 'online',
  healthy: 'online',
  idle: 'offline',
  unenforced: 'offline',
  'counting-down': 'pending',
  expired: 'failed',
  decisive: 'failed',
};

/** Draws a dial that counts down one of an availability group's timeouts. */
export const Timeout = memo(
  ({
    id,
    name,
    state,
    statusText,
    remainingSeconds,
    remainingFraction,
  }: TimeoutCountdownView): VNode => (
    <div
      class="timeout-dial"
      data-term={`${id} timeout`}
      data-state={state}
      data-tone={TONES[state]}
    >
      <svg viewBox="-18 -18 36 36" aria-hidden="true">
        <circle r="16" />
        <circle
          r="16"
          pathLength="1"
          stroke-dasharray={`${remainingFraction} 1`}
          transform="rotate(-90)"
        />
        {state === 'healthy' && <path d="m-7 0 5 5 9-10" />}
        {TONES[state] === 'failed' && <path d="m-6-6 12 12m0-12-12 12" />}
        {state !== 'healthy' &&
          state !== 'idle' &&
          (remainingSeconds > 0 || state === 'unenforced') && (
            <text y="4">{`${remainingSeconds}\u202fs`}</text>
          )}
      </svg>
      <b>{name}</b> <i>{statusText}</i>
    </div>
  ),
);
