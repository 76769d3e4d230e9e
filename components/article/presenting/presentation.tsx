// Presents an article's figures one step at a time. This module loads on first use.
import { render } from 'preact';
import { adoptStyles } from '../../shared/styles/adopt-styles.ts';
import { $article, $isPresenting } from '../article-store.ts';
import { followScroll } from '../connect-article.ts';
import { isSingleColumn } from '../figure-elements.ts';
import { sceneShowing } from '../scenes.ts';
import { INITIAL_ARTICLE_STATE } from '../stage/stage-rules.ts';
import { currentPosition, readSteps, scrollToStep, textOfStep } from './article-text.ts';
import {
  answerFigure,
  closePanels,
  finishStep,
  hasLeftStory,
  markPresentedFigure,
  openPanels,
  showStep,
} from './show-step.ts';
import { Slide } from './Slide.tsx';
import { playsRun, stepsFrom, type Step } from './steps.ts';
import styles from './presentation.css?inline';

type Direction = 1 | -1;

const DIRECTIONS: Readonly<Record<string, Direction>> = {
  PageDown: 1,
  ArrowRight: 1,
  PageUp: -1,
  ArrowLeft: -1,
};
/** Matches the controls that keep Left and Right. Other groups of controls also move by Up and Down. */
const USES_ARROWS = 'input:not([type="radio"], [type="checkbox"]), textarea, [role="slider"]';
/** The window can still change its size for this long after it has left full screen. */
const RESIZE_MS = 1_000;

interface Deck {
  readonly current: () => Step;
  /** Shows the current step, and plays its run. */
  readonly show: () => void;
  readonly move: (direction: Direction) => void;
}

/** Holds the position among the steps, and renders the current one in `root`. */
function createDeck(root: HTMLElement, exit: () => void): Deck {
  const all = readSteps();
  let position = currentPosition(all);
  const steps = stepsFrom(all, position);
  /** The last step whose figure has asked and answered a question of its own. */
  let answered: Step | undefined;
  const current = (): Step => steps[position] as Step;
  const show = (guess?: number): void => {
    showStep(current());
    render(
      <Slide
        {...textOfStep(current())}
        number={position + 1}
        count={steps.length}
        isAnswered={current().kind === 'answer'}
        guess={guess}
        choose={(choice) => goBy(1, choice)}
        previous={() => move(-1)}
        next={() => move(1)}
        exit={exit}
      />,
      root,
    );
    // The focused control may have gone with its figure.
    if (!root.contains(document.activeElement))
      root.querySelector<HTMLElement>('.slide-bar')?.focus();
  };
  const goBy = (distance: number, guess?: number): void => {
    if (!steps[position + distance]) return;
    position += distance;
    show(guess);
    if (distance < 1) finishStep(current());
  };
  const move = (direction: Direction): void => {
    const step = current();
    if (direction > 0 && answerFigure()) {
      answered = step;
      return;
    }
    // A run or a question has had its turn, whereas a state has to be put back.
    const hasHadTurn = playsRun(step) || step === answered || step.cue.kind === 'section';
    if (hasLeftStory(step)) goBy(hasHadTurn ? direction : 0);
    else if (direction < 0 || !finishStep(step)) goBy(direction);
  };
  return { current, show, move };
}

function handleKey(event: KeyboardEvent, { move }: Deck, exit: () => void): void {
  const { key, altKey, ctrlKey, metaKey } = event;
  const target = event.target as Element;
  if (altKey || ctrlKey || metaKey || target.closest('dialog')) return;
  if (key === 'Escape') return openPanels().length > 0 ? closePanels() : exit();
  const direction = DIRECTIONS[key];
  if (!direction || (key.startsWith('Arrow') && target.matches(USES_ARROWS))) return;
  event.preventDefault();
  event.stopPropagation();
  move(direction);
}

/** If the browser refuses, the presentation fills the window. */
function enterFullScreen(): void {
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => null);
}

/** A browser keeps Escape for leaving full screen. If that key was meant for a menu, the next key returns. */
function followFullScreen(exit: () => void, signal: AbortSignal): void {
  const handleChange = (): void => {
    if (document.fullscreenElement) return;
    if (openPanels().length === 0) return exit();
    closePanels();
    window.addEventListener('keydown', enterFullScreen, { once: true, capture: true, signal });
  };
  document.addEventListener('fullscreenchange', handleChange, { signal });
  enterFullScreen();
}

function returnToText(scroll: () => void): void {
  if (document.fullscreenElement) void document.exitFullscreen();
  markPresentedFigure('');
  document.documentElement.removeAttribute('data-presenting');
  scroll();
  window.addEventListener('resize', scroll, { signal: AbortSignal.timeout(RESIZE_MS) });
  $isPresenting.set(false);
  $article.set(INITIAL_ARTICLE_STATE);
  followScroll();
}

/** Starts at the current paragraph. `control` gets the focus back at the end. */
export function present(control: HTMLElement): void {
  if ($isPresenting.get()) return;
  const root = Object.assign(document.createElement('div'), { className: 'slide' });
  const listeners = new AbortController();
  const { signal } = listeners;
  const end = (scroll: () => void): void => {
    listeners.abort();
    closePanels();
    root.remove();
    returnToText(scroll);
    control.focus({ preventScroll: true });
  };
  const exit = (): void => end(() => scrollToStep(deck.current()));
  const deck = createDeck(root, exit);
  $isPresenting.set(true);
  adoptStyles(styles);
  document.documentElement.toggleAttribute('data-presenting', true);
  document.querySelector('main')?.prepend(root);
  deck.show();

  const options = { capture: true, signal };
  window.addEventListener('keydown', (event) => handleKey(event, deck, exit), options);
  window.addEventListener('resize', () => isSingleColumn() && exit(), options);
  // A link in a figure, or a search result, can lead into the text.
  const followLink = (): void => end(() => document.querySelector(':target')?.scrollIntoView());
  window.addEventListener('hashchange', followLink, options);
  const catchUp = ({ target }: Event): void => {
    if (sceneShowing(target as Element)?.id === deck.current().cue.figure) deck.show();
  };
  document.addEventListener('astro:hydrate', catchUp, options);
  for (const load of window.clickQueue?.loaders.values() ?? []) load();
  followFullScreen(exit, signal);
}
