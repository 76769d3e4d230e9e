// The notices that lead from a figure back to the text. They are overlays, so they move no control.
import { $article } from './article-store.ts';
import { $detour, $quizResult } from './detour.ts';
import { isInPlaceOfText, stageFigureOf } from './figure-elements.ts';
import { isScrollingAutomatically, isTextInSight } from './scroll-to-player.ts';
import { withTextControl } from './stage-rules.ts';

function createButton(label: string, onClick: () => void): HTMLButtonElement {
  const button = Object.assign(document.createElement('button'), {
    type: 'button',
    textContent: label,
  });
  button.addEventListener('click', onClick);
  return button;
}

function createNotice(name: string, ...content: readonly (Node | string)[]): HTMLElement {
  const notice = Object.assign(document.createElement('div'), {
    className: `stage-notice ${name}`,
  });
  notice.append(...content);
  return notice;
}

/** Puts a notice after the figure's controls in the tab order, or removes it if there is no figure. */
function place(notice: HTMLElement, figure: Element | null | undefined): void {
  if (!figure) notice.remove();
  else if (notice.previousElementSibling !== figure) figure.after(notice);
}

/** Keeps the keyboard focus nearby when a notice's button disappears. */
function focusStage(): void {
  const figure = stageFigureOf($article.get().onStage);
  if (!figure) return;
  figure.tabIndex = -1;
  figure.focus({ preventScroll: true });
}

/** True if the figure is beside the text being read, or its status bar is stuck above that text. */
function isShownWithText(figure: Element): boolean {
  const { top, bottom } = figure.getBoundingClientRect();
  const middle = window.innerHeight / 2;
  return top < middle && bottom > middle && !isInPlaceOfText(figure);
}

/** Says that the figure shows the reader's run rather than the state that the text describes. */
function offerToFollowText(): void {
  const follow = createButton('Follow the text', () => {
    $article.set(withTextControl($article.get()));
    focusStage();
  });
  const notice = createNotice('follow-text', 'Showing your run', follow);
  const update = (): void => {
    const { isBehindText, onStage } = $article.get();
    const figure = isBehindText ? stageFigureOf(onStage) : null;
    place(notice, figure && isShownWithText(figure) ? figure : null);
  };
  $article.subscribe(update);
  document.addEventListener('scroll', update, { passive: true });
}

function endDetourIfScrolledAway(): void {
  const detour = $detour.get();
  if (!detour || isScrollingAutomatically()) return;
  const { figure, origin } = detour;
  if (!isInPlaceOfText(figure) || (origin && isTextInSight(origin, figure))) $detour.set(null);
}

/** During a detour, offers the way back and shows the result of the quiz that started it. */
function offerWayBack(): void {
  // Screen readers already announce the result in the quiz itself.
  const explanation = Object.assign(document.createElement('p'), { ariaHidden: 'true' });
  const back = createButton('Back to the text', () => {
    const detour = $detour.get();
    $detour.set(null);
    detour?.restorePosition();
    if (detour?.origin) detour.origin.focus({ preventScroll: true });
    else focusStage();
  });
  const hide = createButton('Hide the answer', () => {
    back.focus({ preventScroll: true });
    $quizResult.set(null);
  });
  const notice = createNotice('back-to-text', explanation, back, hide);
  const update = (): void => {
    const detour = $detour.get();
    const result = $quizResult.get();
    const hasResult = !!result && !!detour?.origin?.closest('.predict')?.contains(result);
    explanation.replaceChildren(...(hasResult ? result.cloneNode(true).childNodes : []));
    explanation.hidden = hide.hidden = !hasResult;
    place(notice, detour?.figure);
  };
  $detour.subscribe(update);
  $quizResult.listen(update);
  document.addEventListener('scroll', endDetourIfScrolledAway, { passive: true });
}

export function showStageNotices(): void {
  offerToFollowText();
  offerWayBack();
}
