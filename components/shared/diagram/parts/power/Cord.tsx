import type { VNode } from 'preact';
import { cordPath, GRIP, poseOf, type Inlet } from './cord-geometry.ts';
import { usePlugDrag } from './use-plug-drag.ts';

/** The place of a cord: in a corner below its server, or on the left of a single server. */
export type CordPlace = 'left' | 'right' | 'beside';

/** Nothing is measured, so a corner has a cord of each length, and Cord.css shows one of them. */
const CORNER_INLETS: Readonly<Record<string, Inlet>> = {
  short: { x: 185, y: 0 },
  long: { x: 265, y: 0 },
};
const SIDE_INLETS: Readonly<Record<string, Inlet>> = { any: { x: 230, y: 110, isSide: true } };

const BODY =
  'M-28-28h9v4h14c16 0 18 12 30 15l20 4v10l-20 4c-12 3-14 15-30 15h-14v4h-9q-2 0-2-2v-52q0-2 2-2z';

interface CordProps {
  readonly place: CordPlace;
  readonly isInSocket: boolean;
}

/** Draws a wall socket, a plug that the reader can drag, and the cord from there to the server. */
export function Cord({ place, isInSocket }: CordProps): VNode {
  const { pull, isHeld, handlers } = usePlugDrag(isInSocket, place === 'right' ? -1 : 1);
  const { x, y, degrees } = poseOf(pull);
  return (
    <svg
      class="power-cord"
      viewBox={`0 0 ${GRIP.width} ${GRIP.height}`}
      aria-hidden="true"
      data-held={isHeld || undefined}
      {...handlers}
    >
      {Object.entries(place === 'beside' ? SIDE_INLETS : CORNER_INLETS).map(([length, inlet]) => (
        <path key={length} data-length={length} d={cordPath(pull, inlet)} />
      ))}
      <g transform={`translate(${x} ${y}) rotate(${degrees})`}>
        <path class="plug-pins" d="M-51-11h24m0 22h-24" />
        <path class="plug-body" d={BODY} />
        <path class="plug-ribs" d="M-10-13v26m9-26v26m9-24v22" />
      </g>
      <path class="wall-plate" d="M0 6h8q6 0 6 6v88q0 6-6 6H0z" />
      <rect x="3" y="20" width="27" height="72" rx="4" />
    </svg>
  );
}
