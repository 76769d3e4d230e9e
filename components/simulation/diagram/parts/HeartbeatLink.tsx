import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { HeartbeatView } from '#presentation';
import { memo } from '../../../shared/rendering/memo.ts';
import { withNonBreakingUnits } from '../non-breaking-units.ts';
import { Hearts } from '../traffic/Traffic.tsx';
import { DiagramModeContext, Label, Part } from './Part.tsx';

/** Draws the heartbeats that two nodes exchange, in a live diagram. */
export function HeartbeatLanes({ lanes: [forward, back], interval }: HeartbeatView): VNode | null {
  const mode = useContext(DiagramModeContext);
  if (mode !== 'live' && mode !== 'animated') return null;
  return <Hearts interval={interval} forward={forward?.beat} back={back?.beat} />;
}

type HeartbeatState = Pick<HeartbeatView, 'whole' | 'word' | 'missed' | 'limit' | 'tone'>;

/** Returns the state of a network's heartbeats, in full and in short. */
export function describeHeartbeats({
  whole,
  word,
  missed,
  limit,
}: HeartbeatState): readonly [string, string] {
  if (!whole) return ['✕ disconnected', '✕ cut'];
  return [withNonBreakingUnits(word), missed > 0 ? `${missed}/${limit} missed` : ''];
}

/** Higher thresholds are given only as a number. */
const MAX_COUNTER_LENGTH = 10;

const HeartbeatStatus = memo((state: HeartbeatState): VNode => {
  const [full, short] = describeHeartbeats(state);
  const { missed, limit, whole, tone } = state;
  return (
    <i class={whole && tone === 'online' ? 'routine' : undefined}>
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

/** Draws a private network between two nodes, and counts the heartbeats that it has missed. */
export const HeartbeatLink = memo(({ heartbeat }: { heartbeat: HeartbeatView }): VNode => {
  const { network, name, tone, word, whole, lanes, missed, limit } = heartbeat;
  return (
    <Part
      id={network}
      class="heartbeat-link"
      data-tone={whole ? tone : 'failed'}
      data-flows={lanes.every(({ flows }) => flows)}
    >
      <span>
        <Label full={name} short={name.split(' ')[0] ?? name} />
      </span>{' '}
      <span class="heartbeat-wire" data-cut={!whole || undefined}>
        <HeartbeatLanes {...heartbeat} />
      </span>
      <HeartbeatStatus {...{ word, whole, missed, limit, tone }} />
    </Part>
  );
});
