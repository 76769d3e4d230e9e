// Places the labels of a sequence's arrows, whose spacing depends on what the reader has broken.
import type { Fraction } from '#presentation';

export interface LabelledArrow {
  readonly x: Fraction;
  /** Only the labels in one row can collide. */
  readonly row: number;
}

export interface LabelPlace {
  readonly side: 'left' | 'right';
  /** The free width on that side. */
  readonly room: Fraction;
}

/** Puts each label on the side of its arrow that has more room. The arrows must be in order of time. */
export function placeLabels(arrows: readonly LabelledArrow[]): readonly LabelPlace[] {
  /** The position up to which each row is taken. */
  const takenTo = new Map<number, Fraction>();
  return arrows.map(({ x, row }, index) => {
    const nextX = arrows.slice(index + 1).find((arrow) => arrow.row === row)?.x ?? 1;
    const left = x - (takenTo.get(row) ?? 0);
    const right = nextX - x;
    takenTo.set(row, left >= right ? x : nextX);
    return left >= right ? { side: 'left', room: left } : { side: 'right', room: right };
  });
}
