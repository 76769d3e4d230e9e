// The moving parts of a live diagram. CSS animates them, and each layout positions them by class.
import type { Ref, VNode } from 'preact';
import type { Milliseconds } from '#model';
import type { OneWayHeartbeatView } from '#presentation';
import { memo } from '../../rendering/memo.ts';

/** Sets custom properties in the browser only, so that the page's security policy needs no hashes for them. */
export const withProperties =
  (properties: Readonly<Record<string, string | number>>): Ref<HTMLElement> =>
  (element) => {
    for (const [name, value] of Object.entries(properties))
      element?.style.setProperty(`--${name}`, String(value));
  };

interface RequestsProps {
  /** The class that sets `--x`, `--y` and `--length`. By default, the dots cross their parent. */
  readonly segmentClass?: string;
  readonly direction?: 'down' | 'left' | 'right';
  readonly isFailing?: boolean;
}

/** Draws requests as dots on one straight wire. */
export function Requests({
  segmentClass = '',
  direction = 'down',
  isFailing,
}: RequestsProps): VNode {
  return (
    <span
      class={`traffic requests ${segmentClass}`}
      data-direction={direction}
      data-failing={isFailing || undefined}
    />
  );
}

/** Draws the sign at which failed requests stop, above the point `--x`, `--y`. */
export function Refusals(): VNode {
  return <span class="traffic refusals" />;
}

interface HeartbeatIconsProps {
  readonly interval: Milliseconds;
  /** The column at which the wire starts. */
  readonly place?: number;
  /** The heartbeats from the start of the wire, and those from its end. */
  readonly forward: OneWayHeartbeatView['delivery'] | undefined;
  readonly back?: OneWayHeartbeatView['delivery'] | undefined;
}

/** Draws heartbeats in slow motion: each takes one interval to cross its wire. */
export const HeartbeatIcons = memo(
  ({ interval, place, forward, back }: HeartbeatIconsProps): VNode => (
    <span
      ref={withProperties({ interval: `${interval}ms` })}
      class="traffic heartbeat-icons"
      data-place={place}
      data-forward={forward}
      data-back={back}
    />
  ),
);

export function TrafficKey({ hasHeartbeats }: { readonly hasHeartbeats: boolean }): VNode {
  return (
    <>
      <span class="traffic-key">requests (their number is illustrative)</span>
      {hasHeartbeats && <span class="traffic-key heart-key">heartbeat</span>}
    </>
  );
}
