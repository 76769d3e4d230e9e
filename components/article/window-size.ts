// Adapts an article to the size of its window.
import { STAGE_FIGURE, FIGURE_ROOT, headerHeightAbove } from './figure-elements.ts';
import { saveReadingPosition } from './scroll-to-player.ts';

/** Marks the figures that are taller than the window. On the stage, their controls stay pinned. */
export function markTallFigures(): void {
  const figures = [...document.querySelectorAll(STAGE_FIGURE)];
  const observer = new ResizeObserver(() => {
    // All measurements precede all changes, so that the page is laid out only once.
    const heights = figures.map(
      (figure) =>
        headerHeightAbove(figure) +
        (figure.querySelector(FIGURE_ROOT)?.getBoundingClientRect().height ?? 0),
    );
    for (const [index, height] of heights.entries())
      figures[index]?.toggleAttribute('data-tall', height > window.innerHeight);
  });
  for (const figure of figures) observer.observe(figure);
}

/** Preserves the reading position when the window width changes, for example on rotation. */
export function preserveReadingPosition(): void {
  let width = window.innerWidth;
  let restorePosition = (): void => undefined;
  const savePosition = (): void => {
    restorePosition = saveReadingPosition();
  };
  // The observer fires after layout. Measuring here instead would force an extra layout.
  new ResizeObserver(savePosition).observe(document.body);
  document.addEventListener('scrollend', savePosition);
  window.addEventListener('resize', () => {
    if (width !== window.innerWidth) restorePosition();
    width = window.innerWidth;
  });
}
