import type { VNode } from 'preact';
import type { Point } from './arrangement.ts';

interface LinesProps {
  readonly kind: 'network' | 'private' | 'storage' | 'route';
  readonly lines: readonly (readonly Point[])[];
  readonly isCut?: boolean;
}

const formatPoint = (point: Point): string =>
  point.map((coordinate) => Number(coordinate.toFixed(3))).join(' ');

/** Draws lines whose corners are measured in server slots. */
export function Lines({ kind, lines, isCut }: LinesProps): VNode | null {
  if (lines.length === 0) return null;
  return (
    <svg
      class="site-lines"
      data-kind={kind}
      data-cut={isCut || undefined}
      viewBox="0 0 1 1"
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path d={lines.map((line) => `M${line.map(formatPoint).join(' ')}`).join('')} />
    </svg>
  );
}
