// Checks the diagram of an embedded page at the key steps of its runs.
import { labelProblemsOf } from '../../support/diagram-labels.ts';
import { createScreenReaderTest } from '../../support/screen-reader-text.ts';
import type { stepsOf } from '../../support/scripted-steps.ts';
import { changesInFocusOf, contrastsOf } from './colours.ts';

type Steps = ReturnType<typeof stepsOf>;

const isForScreenReaders = createScreenReaderTest();
const find = (selector: string) =>
  document.querySelector(`[data-simulation] ${selector}`) as HTMLElement;

/** Opens each step by its share link, and returns what `measure` finds in its diagram. */
async function atEach<Result>(
  steps: Steps,
  measure: (diagram: Element) => Result,
): Promise<Result[]> {
  const results: Result[] = [];
  for (const { at, fragment } of steps) {
    const url = new URL(fragment, location.href);
    if (url.href !== location.href) {
      location.replace(url);
      await new Promise((resolve) => addEventListener('hashchange', resolve, { once: true }));
    }
    do await new Promise((resolve) => setTimeout(resolve));
    while (!document.querySelector(`[data-instant="${at}"]`));
    results.push(measure(find('.cluster-diagram')));
  }
  return results;
}

/** Leaves out each step whose diagram looks like that of an earlier one. */
export async function distinct(steps: Steps): Promise<Steps> {
  const drawings = await atEach(steps, ({ outerHTML }) =>
    outerHTML.replaceAll(/ aria-\w+="[^"]*"/g, ''),
  );
  return steps.filter((_, index) => drawings.indexOf(drawings[index] ?? '') === index);
}

export const measureLabels = (steps: Steps) =>
  atEach(steps, (diagram) => ({
    problems: labelProblemsOf(diagram, isForScreenReaders),
    height: diagram.clientHeight,
  }));

/** Lists the problems of the diagram in areas of these sizes, each of which it must fill exactly. */
export async function problemsInAreas({ steps, areas }: { steps: Steps; areas: number[][] }) {
  const { style } = find('.diagram-area');
  const problems = await atEach(steps, (diagram) =>
    areas.flatMap(([width, height]) => {
      style.cssText = `position: fixed; container: diagram / size; width: ${width}px; height: ${height}px`;
      return [
        ...(diagram.clientHeight === height ? [] : [`${diagram.clientHeight} px high`]),
        ...labelProblemsOf(diagram, isForScreenReaders),
      ].map((problem) => `${width}×${height}: ${problem}`);
    }),
  );
  style.cssText = '';
  return problems.flat();
}

export const measureContrast = async (steps: Steps) => (await atEach(steps, contrastsOf)).flat();

export const measureFocus = (steps: Steps) =>
  atEach(steps, (diagram) => ({
    changes: changesInFocusOf(diagram),
    highlights: diagram.querySelectorAll('[data-highlighted]').length,
  }));
