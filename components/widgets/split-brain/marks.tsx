// The timers and messages that the products' diagrams share.
import type { ComponentChildren, VNode } from 'preact';
import type { Countdown, Delivery } from '#widgets/split-brain/index.ts';
import { percent } from '../../shared/rendering/percent.ts';

interface TimerProps {
  readonly countdown: Countdown;
  readonly name?: string;
  /** The seconds that the whole width stands for. The time after a shorter timer is its gap. */
  readonly scale?: number | undefined;
}

/** Draws the time that is left as a bar, which runs out from left to right like the timeline. */
export function Timer({ countdown, name, scale = countdown.limit }: TimerProps): VNode {
  const { limit, left, text, tone } = countdown;
  const share = (seconds: number): string => percent(seconds / scale);
  return (
    <span class="pair-timer" data-tone={tone} data-timer={name}>
      {name && <b>{name}</b>} <span>{text}</span>
      <svg aria-hidden="true">
        <rect class="timer-track" width={share(limit)} />
        <rect x={share(limit - left)} width={share(left)} />
        {limit < scale && tone !== 'offline' && tone !== 'failed' && (
          <text x={share((limit + scale) / 2)} y="50%">
            gap
          </text>
        )}
      </svg>
    </span>
  );
}

interface MessageProps {
  readonly heading: 'left' | 'right';
  readonly delivery: Delivery;
  readonly kind?: string;
  readonly children: ComponentChildren;
}

/** Draws a message as a labelled arrow. A lost one ends halfway, at a cross. */
export function Message({ heading, delivery, kind, children }: MessageProps): VNode {
  return (
    <b class="pair-message" data-heading={heading} data-delivery={delivery} data-kind={kind}>
      <span>{children}</span>
      <i />
    </b>
  );
}
