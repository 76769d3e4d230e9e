import { isScrollingAutomatically, isOnlyStickyStatusBarVisible } from './scroll-to-player.ts';
import {
  getDisplayedFigure,
  isSideBySideLayout,
  isScrollSyncPaused,
  displayFigure,
  setScrollSyncPaused,
  SHOW_STATE_EVENT,
} from './sticky-figures.ts';
import {
  textBlockOfMarker,
  listScrollTriggers,
  activeScrollTriggerIndex,
  markerForScrollTrigger,
} from './scroll-triggers.ts';
import type { ScrollTrigger } from './scroll-triggers.ts';

/** Matches a figure's playing simulation, open menu or panel, or control with keyboard focus. */
const IN_USE = '[data-playing="true"], .part-menu, [aria-expanded="true"], :focus-visible';

/** Returns the root element of a figure's simulation or widget. */
const rootOf = (figure: Element): HTMLElement | null =>
  figure.querySelector('[data-simulation], [data-widget]');

function isOnScreen(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < window.innerHeight;
}

/** True if a figure in the single-column layout is on screen with more than its status bar. */
function isBeingWatched(figure: Element): boolean {
  const root = rootOf(figure);
  return (
    root !== null &&
    !isSideBySideLayout(figure) &&
    isOnScreen(root) &&
    !isOnlyStickyStatusBarVisible(root)
  );
}

/** Sets an attribute on one element and removes it from the other text elements of the stage. */
function moveAttribute(stageElement: Element, name: string, element: Element | null): void {
  for (const other of stageElement.querySelectorAll(`.scene-text [${name}]`))
    if (other !== element) other.removeAttribute(name);
  element?.toggleAttribute(name, true);
}

/** Turns a figure's announcements on or off. They would only repeat the text that is being read. */
function setAnnouncing(figure: Element, isAnnouncing: boolean): void {
  const region = figure.querySelector('[role="status"]');
  if (region) region.ariaLive = isAnnouncing ? 'polite' : 'off';
}

/** Keeps the stage of one `.with-stage` element in step with the text beside it. */
export class StickyFigureScrollSync {
  readonly stageElement: Element;
  /** The index of the trigger at the reading line when the page last scrolled. */
  #triggerIndex = 0;
  /** Identifies the state on display: the trigger's index, and whether its marker is applied. */
  #shownStateKey = '0 false';
  /** The text whose inline action or quiz answer started the run on display. */
  #clicked: Pick<ScrollTrigger, 'block' | 'figure'> | null = null;
  /** True if the reader has scrolled to a new trigger while scroll sync was paused. */
  #isBehind = false;

  constructor(stageElement: Element) {
    this.stageElement = stageElement;
  }

  /** Shows the state that the text describes, unless the reader is using the stage. */
  follow(): void {
    if (!isOnScreen(this.stageElement)) {
      this.#isBehind = false;
      return;
    }
    const triggers = listScrollTriggers(this.stageElement);
    const index = activeScrollTriggerIndex(triggers);
    const hasMoved = index !== this.#triggerIndex;
    this.#triggerIndex = index;
    const trigger = triggers[index];
    if (!trigger || this.#keepsClickedRun(trigger, hasMoved)) return;
    const marker = markerForScrollTrigger(triggers, index);
    const stateKey = `${index} ${marker !== null}`;
    if (stateKey === this.#shownStateKey) return;
    this.#shownStateKey = stateKey;
    this.#show(trigger, marker);
  }

  /**
   * True if the reader should be offered the "Follow the text" button. In the single-column layout it
   * waits until no figure is in view, because it would cover the figure's controls.
   */
  get canResume(): boolean {
    return (
      this.#isBehind &&
      ![...this.stageElement.querySelectorAll('.scene-figure')].some(isBeingWatched)
    );
  }

  /** Gives control of every figure back to the text. */
  resume(): void {
    for (const figure of this.stageElement.querySelectorAll('.scene-figure'))
      setScrollSyncPaused(figure, false);
    this.#clicked = null;
    this.#shownStateKey = '';
    this.follow();
  }

  /** Lets the run that an inline action or quiz answer starts play until the reader scrolls on. */
  playFromText(marker: HTMLElement, figure: HTMLElement): void {
    displayFigure(figure);
    setScrollSyncPaused(figure, false);
    this.#release(figure);
    this.#clicked = { block: textBlockOfMarker(marker), figure };
    this.#triggerIndex = activeScrollTriggerIndex(listScrollTriggers(this.stageElement));
    this.#shownStateKey = '';
    this.#isBehind = false;
    moveAttribute(this.stageElement, 'data-now', this.#clicked.block);
  }

  /** Stops following the text in a figure that the reader has started to use. */
  pause(figure: HTMLElement): void {
    setScrollSyncPaused(figure, true);
    this.#release(figure);
  }

  #release(figure: HTMLElement): void {
    setAnnouncing(figure, true);
    moveAttribute(this.stageElement, 'data-current', null);
    moveAttribute(this.stageElement, 'data-now', null);
  }

  /** True until the reader scrolls to text after the clicked text, or scrolls it off the screen. */
  #keepsClickedRun({ block }: ScrollTrigger, hasMoved: boolean): boolean {
    const clicked = this.#clicked;
    if (!clicked) return false;
    const isLater = block.getBoundingClientRect().top > clicked.block.getBoundingClientRect().top;
    const hasScrolledAway = hasMoved && (isLater || !isOnScreen(clicked.block));
    if (hasScrolledAway && !isScrollingAutomatically() && !isBeingWatched(clicked.figure))
      this.#clicked = null;
    return this.#clicked !== null;
  }

  #show({ block, figure }: ScrollTrigger, marker: HTMLElement | null): void {
    const displayed = getDisplayedFigure(this.stageElement) ?? figure;
    const isInUse =
      isSideBySideLayout(displayed) &&
      isScrollSyncPaused(displayed) &&
      displayed.querySelector(IN_USE) !== null;
    if (!isInUse) displayFigure(figure);
    this.#isBehind = isInUse || isScrollSyncPaused(figure);
    // `data-visited` marks a figure that the reader has jumped to with its Show button.
    const isFollowing = !this.#isBehind && !this.stageElement.querySelector('[data-visited]');
    moveAttribute(this.stageElement, 'data-current', isFollowing ? marker : null);
    moveAttribute(this.stageElement, 'data-now', isFollowing && marker ? block : null);
    if (!isFollowing) return;
    setAnnouncing(figure, false);
    (marker ?? rootOf(figure))?.dispatchEvent(new CustomEvent(SHOW_STATE_EVENT, { bubbles: true }));
  }
}
