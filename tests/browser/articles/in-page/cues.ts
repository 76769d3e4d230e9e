// Says what the page's table of cues asks of a figure, and compares the figure with that.
import type { Cue } from '#authoring';
import { blockOfMarker } from '#components/article/stage/block-of-marker.ts';
import { cueOf } from '../../../support/cue-of.ts';
import { all, figureOf, hasStage, isInWindow, isVisible } from './page.ts';
import { failed } from './report.ts';

export const cuesOfPage = (): Cue[] =>
  all('[data-cue]').map((element) => {
    const index = Number(element.dataset['cue']);
    return { index, block: index, state: null, ...cueOf(element) } as Cue;
  });

/** Looks the element up each time, because hydration replaces an action's link with a button. */
const markerOf = (index: number): Element =>
  document.querySelector(`[data-cue="${index}"]`) ?? document.body;

export const blockOf = ({ index, kind }: Cue): Element => blockOfMarker(markerOf(index), kind);

/** A paragraph's first cue applies from the start of the paragraph, and a later one from its own line. */
export const lineOf = (cue: Cue): Element =>
  cue.index === cue.block ? blockOf(cue) : markerOf(cue.index);

/** Beside the stage, a cue already applies from the heading directly above it. */
export const headingOrLineOf = (cue: Cue): Element =>
  cue.heading === undefined ? lineOf(cue) : markerOf(cue.heading);

/** The first figure of a stage starts beside its heading, and moves up with the text. */
function isArriving(figure: Element): boolean {
  const { top } = figure.getBoundingClientRect();
  const stageTop = figure.closest('.with-stage')?.getBoundingClientRect().top ?? 0;
  return hasStage() && isVisible(figure) && stageTop > 0 && top < innerHeight;
}

/** True for a widget's action whose state the text has already shown, or may have begun with. */
export function repeatsState(action: HTMLElement): boolean {
  const { figure, state, block = Number(action.dataset['cue']) } = cueOf(action);
  if (typeof state !== 'string') return false;
  const before = cuesOfPage().findLast(
    (cue) => cue.on && cue.figure === figure && cue.block < block,
  );
  return !before?.state || before.state === state;
}

export function disagreementsWith(cue: Cue): string[] {
  const figure = figureOf(cue.figure);
  const name = `#${cue.figure}`;
  if (figure?.dataset['ready'] !== 'true') return [`${name} does not load`];
  // The sweep answers the quizzes only after it has read the article.
  const { state, headline } = cue.kind === 'quiz' ? (cue.unanswered ?? { state: null }) : cue;
  const at = typeof state === 'object' && !state?.autoplay ? state?.at : undefined;
  const { instant } = figure.dataset;
  const text = figure.textContent.replaceAll(/\s/g, ' ');
  return failed({
    [`${name} is not in view`]: isInWindow(figure) || isArriving(figure),
    [`${name} is at ${instant} ms, but the cue names ${at} ms`]:
      at === undefined || instant === String(at),
    [`${name} does not show the headline “${headline}”`]:
      !headline || text.includes(headline.replaceAll(/\s/g, ' ')),
    [`the paragraph of cue ${cue.index} is not marked as the current one`]:
      state === null || blockOf(cue).hasAttribute('data-now'),
  });
}
