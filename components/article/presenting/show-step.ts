// Gives the stage to a step, as scrolling and clicking do for a reader.
import { $article, $passage, figures } from '../article-store.ts';
import { sceneOfFigure } from '../scenes.ts';
import { placedCues } from '../stage/cue-table.ts';
import { controlOf, withHeldCue, withTextControl } from '../stage/stage-rules.ts';
import { playsRun, type Step } from './steps.ts';

/** Marks a figure and the elements around it. `presentation.css` hides the rest of the article. */
export function markPresentedFigure(id: string): void {
  const track = sceneOfFigure(id)?.track ?? null;
  for (const element of document.querySelectorAll('[data-presented]'))
    element.removeAttribute('data-presented');
  for (let element = track; element?.matches('main *'); element = element.parentElement)
    element.toggleAttribute('data-presented', true);
}

export const openPanels = (): HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>('figure .popover'),
];

export function closePanels(): void {
  for (const panel of openPanels())
    panel.querySelector<HTMLElement>('.popover-head > button:last-child')?.click();
}

/** True if the presenter has reset a step's figure, or replaced its picture with a run of their own. */
export function hasLeftStory({ cue }: Step): boolean {
  const control = controlOf($article.get(), cue.figure);
  // A presenter who has only opened a menu has no run to save.
  if (control.by === 'reader') return figures.get(cue.figure)?.save?.() !== undefined;
  return control.by === 'action' && control.cue !== cue;
}

/** Plays the evidence for a question that the figure itself is asking. Returns false if there is none. */
export function answerFigure(): boolean {
  const reveal = document.querySelector<HTMLElement>('[data-presented] > figure [data-reveal]');
  reveal?.click();
  return reveal !== null;
}

/** Goes to the end of a step's run. Returns false if there is nothing left to play. */
export const finishStep = (step: Step): boolean =>
  playsRun(step) && (figures.get(step.cue.figure)?.finish?.() ?? false);

export function showStep(step: Step): void {
  const { cue } = step;
  closePanels();
  markPresentedFigure(cue.figure);
  $passage.set(cue);
  const state = withTextControl({ ...$article.get(), cue });
  const figure = figures.get(cue.figure);
  const button = placedCues().get(cue.index)?.element;
  if (!playsRun(step) || !figure || !button) return $article.set(state);
  $article.set(withHeldCue(state, cue, 'action'));
  // A run must not continue from the previous step's. A widget replays a state that it already shows.
  figure.show(typeof cue.state === 'string' ? cue.state : null, 'cut');
  figure.act(button);
}
