// Lets a figure play where it stands in a single column, if the window has room for it.
import { stickyHeaderHeight } from '../figure-elements.ts';
import { scrollToPlayer } from '../scroll-to-player.ts';

/** The margin of a figure that can be off screen without hiding any content, in pixels. */
const EDGE_PX = 4;
/** With this much of its quiz in view below it, a player does not look like a dialog. */
const QUIZ_IN_VIEW_PX = 96;

/** Opens a panel that is closed until then, above a quiz or in the playground. */
const IN_USE = 'data-in-use';

/** Returns a figure's height with its panel open. An event log does not have to be in view. */
function playingHeightOf(root: HTMLElement): number {
  const wasInUse = root.hasAttribute(IN_USE);
  root.toggleAttribute(IN_USE, true);
  const lastRow = root.querySelector('.player-panel:has(+ .log)') ?? root;
  const height = lastRow.getBoundingClientRect().bottom - root.getBoundingClientRect().top;
  root.toggleAttribute(IN_USE, wasInUse);
  return height;
}

/** False for a figure that is taller than the window, or that has no box in the page. */
function fitsWindow(root: HTMLElement, otherHeight: number): boolean {
  const height = playingHeightOf(root);
  return height > 0 && otherHeight + height <= innerHeight + EDGE_PX;
}

const fitsBelowHeader = (root: HTMLElement): boolean => fitsWindow(root, stickyHeaderHeight());

/** True if a control belongs to a figure or its quiz, or if the middle of the diagram is on screen. */
function isAtFigure(root: HTMLElement, control: Element): boolean {
  const quiz = root.closest('.has-opening-quiz')?.querySelector('.scene-quiz');
  if (root.contains(control) || quiz?.contains(control)) return true;
  const { top, height } = (root.querySelector('.diagram-area') ?? root).getBoundingClientRect();
  const middle = top + height / 2;
  return middle > 0 && middle < innerHeight;
}

/** Without a `control`, the reader has come by a share link, and needs the header to see where they are. */
export const canPlayInPlace = (root: HTMLElement, control: Element | undefined): boolean =>
  control ? isAtFigure(root, control) && fitsWindow(root, 0) : fitsBelowHeader(root);

/** Lets the site's header scroll with the page, until the reader scrolls away from the figure. */
function releaseHeader(figure: HTMLElement): void {
  const header = document.querySelector<HTMLElement>('.site-header');
  if (!header) return;
  header.style.position = 'static';
  const distanceFromTop = (): number => Math.abs(figure.getBoundingClientRect().top);
  let nearest = distanceFromTop();
  const restore = (): void => {
    nearest = Math.min(nearest, distanceFromTop());
    if (distanceFromTop() <= nearest + header.offsetHeight) return;
    header.style.position = '';
    document.removeEventListener('scroll', restore);
  };
  document.addEventListener('scroll', restore, { passive: true });
}

/** Opens a figure's panel, and scrolls just far enough to show it with the diagram. */
export function showInPlace(root: HTMLElement): void {
  const figure = root.closest('figure') ?? root;
  root.toggleAttribute(IN_USE, true);
  if (!fitsBelowHeader(root)) releaseHeader(figure);
  const { top } = root.getBoundingClientRect();
  const roomBelow = root.closest('.has-opening-quiz') ? QUIZ_IN_VIEW_PX : 0;
  if (top < stickyHeaderHeight() - EDGE_PX || !fitsWindow(root, top + roomBelow))
    scrollToPlayer(root, roomBelow);
}
