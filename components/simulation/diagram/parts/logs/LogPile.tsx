import type { VNode } from 'preact';
import { BOX, LogBox, type LogState } from './LogBox.tsx';

/** A larger pile is drawn as rows of bricks, which takes three elements for any number of logs. */
const MAX_SEPARATE_BOXES = 12;
/** Any more bricks would be too small to see. */
const MAX_BRICKS = 500;

interface LogPileProps {
  readonly count: number;
  readonly state: LogState;
  /** The bottom left corner of the pile, and the room that it fills. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Returns the share of its room that a large pile fills, which grows with each doubling. */
export const pileShareOf = (count: number): number => Math.min(1, 0.34 + Math.log2(count) / 14);

/** Draws one small box for each log. The more logs there are, the smaller their boxes. */
export function LogPile({ count, state, x, y, width, height }: LogPileProps): VNode {
  const drawn = Math.min(count, MAX_BRICKS);
  const heightWith = (columns: number): number =>
    (Math.ceil(drawn / columns) * BOX.height * width) / columns / BOX.width;
  let columns = 2;
  while (heightWith(columns) > height) columns++;
  const rows = Array.from({ length: Math.ceil(drawn / columns) }, (_, row) => {
    const length = Math.min(columns, drawn - row * columns);
    return { length, left: ((columns - length) * BOX.width) / 2, floor: -row * BOX.height };
  });
  const scale = (width / columns / BOX.width).toFixed(3);
  const transform = `translate(${x} ${y}) scale(${scale})`;
  if (drawn <= MAX_SEPARATE_BOXES)
    return (
      <g class="log-pile" transform={transform} data-count={count}>
        {rows.flatMap(({ length, left, floor }) =>
          Array.from({ length }, (_, column) => {
            const place = `translate(${left + (column + 0.5) * BOX.width} ${floor})`;
            return <LogBox key={place} state={state} transform={place} />;
          }),
        )}
      </g>
    );
  const path = rows
    .map(({ length, left, floor }, row) => {
      const shift = (row % 2) * 14;
      return `M${left + shift} ${floor - BOX.height / 2}h${length * BOX.width}`;
    })
    .join('');
  return (
    <g class="log-pile log-box" transform={transform} data-count={count} data-state={state}>
      <path class="brick-edges" d={path} />
      <path class="brick-fronts" d={path} />
      <path class="brick-tapes" d={path} transform="translate(0 -8)" />
    </g>
  );
}
