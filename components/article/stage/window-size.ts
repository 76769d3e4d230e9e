// Adapts an article to the size of its window.
import { saveReadingPosition } from '../scroll-to-player.ts';

/** Scrolling counts as finished after this long without a scroll event. */
const SCROLL_PAUSE_MS = 100;

/** Identifies the layout. Its height is the one that `pinning-mode.ts` accepted, which ignores toolbars. */
const layoutSize = (): string =>
  `${window.innerWidth} ${document.documentElement.style.getPropertyValue('--half-window')}`;

/** Preserves the reading position when the layout changes, for example on rotation or in split screen. */
export function preserveReadingPosition(): void {
  let width = window.innerWidth;
  let savedSize = '';
  let restorePosition = (): void => undefined;
  const savePosition = (): void => {
    // Between a rotation and its `resize` event, the text is not where the reader left it.
    if (width !== window.innerWidth) return;
    restorePosition = saveReadingPosition();
    savedSize = layoutSize();
  };
  // The observer fires after layout. Measuring here instead would force an extra layout.
  new ResizeObserver(savePosition).observe(document.body);
  document.addEventListener('scrollend', savePosition);
  // Safari before 26.2 has no `scrollend` event.
  let pauseTimer = 0;
  const saveAfterPause = (): void => {
    window.clearTimeout(pauseTimer);
    pauseTimer = window.setTimeout(savePosition, SCROLL_PAUSE_MS);
  };
  document.addEventListener('scroll', saveAfterPause, { passive: true });
  window.addEventListener('resize', () => {
    if (savedSize !== layoutSize()) restorePosition();
    savedSize = layoutSize();
    width = window.innerWidth;
  });
}
