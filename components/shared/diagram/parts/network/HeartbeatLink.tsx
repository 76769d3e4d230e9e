import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { HeartbeatView } from '#presentation';
import { memo } from '../../../rendering/memo.ts';
import { withNonBreakingUnits } from '../../non-breaking-units.ts';
import { HeartbeatIcons } from '../../traffic/Traffic.tsx';
import { DiagramModeContext, Label, Part } from '../Part.tsx';

/** Draws the heartbeats in each gap between the nodes, in a live diagram. */
export function HeartbeatLanes({ gaps, interval }: HeartbeatView): VNode | null {
  const mode = useContext(DiagramModeContext);
  if (mode !== 'live' && mode !== 'animated') return null;
  return (
    <>
      {gaps.map(([forward, back], place) => (
        <HeartbeatIcons
          key={place}
          place={place}
          interval={interval}
          forward={forward?.delivery}
          back={back?.delivery}
        />
      ))}
    </>
  );
}

type HeartbeatState = Pick<
  HeartbeatView,
  'isConnected' | 'statusText' | 'missed' | 'limit' | 'tone'
>;

/** Returns the state of a network's heartbeats, in full and in short. */
export function describeHeartbeats({
  isConnected,
  statusText,
  missed,
  limit,
}: HeartbeatState): readonly [string, string] {
  if (!isConnected) return ['✕ disconnected', '✕ cut'];
  return [withNonBreakingUnits(statusText), missed > 0 ? `${missed}/${limit} missed` : ''];
}

/** Higher thresholds are given only as a number. */
const MAX_COUNTER_LENGTH = 10;

const HeartbeatStatus = memo((state: HeartbeatState): VNode => {
  const [full, short] = describeHeartbeats(state);
  const { missed, limit, isConnected, tone } = state;
  return (
    <i class={isConnected && tone === 'online' ? 'routine' : undefined}>
      <Label full={full} short={short} />
      {missed > 0 && limit <= MAX_COUNTER_LENGTH && (
        <span class="missed-counter" aria-hidden="true">
          {Array.from({ length: limit }, (_, index) => (
            <span key={index} data-missed={index < missed} />
          ))}
        </span>
      )}
    </i>
  );
});

/** Draws a private network between the nodes, and counts the heartbeats that it has missed. */
export const HeartbeatLink = memo(({ heartbeat }: { heartbeat: HeartbeatView }): VNode => {
  const { network, name, tone, statusText, isConnected, gaps, connections, missed, limit } =
    heartbeat;
  const isBus = gaps.length > 1;
  return (
    <Part
      id={network}
      class="heartbeat-link"
      data-tone={isConnected ? tone : 'failed'}
      data-flowing={gaps.some((lanes) => lanes.every(({ isLinkUp }) => isLinkUp))}
    >
      <span>
        <Label full={name} short={name.split(' ')[0] ?? name} />
      </span>{' '}
      <span class="heartbeat-wire" data-cut={!isConnected || undefined}>
        {isBus &&
          connections.map(({ reachesNetwork }, place) => (
            <span key={place} class="bus-tap" data-place={place} data-flowing={reachesNetwork} />
          ))}
        <HeartbeatLanes {...heartbeat} />
      </span>
      <HeartbeatStatus
        statusText={statusText}
        isConnected={isConnected}
        missed={missed}
        limit={limit}
        tone={tone}
      />
    </Part>
  );
});
