// The notice that leads from the reader's run back to the text. It is an overlay, so it moves no control.
import { $article } from './article-store.ts';
import { stageFigureOf } from './figure-elements.ts';
import { withTextControl } from './stage-rules.ts';

function followText(): void {
  $article.set(withTextControl($article.get()));
  // The notice's button disappears, so the keyboard focus moves to the figure.
  const figure = stageFigureOf($article.get().onStage);
  if (!figure) return;
  figure.tabIndex = -1;
  figure.focus({ preventScroll: true });
}

function isBesideReadingLine(figure: Element): boolean {
  const { top, bottom } = figure.getBoundingClientRect();
  const middle = window.innerHeight / 2;
  return top < middle && bottom > middle;
}

/** Says that the figure shows the reader's run rather than the state that the text describes. */
export function offerToFollowText(): void {
  const button = document.createElement('button');
  button.append('Follow the text');
  button.addEventListener('click', followText);
  const notice = Object.assign(document.createElement('div'), { className: 'follow-text' });
  notice.append('Showing your run', button);
  const update = (): void => {
    const { isBehindText, onStage } = $article.get();
    const figure = isBehindText ? stageFigureOf(onStage) : null;
    if (!figure || !isBesideReadingLine(figure)) notice.remove();
    // The notice follows the figure's controls in the tab order.
    else if (notice.previousElementSibling !== figure) figure.after(notice);
  };
  $article.subscribe(update);
  document.addEventListener('scroll', update, { passive: true });
}
