import type { VNode } from 'preact';
import type { LogFileView } from '#presentation';

/** The height of each flattened box, and the most that a disk has room for. */
const LAYER = 2.5;
const MAX_LAYERS = 9;
/** The top of an outline that is just tall enough for three lines of text. */
const GAP_TOP = -42;

/** Draws a stack of logs: flattened boxes between the front of the first one and a lid. */
export function LogPile({ count, state }: Pick<LogFileView, 'count' | 'state'>): VNode {
  // Ten times as many logs make more than twice as many layers.
  const layers = Math.min(MAX_LAYERS, Math.round(count ** 0.35));
  const top = -30 - layers * LAYER;
  const fronts = Array.from(
    { length: layers },
    (_, layer) => `M${layer % 2 ? -27 : -25} ${top + layer * LAYER}h52v${LAYER}h-52z`,
  );
  // Missing logs are only an outline, which has room for a longer label.
  if (state === 'missing')
    return <path class="box-front log-gap" d={`M-26 0V${Math.min(top, GAP_TOP)}l5-7h42l5 7V0z`} />;
  // The logs that wait behind a damaged one are intact.
  const pileState = state === 'damaged' ? 'at-risk' : state;
  return (
    <>
      <use href="#box-front" />
      <g class="log-pile log-box" data-count={count} data-state={pileState}>
        <path class="box-top" d={`M-26 ${top}l5-7h42l5 7z`} />
        <path class="box-front" d={fronts.join('')} />
      </g>
    </>
  );
}
