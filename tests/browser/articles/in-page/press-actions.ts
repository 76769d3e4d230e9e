// Presses each inline action, each still's button and one answer of each quiz.
import { REPLAY_MS } from '#components/article/stage/stage-rules.ts';
import { repeatsState } from './cues.ts';
import { figureProblemsOf } from './figure-fit.ts';
import {
  all,
  figureOf,
  hasStage,
  isInWindow,
  isPinned,
  isVisible,
  nextFrame,
  scrollTo,
  topOf,
} from './page.ts';
import { failed, quote, Report } from './report.ts';
import { scrollsSideways } from './text-fit.ts';

/** The position of an action when it is pressed, as a fraction of the window. It is below any pinned figure. */
const ACTION_LINE = 0.7;
/** The text may move by a line, in pixels. */
const MAX_SHIFT_PX = 24;

const actions = (): HTMLElement[] => all('main [data-do]:not(.quiz-run, .guess ~ .guess)');
const openSheet = (): Element | null => document.querySelector('[data-full-screen]');

/** Shortens the pause in which an action replays a result that is already on display. */
function speedUpTimers(): void {
  const setTimeout = window.setTimeout.bind(window);
  const setShortTimeout = (handler: TimerHandler, delay = 0): number =>
    setTimeout(handler, delay / 100);
  Object.assign(window, { setTimeout: setShortTimeout });
}

/** Collects the different states that a figure draws. Call the result to stop, and to count them. */
function countDrawings(figure: Element): () => number {
  const drawingOf = (): string => figure.innerHTML.replaceAll(/ aria-\w+="[^"]*"/g, '');
  const drawings = new Set([isInWindow(figure) ? drawingOf() : 'out of view']);
  const observer = new MutationObserver(() => drawings.add(drawingOf()));
  observer.observe(figure, {
    subtree: true,
    childList: true,
    attributes: true,
    characterData: true,
  });
  return () => {
    observer.disconnect();
    return drawings.add(drawingOf()).size;
  };
}

const heightsOf = (figure: Element): string =>
  all('.status, .diagram-area', figure)
    .map((row) => row.clientHeight)
    .join();

function resultProblemsOf(id: string, figure: HTMLElement): string[] {
  const panel = figure.querySelector('.player-panel, .pinned-controls');
  return failed({
    [`#${id} is not wholly in view`]: isInWindow(figure),
    [`#${id} does not reach an ending`]: !panel || panel.matches('[data-mode="ending"]'),
    'the page scrolls sideways': !scrollsSideways(document.documentElement),
  });
}

async function checkResult(
  report: Report,
  place: string,
  id: string,
  figure: HTMLElement,
): Promise<void> {
  await nextFrame();
  if (await report.waitFor(place, () => resultProblemsOf(id, figure)))
    await report.waitFor(place, () => figureProblemsOf(id));
}

async function press(report: Report, index: number, action: HTMLElement): Promise<void> {
  const { figureId: id = '' } = action.dataset;
  const figure = figureOf(id);
  const quiz = action.matches('.guess') ? action.closest('.predict') : null;
  const paragraph = quiz ?? action.closest('p:not(.code-bar), li, tr, figure') ?? action;
  const place = `After ${quote(action)} in ${quote(paragraph)}`;
  if (!figure) return report.add(place, [`#${id} is missing`]);
  await scrollTo(action, ACTION_LINE * innerHeight);
  const [top, heights, wasInView] = [topOf(paragraph), heightsOf(figure), isInWindow(figure)];
  const mayStay = repeatsState(action);
  const stopCounting = countDrawings(figure);
  actions()[index]?.click();
  const isLoaded = (): boolean =>
    figure.dataset['ready'] === 'true' && !document.querySelector('[data-do][aria-busy]');
  await report.waitFor(place, () => failed({ [`#${id} does not load`]: isLoaded() }));
  if (quiz) {
    const hasVerdict = (): boolean => all('.quiz-verdict', quiz).some(isInWindow);
    await report.waitFor(place, () => failed({ 'the verdict is not in view': hasVerdict() }));
    quiz.querySelector<HTMLElement>('.quiz-run')?.click();
  }
  await new Promise((resolve) => setTimeout(resolve, REPLAY_MS));
  await checkResult(report, place, id, figure);
  report.add(
    place,
    failed({
      [`nothing changes in #${id} (action ${index + 1})`]: stopCounting() > 1 || mayStay,
      [`the rows of #${id} change their height`]:
        !hasStage() ||
        !wasInView ||
        !figure.closest('[data-pinned]') ||
        heightsOf(figure) === heights,
    }),
  );
  // Only the sheet has a pinned player's whole ending.
  if (isPinned(figure) && figure.matches('[data-simulation]')) {
    figure.closest('figure')?.querySelector<HTMLElement>('.open-sheet')?.click();
    await checkResult(report, place, id, figure);
  }
  const keepsPlace = !quiz && (hasStage() ? wasInView : openSheet());
  openSheet()?.querySelector<HTMLElement>('.back-to-text')?.click();
  await report.waitFor(place, () =>
    failed({
      [`the sheet of #${id} does not close`]: !openSheet(),
      'the reader loses their place in the text':
        !keepsPlace || Math.abs(topOf(paragraph) - top) <= MAX_SHIFT_PX,
    }),
  );
  // A sheet that has closed restores the reader's place once more in the next frame.
  if (!hasStage()) await nextFrame();
}

/** Returns the problems that a reader meets by pressing the actions in order. */
export async function pressActions(): Promise<string[]> {
  const report = new Report();
  speedUpTimers();
  // The page restores the reader's place after the window has changed its size.
  await nextFrame();
  await nextFrame();
  for (const index of actions().keys()) {
    // Hydration replaces an action's link with a button.
    const action = actions()[index];
    if (action && isVisible(action)) await press(report, index, action);
  }
  return report.messages;
}
