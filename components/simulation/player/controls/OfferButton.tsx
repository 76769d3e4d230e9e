import type { VNode } from 'preact';
import type { Offer } from '../../../article/index.ts';

/** Switches between the reader's run and the text. */
export function OfferButton({ id, label, accept }: Offer): VNode {
  return (
    <button type="button" class="tool" data-offers={id} onClick={accept}>
      {label}
    </button>
  );
}
