/**
 * The state of the stage, the panel that shows one figure at a time beside the article text. The
 * state is kept in attributes of each `.scene-figure`, because both the page script and the
 * simulations change it, and they can load in either order.
 */

/** The event that asks a figure to show the state that the event's target names. */
export const SHOW_STATE_EVENT = 'show-state';

const ON_STAGE = 'data-on-stage';
const READER_CONTROL = 'data-reader-control';

/** Returns the `.scene-figure` that contains the element, or null outside an article. */
export const closestStickyFigure = (element: Element): HTMLElement | null =>
  element.closest('.scene-figure');

/** True if the layout is wide enough to show the figure beside the text. */
export const isSideBySideLayout = (figure: Element): boolean =>
  getComputedStyle(figure).position === 'absolute';

/** Returns the figure that a `.with-stage` element is displaying. */
export const getDisplayedFigure = (stageElement: Element): HTMLElement | null =>
  stageElement.querySelector(`[${ON_STAGE}]`);

export const isFigureDisplayed = (figure: Element): boolean => figure.hasAttribute(ON_STAGE);

/** Displays the figure in place of the other figures of its stage. */
export function displayFigure(figure: Element): void {
  if (isFigureDisplayed(figure)) return;
  const stageElement = figure.closest('.with-stage');
  if (stageElement) getDisplayedFigure(stageElement)?.removeAttribute(ON_STAGE);
  figure.setAttribute(ON_STAGE, '');
}

/** True if the reader is using the figure, so that scrolling must not change its state. */
export const isScrollSyncPaused = (figure: Element): boolean => figure.hasAttribute(READER_CONTROL);

/** Stops or resumes following the text in the figure that contains the element. */
export function setScrollSyncPaused(element: Element, isPaused: boolean): void {
  closestStickyFigure(element)?.toggleAttribute(READER_CONTROL, isPaused);
}
