import type { VNode } from 'preact';
import type { LogReplayView } from '#presentation';
import { LogBox } from '../parts/logs/LogBox.tsx';
import { Track } from '../parts/network/Track.tsx';

const BOX_SIZE = { x: '-1em', y: '-0.75em', width: '2em', height: '1.4em' } as const;
/** A moving box appears this far along the arrow, clear of the box that stays. */
const SET_OFF = 0.28;

/** Draws logs on their way into the database. One box stays behind, because replay only reads them. */
export function ReplayedLogs({ progress }: LogReplayView): VNode {
  const places = [0, 1].map((place) => SET_OFF + ((1 - SET_OFF) * (place + progress)) / 2);
  return (
    <span class="replayed-logs" data-term="log replay">
      {[...places, 0].map((x, index) => (
        <Track key={index} class="steady" x={x} y={0}>
          <svg {...BOX_SIZE} viewBox="-30 -42 60 42" opacity={Math.min(1, 8 - 8 * x)}>
            <LogBox state="at-risk" />
          </svg>
        </Track>
      ))}
    </span>
  );
}
