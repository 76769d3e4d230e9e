// Draws messages and other mailbox changes with the shapes in `LogShapes.astro`.
import type { VNode } from 'preact';

export interface Change {
  readonly kind: 'message' | 'edit' | 'deletion';
  /** Colours a change that is lost, stranded in a lost log, redelivered or followed by a figure. */
  readonly fate?: 'recovered' | 'at-risk' | 'lost' | 'stranded' | 'followed' | undefined;
}

/** Draws an envelope, a pencil or a bin, centred on `place`. */
export function ChangeItem({
  kind,
  fate,
  place,
  scale,
}: Change & { readonly place?: string | undefined; readonly scale?: number }): VNode {
  return (
    <use
      href={`#change-${kind}`}
      transform={place && `translate(${place})${scale ? ` scale(${scale})` : ''}`}
      data-colour={kind === 'deletion' ? 'lost' : fate}
    />
  );
}

/** Draws one change at the size of the text beside it. */
export function ChangeIcon(change: Change): VNode {
  return (
    <svg viewBox="-9 -9 18 18" width="1.25em" aria-hidden="true">
      <ChangeItem {...change} />
    </svg>
  );
}

/** Returns the path of a 13 × 9 envelope from its top left corner, so that one element can draw many. */
export const envelopeAt = (x: number, y: number): string => `M${x} ${y}h13v9h-13zl6.5 5 6.5-5`;
