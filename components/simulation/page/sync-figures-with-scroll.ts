import { getDisplayedFigure, displayFigure, closestStickyFigure } from './sticky-figures.ts';
import { StickyFigureScrollSync } from './sticky-figure-scroll-sync.ts';
import { figureTargetedByMarker } from './scroll-triggers.ts';

/** Matches the keys that move focus or scroll the page, and so do not operate a figure. */
const NAVIGATION_KEY = /^(?:Tab|Shift|Page|Arrow(?:Up|Down))/;

let isStarted = false;

/** Creates the "Follow the text" button. Returns a function that shows or hides it. */
function createFollowButton(followers: readonly StickyFigureScrollSync[]): () => void {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'button follow-text';
  button.textContent = 'Follow the text';
  const followerBehind = (): StickyFigureScrollSync | undefined =>
    followers.find(({ canResume }) => canResume);
  const update = (): void => {
    const follower = followerBehind();
    // The button comes directly after the figure in the tab order.
    const figure = follower && getDisplayedFigure(follower.stageElement);
    if (!figure) button.remove();
    else if (button.parentElement !== figure) figure.append(button);
  };
  button.addEventListener('click', () => {
    const follower = followerBehind();
    follower?.resume();
    update();
    // The button is gone now, so its focus moves to the stage.
    const figure = follower && getDisplayedFigure(follower.stageElement)?.querySelector('figure');
    if (!figure) return;
    figure.tabIndex = -1;
    figure.focus({ preventScroll: true });
  });
  return update;
}

/** Displays a scene's figure when keyboard focus enters its text, so that Tab can reach the figure. */
function showFigureOfFocusedText(target: Element): void {
  if (!target.matches('.scene-text :focus-visible')) return;
  const figure = target.closest('.scene')?.querySelector('.scene-figure');
  if (figure) displayFigure(figure);
}

/**
 * Makes each stage of the article show the state that the text at the reading line describes. The
 * first simulation or widget to hydrate starts this, and later calls do nothing.
 */
export function syncFiguresWithScrollPosition(): void {
  const stages = [...document.querySelectorAll('.with-stage')];
  if (isStarted || stages.length === 0) return;
  // A figure can hydrate while the rest of the article is still being parsed.
  if (document.readyState === 'loading')
    return document.addEventListener('DOMContentLoaded', syncFiguresWithScrollPosition);
  isStarted = true;
  const followers = stages.map((stageElement) => new StickyFigureScrollSync(stageElement));
  const updateButton = createFollowButton(followers);
  const followerOf = (figure: Element): StickyFigureScrollSync | undefined =>
    followers.find(({ stageElement }) => stageElement.contains(figure));
  const follow = (): void => {
    for (const follower of followers) follower.follow();
    updateButton();
  };
  const playFromText = (link: Element | null): void => {
    const marker = link?.closest<HTMLElement>('[data-names-state]');
    const figure = marker && figureTargetedByMarker(marker);
    if (figure) followerOf(figure)?.playFromText(marker, figure);
    updateButton();
  };
  const onReaderInput = (event: Event): void => {
    const target = event.target as Element;
    if (event instanceof KeyboardEvent && NAVIGATION_KEY.test(event.key)) return;
    const figure = target.closest('astro-island') && closestStickyFigure(target);
    if (figure) followerOf(figure)?.pause(figure);
    else if (event.type === 'click') playFromText(target.closest('[data-do], a[href^="#run="]'));
  };

  for (const type of ['click', 'keydown', 'input'])
    document.addEventListener(type, onReaderInput, { capture: true });
  document.addEventListener('focusin', ({ target }) => showFigureOfFocusedText(target as Element));
  document.addEventListener('scroll', follow, { passive: true });
  // The reader may have clicked an action link or scrolled before this script loaded.
  playFromText(document.querySelector('a[data-do][aria-busy]'));
  if (window.scrollY > 0) follow();
}
