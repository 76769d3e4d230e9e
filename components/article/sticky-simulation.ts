import { saveReadingPosition, scrollToPlayer } from '#components/article/scroll-to-player.ts';
import { $article } from '#components/article/article-store.ts';
import {
  FIGURE_ROOT,
  STAGE_FIGURE,
  headerHeightAbove,
  isBesideText,
} from '#components/article/figure-elements.ts';
import { cueToShow, withHeldCue } from '#components/article/stage-rules.ts';

/** Adds the status bar's button, which scrolls to the figure in the state that the text describes. */
function addShowButton(figure: HTMLElement): HTMLElement {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'sticky-toggle';
  button.textContent = 'Show';
  button.hidden = true;
  button.addEventListener('click', () => {
    const cue = cueToShow($article.get());
    if (cue?.figure === figure.id) $article.set(withHeldCue($article.get(), cue));
    scrollToPlayer(figure.querySelector(FIGURE_ROOT) ?? figure);
    // The button disappears when the figure comes into view.
    figure.tabIndex = -1;
    figure.focus({ preventScroll: true });
  });
  figure.prepend(button);
  return button;
}

interface StickyLayout {
  /** The offset at which only the status bar stays in view, or null beside the text. */
  readonly offset: number | null;
  readonly isOnlyStatusVisible: boolean;
  readonly isTall: boolean;
  /** True while a pinned status bar would cover the diagram of a player taller than the viewport. */
  readonly isUnpinned: boolean;
  /** True while the site header would cover that diagram. */
  readonly isUnderHeader: boolean;
}

function measure(figure: HTMLElement): StickyLayout {
  const root = figure.querySelector(FIGURE_ROOT);
  const boxOf = (selector: string): DOMRect | undefined =>
    root?.querySelector(selector)?.getBoundingClientRect();
  const height = root?.getBoundingClientRect().height ?? 0;
  const headerHeight = headerHeightAbove(figure);
  const isTall = headerHeight + height > window.innerHeight;
  const isInline = !isBesideText(figure);
  const status = isInline ? boxOf('.status, .votes-head, .compare-head') : undefined;
  const isScrolledPast = figure.getBoundingClientRect().top + height < window.innerHeight / 4;
  const isUnpinned =
    isInline && isTall && !isScrolledPast && !!root?.matches('.simulation:not(.set-up)');
  const diagram = isUnpinned && boxOf('.diagram-area');
  return {
    offset: status ? status.height - height : null,
    isOnlyStatusVisible: !!status && isScrolledPast,
    isTall,
    isUnpinned,
    isUnderHeader: !!diagram && diagram.top < headerHeight && diagram.bottom > headerHeight,
  };
}

/** Keeps each figure's status bar in view above its text in the single-column layout. */
export function initStickySimulations(): void {
  const figures = [...document.querySelectorAll<HTMLElement>(STAGE_FIGURE)].map((figure) => ({
    figure,
    button: addShowButton(figure),
  }));
  const header = document.querySelector('.site-header');
  let hasStickyStatus = false;
  const update = (): void => {
    // All measurements precede all changes, so that the page is laid out only once.
    const layouts = figures.map((one) => ({ ...one, ...measure(one.figure) }));
    for (const { figure, button, offset, isTall, isUnpinned, isOnlyStatusVisible } of layouts) {
      if (offset !== null) figure.style.setProperty('--sticky-offset', `${offset}px`);
      figure.toggleAttribute('data-tall', isTall);
      figure.toggleAttribute('data-unpinned', isUnpinned);
      button.toggleAttribute('hidden', !isOnlyStatusVisible);
    }
    header?.toggleAttribute(
      'data-unpinned',
      layouts.some((one) => one.isUnderHeader),
    );
    hasStickyStatus = layouts.some(({ offset }) => offset !== null);
  };
  document.addEventListener('scroll', () => hasStickyStatus && update(), { passive: true });
  const resizeObserver = new ResizeObserver(update);
  for (const { figure } of figures) resizeObserver.observe(figure);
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
