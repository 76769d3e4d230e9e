// Turns the reader's input into changes of the article's state. All listeners are on the document,
// so they also cover text that has not been parsed yet.
import { toActionButton } from './action-links.ts';
import { $article, figures, giveControlToReader, putOnStage } from './article-store.ts';
import { blockOfCue, cueOfLink, measureCurrentCue } from './cues.ts';
import {
  STAGE_FIGURE,
  figureRootOf,
  isBesideText,
  isSingleColumn,
  stageFigureOf,
} from './figure-elements.ts';
import { renderStage } from './render-stage.ts';
import { isScrollingAutomatically } from './scroll-to-player.ts';
import { connectFigureOpening, openIfOutOfView, showFigure } from './show-figure.ts';
import { INITIAL_ARTICLE_STATE, afterScroll, isSameCue, withHeldCue } from './stage-rules.ts';

/** Matches the keys that move focus or scroll the page, and so do not operate a figure. */
const NAVIGATION_KEY = /^(?:Tab|Shift|Page|Arrow(?:Up|Down))/;
/** Matches a playing simulation, an open menu or panel, or a control with keyboard focus. */
const BUSY = ':is([data-playing="true"], :popover-open, [aria-expanded="true"], :focus-visible)';

function followScroll(): void {
  if (isSingleColumn()) return;
  const state = $article.get();
  const cue = measureCurrentCue();
  if (!cue || isSameCue(cue, state.cue)) return;
  const figure = stageFigureOf(state.onStage);
  const heldText = blockOfCue(state.heldCue)?.getBoundingClientRect();
  $article.set(
    afterScroll(state, {
      cue,
      isStageBusy:
        !!figure?.querySelector(BUSY) &&
        isBesideText(figure) &&
        !!figure.closest('.with-stage')?.contains(stageFigureOf(cue.figure)),
      isWatchingFigure: isScrollingAutomatically(),
      isHeldCueOnScreen: !!heldText && heldText.bottom > 0 && heldText.top < window.innerHeight,
    }),
  );
}

/** Gives the stage to a link's cue. Returns false if the link is not beside its figure's stage. */
function holdCueOf(link: Element): boolean {
  const cue = cueOfLink(link);
  if (cue) $article.set(withHeldCue({ ...$article.get(), cue: measureCurrentCue() ?? cue }, cue));
  return cue !== undefined;
}

function handleLinkClick(event: MouseEvent): void {
  const link = (event.target as Element).closest<HTMLElement>('[data-do], a[href^="#run="]');
  if (!link || (link.matches('a') && (event.ctrlKey || event.metaKey || event.shiftKey))) return;
  const isHeld = holdCueOf(link);
  const id = link.dataset['in'] ?? '';
  const figure = figures.get(id);
  const root = figureRootOf(id);
  // The click will be queued until the figure has loaded.
  if (!figure && root && !window.clickQueue?.unavailable.has(id)) openIfOutOfView(root, link);
  if (!figure) return;
  event.preventDefault();
  if (!isHeld) giveControlToReader(id);
  const button = toActionButton(link);
  figure.act(button);
  if (root) showFigure(root, button);
}

function handleFigureInput(event: Event): void {
  if (event instanceof KeyboardEvent && NAVIGATION_KEY.test(event.key)) return;
  const figure = (event.target as Element).closest('astro-island')?.closest(STAGE_FIGURE);
  if (!figure) return;
  giveControlToReader(figure.id);
  putOnStage(figure.id);
}

/** Displays a scene's figure when keyboard focus enters its text, so that Tab can reach the figure. */
function handleFocus({ target }: Event): void {
  if (!(target instanceof Element) || !target.matches('.scene-text :focus-visible')) return;
  const figure = target.closest('.scene')?.querySelector(STAGE_FIGURE);
  if (figure) putOnStage(figure.id);
}

/** Releases the content that the layout holds back until a quiz is answered. */
function handleQuizToggle({ target }: Event): void {
  (target as Element)
    .closest('.predict')
    ?.closest('.scene-text')
    ?.removeAttribute('data-unanswered');
}

let isConnected = false;

/** Connects the store to the page. The page script or the first figure to hydrate does this. */
export function connectArticle(): void {
  if (isConnected) return;
  isConnected = true;
  connectFigureOpening();
  $article.listen((state, previous) => renderStage(state, previous ?? INITIAL_ARTICLE_STATE));
  renderStage($article.get(), INITIAL_ARTICLE_STATE);
  for (const type of ['click', 'keydown', 'input'])
    document.addEventListener(type, handleFigureInput, { capture: true });
  document.addEventListener('click', handleLinkClick);
  document.addEventListener('focusin', handleFocus);
  document.addEventListener('toggle', handleQuizToggle, { capture: true });
  document.addEventListener('scroll', followScroll, { passive: true });
  if (window.scrollY > 0) followScroll();
}
