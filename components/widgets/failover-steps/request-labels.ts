// Places the labels of a sequence's arrows, whose spacing depends on what the reader has broken.
import type { Fraction } from '#presentation';

export interface RequestArrow {
  readonly x: Fraction;
  /** The gaps between lanes that the arrow crosses. Its label stands in the first. */
  readonly rows: readonly number[];
  readonly hasLabel: boolean;
}

export interface LabelPlace {
  readonly side: 'left' | 'right';
  /** The free width on that side. */
  readonly room: Fraction;
}

export interface ArrowLayout {
  readonly label: LabelPlace | undefined;
  /** True if a label needs the arrow's place, so that only the arrow's head is drawn. */
  readonly isShortened: boolean;
}

/** With less room than this, a label has its short text, or takes the place of unlabelled arrows. */
export const FULL_LABEL_ROOM = 0.3;

/** Returns the side of a position that has more room before the nearest obstacle. */
function roomierSideOf(x: Fraction, obstacles: readonly Fraction[]): LabelPlace {
  const left = x - Math.max(0, ...obstacles.filter((other) => other < x));
  const right = Math.min(1, ...obstacles.filter((other) => other > x)) - x;
  return left >= right ? { side: 'left', room: left } : { side: 'right', room: right };
}

/** Puts each label beside its arrow, where no other arrow crosses it. Labelled arrows must be in order of time. */
export function layOutArrows(arrows: readonly RequestArrow[]): readonly ArrowLayout[] {
  const shortened = new Set<RequestArrow>();
  /** The rows in which the last label stands to the right of its arrow, and so fills that gap. */
  const filledRows = new Set<number>();
  const placeLabel = ({ x, rows: [row = 0] }: RequestArrow): LabelPlace => {
    const inRow = arrows.filter(({ rows }) => rows.includes(row));
    const placeAmong = (obstacles: readonly RequestArrow[]): LabelPlace =>
      roomierSideOf(x, [
        ...obstacles.map((other) => other.x),
        ...(filledRows.has(row) ? [x - Number.EPSILON] : []),
      ]);
    const clear = placeAmong(inRow);
    const place =
      clear.room >= FULL_LABEL_ROOM ? clear : placeAmong(inRow.filter(({ hasLabel }) => hasLabel));
    const direction = place.side === 'left' ? -1 : 1;
    for (const other of inRow) {
      const distance = (other.x - x) * direction;
      if (!other.hasLabel && distance > 0 && distance < place.room) shortened.add(other);
    }
    if (place.side === 'right') filledRows.add(row);
    else filledRows.delete(row);
    return place;
  };
  const labels = arrows.map((arrow) => (arrow.hasLabel ? placeLabel(arrow) : undefined));
  return arrows.map((arrow, index) => ({
    label: labels[index],
    isShortened: shortened.has(arrow),
  }));
}
