// Checks that a figure is whole and legible in the state that it shows now.
import { labelProblemsOf } from '../../support/diagram-labels.ts';
import { hiddenLabelsOf } from '../../support/hidden-labels.ts';
import { messageProblemsOf } from '../../support/panel.ts';
import { pinnedFitProblemsOf } from '../../support/pinned-fit.ts';
import { createScreenReaderTest } from '../../support/screen-reader-text.ts';
import { crossedLabelsOf } from './crossed-labels.ts';
import { loosePathsOf } from './loose-paths.ts';
import { all, figureOf, isPinned, isVisible } from './page.ts';

const ROWS = '.status, .cluster-diagram, .panel-text, .main-action, .player-panel, .controls';
const LAPTOP = { width: 1280, height: 900 };
const LOWEST_STAGE_PX = 600;

const isForScreenReaders = createScreenReaderTest();
/** Many cues show the same drawing, and testing its labels is the slowest check. */
const soundDrawings = new Set<string>();

function drawingProblemsOf(root: Element, checks: readonly (typeof labelProblemsOf)[]): string[] {
  const withheld = root.closest('[data-withheld]')?.getAttribute('data-withheld');
  const drawing = [root.clientWidth, root.clientHeight, withheld, root.outerHTML].join();
  if (soundDrawings.has(drawing)) return [];
  // Otherwise each check would restyle the figure twice. The sweep uses no pointer.
  root.closest('figure')?.toggleAttribute('data-hit-test', true);
  const problems = checks.flatMap((check) => check(root, isForScreenReaders));
  if (problems.length === 0) soundDrawings.add(drawing);
  return problems;
}

export const diagramProblemsOf = (diagram: Element): string[] =>
  drawingProblemsOf(diagram, [labelProblemsOf, hiddenLabelsOf, crossedLabelsOf, loosePathsOf]);

function scrolls(element: Element): boolean {
  const { overflowY, paddingBottom } = getComputedStyle(element);
  // A widget hides nothing if only its padding is out of view.
  const spare = element.matches('.figure-frame') ? Number.parseFloat(paddingBottom) : 0;
  return /auto|scroll/.test(overflowY) && element.scrollHeight > element.clientHeight + spare + 1;
}

function isCutOff(part: Element, figure: Element): boolean {
  const { top, bottom, height } = part.getBoundingClientRect();
  const row = part.parentElement?.closest('.diagram-area, .player-panel') ?? figure;
  const limits = row.getBoundingClientRect();
  return height > 0 && (top < limits.top - 1 || bottom > limits.bottom + 1);
}

function overflowOf(figure: Element, exceptions: string): string[] {
  const parts = [figure, ...all('*', figure)].filter((part) => !part.matches(exceptions));
  return [
    ...(figure.clientHeight > innerHeight ? ['the figure is higher than the window'] : []),
    ...parts.filter(scrolls).map(({ classList }) => `.${classList[0]} scrolls`),
    ...parts
      .filter((part) => part.matches(ROWS) && isCutOff(part, figure))
      .map(({ classList }) => `.${classList[0]} is cut off`),
  ];
}

export function figureProblemsOf(id: string): string[] {
  const root = figureOf(id);
  const figure = root?.matches('[popover]') ? root : root?.closest('figure');
  if (!root || !figure) return [`#${id} is missing`];
  // A figure that is too large to pin may scroll its diagram in a low window, and grow its panel in a narrow one.
  // So may any figure in a window that is too low for the stage.
  const isLarge = !root.closest('[data-pinned]') || innerHeight < LOWEST_STAGE_PX;
  const mayScroll = isLarge && innerHeight < LAPTOP.height;
  const mayGrow = isLarge && innerWidth < LAPTOP.width;
  const exceptions = mayScroll ? '.explanation, .diagram-area, .cluster-diagram' : '.explanation';
  const isScrolling = all('.diagram-area', root).some(scrolls);
  return [
    ...(isPinned(root)
      ? pinnedFitProblemsOf(figure, isForScreenReaders)
      : overflowOf(figure, exceptions)),
    // The vote tally stays in view above a diagram that scrolls.
    ...(isScrolling
      ? []
      : all('.cluster-diagram', root).filter(isVisible).flatMap(diagramProblemsOf)),
    ...all('.player-panel[data-ending]', root)
      .flatMap(messageProblemsOf)
      .filter((problem) => !(mayGrow && problem.startsWith('grown'))),
  ].map((problem) => `in #${id}, ${problem}`);
}
