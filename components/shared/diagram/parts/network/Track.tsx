import type { ComponentChildren, VNode } from 'preact';
import type { Fraction } from '#presentation';
import { percent } from '../../../rendering/percent.ts';

interface TrackProps {
  /** The class that gives the track its position and size. */
  readonly class: string;
  readonly x: Fraction;
  readonly y: Fraction;
  /** SVG content, centred on its origin. */
  readonly children: ComponentChildren;
}

/** Places a moving object within a box. Its position comes from the frame, so seeking moves it. */
export function Track({ class: className, x, y, children }: TrackProps): VNode {
  return (
    <svg class={`mover ${className}`} aria-hidden="true">
      <svg x={percent(x)} y={percent(y)}>
        {children}
      </svg>
    </svg>
  );
}
