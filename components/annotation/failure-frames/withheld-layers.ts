import type { HTMLElement } from 'node-html-parser';
import { layersIn } from '#authoring';
import type { DiagramLayer } from '#presentation';

/** Returns the layers that a marker's player withholds while the reader is at the marker. */
export function layersWithheldAt(marker: HTMLElement, article: HTMLElement): DiagramLayer[] {
  const player = article
    .getElementById(marker.getAttribute('data-selects-state') ?? '')
    ?.querySelector('[data-simulation]');
  const revealed = article
    .querySelectorAll('[data-reveals]')
    .filter(({ range }) => range[0] <= marker.range[0])
    .flatMap((earlier) => layersIn(earlier.getAttribute('data-reveals')));
  return layersIn(player?.getAttribute('data-withheld')).filter(
    (layer) => !revealed.includes(layer),
  );
}
