// Reads what the build has recorded about each paragraph: its names, and the layers that it reveals.

export const follows = (element: Element, other: Element): boolean =>
  (other.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;

export const namesIn = (block: Element | null): readonly string[] =>
  block?.getAttribute('data-about')?.split(',') ?? [];

export const valuesIn = (block: Element | null): readonly string[] =>
  block?.getAttribute('data-named-values')?.split(',') ?? [];

export const subjectsOf = (block: Element | null): readonly string[] =>
  block?.getAttribute('data-subjects')?.split(',') ?? [];

let markers: readonly HTMLElement[] | null = null;

/** Searching the page at every cue would slow scrolling, so it is done once the page has loaded. */
function layerMarkers(): readonly HTMLElement[] {
  if (markers?.every(({ isConnected }) => isConnected)) return markers;
  const found = [...document.querySelectorAll<HTMLElement>('[data-reveals], [data-hides]')];
  if (document.readyState !== 'loading') markers = found;
  return found;
}

/** Returns the markers that reveal or hide layers, up to and including a block. */
function layerMarkersUpTo(block: Element | null): readonly HTMLElement[] {
  if (!block) return [];
  // A scene's own cue is at its start, so the markers inside it are still ahead.
  const isReached = (marker: Element): boolean =>
    block.contains(marker) ? !block.matches('.scene') : follows(block, marker);
  return layerMarkers().filter(isReached);
}

/** Returns the layers that the text has revealed up to and including a block. */
export const layersRevealedBy = (block: Element | null): readonly string[] =>
  layerMarkersUpTo(block).flatMap(({ dataset }) => dataset['reveals']?.split(' ') ?? []);

/** Returns the layers that the text has hidden up to and including a block, and not revealed since. */
export function layersWithdrawnBy(block: Element | null): readonly string[] {
  const layers = new Set<string>();
  for (const { dataset } of layerMarkersUpTo(block)) {
    for (const layer of dataset['hides']?.split(' ') ?? []) layers.add(layer);
    for (const layer of dataset['reveals']?.split(' ') ?? []) layers.delete(layer);
  }
  return [...layers];
}
