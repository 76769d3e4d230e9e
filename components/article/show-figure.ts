// Decides how a figure comes into view: by scrolling, or as a sheet over the article.
import { ignoreAccidentalClicks } from './accidental-clicks.ts';
import { FIGURE_ROOT, headerHeightAbove, isSingleColumn } from './figure-elements.ts';
import {
  $fullScreen,
  connectFullScreen,
  dismissFullScreen,
  openFullScreen,
} from './single-column/full-screen.ts';
import { cancelQueuedClick } from './hydration/pre-hydration-clicks.ts';
import { scrollToPlayer } from './scroll-to-player.ts';
import { replaceUrlFragment } from './url/url-fragment.ts';

/** Matches the figures that can fill the screen. The home page, embeds and the wizard stay inline. */
const OPENING_FIGURE = '.scene-figure > figure:not([data-set-up]), .workbench > figure';
/** Matches the controls of a player whose result the reader needs the whole player to see. */
const OPENING_CONTROL =
  '[data-simulation] :is(.panel-prompt button, .panel-message button, .key-moments button, .playback button:not([data-idle="true"]), [data-opens="actions"], [data-opens="events"], [data-part], [data-server]),' +
  '.figure-frame:not(.stays-inline) :is(.guess, .playback button, [data-opens="actions"])';

const canFillScreen = (root: Element): boolean =>
  isSingleColumn() && root.closest(OPENING_FIGURE) !== null;

/** The margin of a figure that can be off screen without hiding any content, in pixels. */
const EDGE_PX = 4;

function isWhollyInView(root: Element): boolean {
  const { top, height } = root.getBoundingClientRect();
  // An open event log follows the controls, and does not have to be in view.
  const { bottom } = (
    root.querySelector('.player-panel:has(+ .log)') ?? root
  ).getBoundingClientRect();
  return (
    height > 0 &&
    top >= headerHeightAbove(root.closest('figure') ?? root) - EDGE_PX &&
    bottom <= innerHeight + EDGE_PX
  );
}

/** A figure that poses a quiz has no room for narration above its question. */
const posesQuiz = (root: Element): boolean => root.closest('.posing-quiz') !== null;

const canPlayInPlace = (root: Element): boolean => !posesQuiz(root) && isWhollyInView(root);

const needsFullScreen = (root: HTMLElement): boolean =>
  $fullScreen.get() === root || (canFillScreen(root) && !canPlayInPlace(root));

/** Shows the figure that a control outside it has acted on. `root` is the figure's root element. */
export function showFigure(root: HTMLElement, origin: HTMLElement): void {
  if (needsFullScreen(root)) openFullScreen(root, { origin, hasHistoryEntry: true });
  else scrollToPlayer(root);
}

/** Like {@link showFigure}, but never scrolls. */
export function openIfOutOfView(root: HTMLElement, origin: HTMLElement): void {
  if (needsFullScreen(root)) showFigure(root, origin);
}

let followedLink: HTMLElement | undefined;

/** Returns the link to a figure's state that the reader has just selected, if any, and forgets it. */
export function takeFollowedLink(): HTMLElement | undefined {
  const link = followedLink;
  followedLink = undefined;
  return link;
}

/** Shows the figure whose state is in the URL. That URL already has an entry in the history. */
export function showLinkedFigure(root: HTMLElement): void {
  const origin = takeFollowedLink();
  // A collapsed figure has no box, so it can be seen only by opening it.
  const fitsScreen =
    root.offsetHeight > 0 &&
    !posesQuiz(root) &&
    root.offsetHeight + headerHeightAbove(root.closest('figure') ?? root) <= innerHeight;
  if (!needsFullScreen(root) || (fitsScreen && !origin)) return scrollToPlayer(root);
  // In an article, a reload would otherwise open the figure again.
  const onClose = (): void => {
    if (root.closest('.prose')) replaceUrlFragment('');
  };
  openFullScreen(root, { origin, hasHistoryEntry: false, onClose });
}

function handleClick({ target }: Event): void {
  const element = target as Element;
  followedLink = element.closest<HTMLElement>('a[href^="#"][href*="="]') ?? undefined;
  const control = element.closest<HTMLElement>(OPENING_CONTROL);
  const root = control?.closest<HTMLElement>(FIGURE_ROOT);
  if (control && root && !$fullScreen.get()) openIfOutOfView(root, control);
}

export function connectFigureOpening(): void {
  // Its listener must come first, because the second tap of a double tap lands on the open figure.
  ignoreAccidentalClicks();
  connectFullScreen();
  // The figure opens before it handles the click, so that it places its panels in the new layout.
  document.addEventListener('click', handleClick, { capture: true });
  document.addEventListener('astro:hydration-error', dismissFullScreen, { capture: true });
  // A reader who closes a figure while it loads no longer wants the action.
  $fullScreen.listen((root) => root || cancelQueuedClick());
}
