import type { VNode } from 'preact';
import type { Frame } from '#presentation';

const ROWS = 2;
const HALVES = [0, 1];

/** Returns an SVG path with one dot per user. Each dot is a zero-length stroke with round caps. */
function dotsPath(from: number, to: number): string {
  if (from >= to) return '';
  const remainingDots = Array.from({ length: to - from - 1 }, (_, index) =>
    (from + index) % ROWS === 0 ? 'm0 1h0' : 'm1-1h0',
  );
  return `M${Math.floor(from / ROWS) + 0.5} ${(from % ROWS) + 0.5}h0${remainingDots.join('')}`;
}

/** Draws one dot per simulated user. Connected users get larger dots. */
export function UserDots({ drawn, count }: Frame['clients']): VNode {
  const columns = Math.ceil(count / HALVES.length / ROWS);
  const maxDots = columns * ROWS;
  return (
    <span class="user-dots" aria-hidden="true">
      {HALVES.map((half) => {
        const dotCount = Math.min(maxDots, count - half * maxDots);
        const [from, to] = drawn.map((one) =>
          Math.min(dotCount, Math.max(0, one - half * maxDots)),
        );
        return (
          <svg key={half} viewBox={`0 0 ${columns} ${ROWS}`}>
            <path class="disconnected" d={dotsPath(0, dotCount)} />
            <path d={dotsPath(from ?? 0, to ?? 0)} />
          </svg>
        );
      })}
    </span>
  );
}
