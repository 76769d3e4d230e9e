// Finds, measures and scrolls the parts of an article.
import { breakpoints } from '#styles/breakpoints.ts';

export const all = (selector: string, root: ParentNode = document): HTMLElement[] => [
  ...root.querySelectorAll<HTMLElement>(selector),
];

export const nextFrame = (): Promise<number> => new Promise(requestAnimationFrame);

export const hasStage = (): boolean => !matchMedia(breakpoints['no-stage']).matches;

export const isVisible = (element: Element): boolean =>
  element.checkVisibility({ visibilityProperty: true });

/** The top of an element's first line. Hidden text has none. */
export const topOf = (element: Element): number => element.getClientRects()[0]?.top ?? NaN;

/** A figure's margin can be outside the window by this many pixels. */
const EDGE_PX = 4;

export function isInWindow(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return isVisible(element) && top >= -EDGE_PX && bottom <= innerHeight + EDGE_PX;
}

/** Returns the root element of a simulation or widget. */
export const figureOf = (id: string): HTMLElement | null =>
  document.querySelector(`[data-simulation="${id}"], [data-widget="${id}"]`);

/** True for a figure that is pinned in this window, and for the text of its scene. */
export const isPinned = (element: Element | null): boolean =>
  Boolean(element?.closest('[data-pinning] [data-pinned]') && !element.matches('[popover]'));

/** The height of a pinned figure, in pixels. */
export const pictureHeight = (): number =>
  Number.parseFloat(
    getComputedStyle(document.documentElement).getPropertyValue('--picture-height'),
  );

/** Scrolls as a reader does, until an element is at `top` and the page has responded. */
export async function scrollTo(element: Element, top: number): Promise<void> {
  // A reader's input ends any scroll that the page has started itself.
  dispatchEvent(new WheelEvent('wheel'));
  // A page that is still at its top has not begun to follow the text.
  window.scrollTo({ top: Math.max(1, scrollY + topOf(element) - top), behavior: 'instant' });
  await nextFrame();
}
