import type { VNode } from 'preact';
import type { HeartbeatView, OneWayHeartbeatView } from '#presentation';
import { memo } from './memo.ts';
import { withNonBreakingUnits } from './non-breaking-units.ts';

const CROSS_PATH = 'M-3-3 3 3M3-3-3 3';

export function MissedHeartbeatIcon({
  x,
  y,
}: {
  readonly x: string;
  readonly y: number | string;
}): VNode {
  return (
    <svg class="missing" x={x} y={y}>
      <circle r="7" />
      <path d={CROSS_PATH} />
    </svg>
  );
}

/** Draws the heartbeats in one direction, in slow motion. `to` is 100 for right and 0 for left. */
function HeartbeatLane({
  lane,
  y,
  to,
}: {
  lane: OneWayHeartbeatView;
  y: number;
  to: 0 | 100;
}): VNode {
  const { flows, beat, arrives, misses } = lane;
  const xPercent = beat === null ? 0 : to === 100 ? 8 + beat * 84 : 92 - beat * 84;
  const opacity = beat === null || arrives ? undefined : Math.max(0, 1 - 2 * beat);
  return (
    <>
      <line class="lane" data-flows={flows} x2="100%" y1={y} y2={y} />
      {beat !== null && (
        <circle class="beat" cx={`${Math.round(xPercent)}%`} cy={y} r="5.5" opacity={opacity} />
      )}
      {misses && <MissedHeartbeatIcon x={`${to === 100 ? 86 : 14}%`} y={y} />}
    </>
  );
}

const CIRCLE_SPACING = 20;

interface MissedHeartbeatCounterProps {
  readonly missed: number;
  readonly limit: number;
  readonly perRow: number;
}

/** Draws one circle per heartbeat up to the threshold, and crosses out the missed ones. */
export function MissedHeartbeatCounter({
  missed,
  limit,
  perRow,
}: MissedHeartbeatCounterProps): VNode {
  const rows = Math.ceil(limit / perRow);
  return (
    <svg class="missed" viewBox={`0 0 ${perRow * CIRCLE_SPACING} ${rows * CIRCLE_SPACING}`}>
      {Array.from({ length: limit }, (_, index) => {
        const [x, y] = [
          (index % perRow) * CIRCLE_SPACING + 10,
          Math.floor(index / perRow) * CIRCLE_SPACING + 10,
        ];
        return (
          <g
            key={index}
            class={index < missed ? 'missing' : 'due'}
            transform={`translate(${x} ${y})`}
          >
            <circle r="7.5" />
            {index < missed && <path d={CROSS_PATH} />}
          </g>
        );
      })}
    </svg>
  );
}

interface HeartbeatsProps {
  readonly heartbeat: HeartbeatView;
  /** True if there are several networks, so that each needs a label. */
  readonly showsNetworkName: boolean;
  /** True if the heartbeats travel over the public network. */
  readonly isPublic: boolean;
  readonly isHighlighted: boolean;
}

/** Draws the heartbeats on one network between two nodes, including missed ones. */
export const Heartbeats = memo(
  ({ heartbeat, showsNetworkName, isPublic, isHighlighted }: HeartbeatsProps): VNode => {
    const { network, name, tone, word, whole, lanes, missed, limit } = heartbeat;
    const [forward, back] = lanes;
    // The missed heartbeat counter is drawn only for thresholds up to nine, to stay legible.
    const showsCounter = forward !== undefined && missed > 0 && limit <= 9 && !showsNetworkName;
    return (
      <div
        class="heartbeats"
        data-part={network}
        data-tone={tone}
        data-lit={isHighlighted || undefined}
      >
        <span class="heartbeats-name">
          {showsNetworkName ? (
            <>
              <span class="wide">{name}</span>
              <span class="narrow">{network}</span>
            </>
          ) : isPublic ? (
            'heartbeats (public)'
          ) : (
            'heartbeats'
          )}
        </span>
        {forward && back && (
          <svg class="lanes" data-term="heartbeat" height="26">
            <HeartbeatLane lane={forward} y={6} to={100} />
            <HeartbeatLane lane={back} y={20} to={0} />
          </svg>
        )}
        {showsCounter && <MissedHeartbeatCounter missed={missed} limit={limit} perRow={3} />}
        <span class="heartbeat-state">{whole ? withNonBreakingUnits(word) : 'network down'}</span>
      </div>
    );
  },
);
