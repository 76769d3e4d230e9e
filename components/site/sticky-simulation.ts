import {
  saveReadingPosition,
  scrollToPlayer,
} from '#components/simulation/page/scroll-to-player.ts';
import {
  isSideBySideLayout,
  isFigureDisplayed,
  closestStickyFigure,
} from '#components/simulation/page/sticky-figures.ts';

/** The gap that side-by-side-layout.css leaves above and below a simulation beside its text. */
const GAP_PX = 16;
/**
 * Adds a button that scrolls to the figure and back. Returns a measuring function, which in turn
 * returns a function that updates the DOM, so that callers can batch layout reads and writes.
 */
function addJumpButton(figure: HTMLElement): () => () => void {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'button sticky-toggle';
  button.hidden = true;
  let goBack: (() => void) | null = null;
  // The elements are looked up each time, because the player replaces the installation wizard once
  // a cluster is installed.
  const find = (selector: string): HTMLElement | null => figure.querySelector(selector);
  button.addEventListener('click', () => {
    const player = find('.simulation, .votes');
    // `data-visited` stops the simulation from following the scroll position until the reader goes
    // back to the text.
    figure.toggleAttribute('data-visited', !goBack);
    if (goBack) goBack();
    else if (player) return scrollToPlayer(player);
    goBack = null;
  });
  figure.addEventListener('leave-line', () => {
    goBack = saveReadingPosition();
  });
  figure.prepend(button);
  return () => {
    const wrapper = closestStickyFigure(figure) ?? figure;
    const isSideBySide = isSideBySideLayout(wrapper);
    if (isSideBySide && !isFigureDisplayed(wrapper)) return () => undefined;
    const height = find('.simulation, .votes')?.getBoundingClientRect().height ?? 0;
    const statusHeight =
      find('.status, .votes-head, .compare-head')?.getBoundingClientRect().height ?? 0;
    const { top } = figure.getBoundingClientRect();
    const isScrolledPast = top + height < window.innerHeight / 4;
    if (isScrolledPast || top > window.innerHeight) goBack = null;
    // The figure's scroll margin is the height of the site header.
    const headerHeight = Number.parseFloat(getComputedStyle(figure).scrollMarginTop) || 0;
    // The reader has to scroll to reach the controls of a player that is taller than the viewport,
    // and a pinned status bar would then cover the top of the diagram.
    const isUnpinned =
      !isScrolledPast &&
      headerHeight + height > window.innerHeight &&
      find('.simulation:not(.set-up, [data-pinned]) > :is(.time-line, .compare)') !== null;
    // For the same reason, the site header scrolls away when it would cover the diagram.
    const diagram = isUnpinned && !isSideBySide && find('.diagram-area')?.getBoundingClientRect();
    const isUnderHeader = !!diagram && diagram.top < headerHeight && diagram.bottom > headerHeight;
    const label = goBack ? 'Back' : 'Show';
    return () => {
      if (!isSideBySide) figure.style.setProperty('--sticky-offset', `${statusHeight - height}px`);
      figure.toggleAttribute('data-tall', headerHeight + height + 2 * GAP_PX > window.innerHeight);
      figure.toggleAttribute('data-unpinned', isUnpinned);
      figure.toggleAttribute('data-under-header', isUnderHeader);
      if (!goBack) figure.removeAttribute('data-visited');
      if (button.textContent !== label) button.textContent = label;
      button.hidden = !isScrolledPast && !goBack;
    };
  };
}

/** Adds a button to each simulation's sticky status bar that scrolls to the simulation and back. */
export function initStickySimulations(figures: readonly HTMLElement[]): void {
  const measureFunctions = figures.map(addJumpButton);
  // All measurements precede all changes, so that the page is laid out only once.
  const updateAll = (): void => {
    measureFunctions.map((measure) => measure()).forEach((change) => change());
    const coversDiagram = figures.some((figure) => figure.hasAttribute('data-under-header'));
    document.querySelector('.site-header')?.toggleAttribute('data-unpinned', coversDiagram);
  };
  document.addEventListener('scroll', updateAll, { passive: true });
  const resizeObserver = new ResizeObserver(updateAll);
  figures.forEach((figure) => resizeObserver.observe(figure));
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
