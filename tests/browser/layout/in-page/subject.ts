// Reads the paragraphs about a cluster, and checks that its figure shows what each is about.
import { cuesOfPage, disagreementsWith } from '../../articles/in-page/cues.ts';
import { all, figureOf, hasStage, isPinned, nextFrame } from '../../articles/in-page/page.ts';
import { scrollToCue } from '../../articles/in-page/read-article.ts';
import { Report } from '../../articles/in-page/report.ts';
import { hiddenLabelsOf } from '../../support/hidden-labels.ts';
import { createScreenReaderTest } from '../../support/screen-reader-text.ts';
import type { Moment, SubjectCase } from '../subject-cases/generate.ts';

const isForScreenReaders = createScreenReaderTest();
const isShown = (element: Element): boolean =>
  element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
  !isForScreenReaders(element);

/** These act on a part that is drawn elsewhere, and so have its ID. */
const CONTROLS = '[data-term="power plug"], [data-term="backup"]';
/** A part's target can be larger than its drawing by this many pixels. */
const EDGE_PX = 4;
const SETTLING_FRAMES = 5;

const hasOwnText = ({ childNodes }: Element): boolean =>
  [...childNodes].some((node) => node instanceof Text && node.data.trim());
const labelsIn = (root: HTMLElement): HTMLElement[] =>
  [root, ...all('*', root)].filter((element) => hasOwnText(element) && isShown(element));

function isInside(element: Element, area: Element): boolean {
  const { top, right, bottom, left } = element.getBoundingClientRect();
  const limits = area.getBoundingClientRect();
  const overhangs = [
    Math.max(0, limits.top) - top,
    bottom - Math.min(innerHeight, limits.bottom),
    limits.left - left,
    right - limits.right,
  ];
  return Math.max(...overhangs) <= EDGE_PX;
}

/** `scrollWidth` would miss a text that only reaches into the padding. */
function hasEllipsis(element: HTMLElement): boolean {
  const { textOverflow, paddingLeft, paddingRight } = getComputedStyle(element);
  if (textOverflow !== 'ellipsis') return false;
  const range = new Range();
  range.selectNodeContents(element);
  const scale = element.getBoundingClientRect().width / element.offsetWidth;
  const room =
    element.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
  return range.getBoundingClientRect().width / scale > room + 1;
}

function problemsOf(part: HTMLElement, area: Element): string[] {
  const labels = labelsIn(part);
  if (![part, ...labels].every((element) => isInside(element, area))) return ['is out of view'];
  return [
    ...labels.filter(hasEllipsis).map(({ textContent }) => `"${textContent}" has an ellipsis`),
    ...hiddenLabelsOf(part, isForScreenReaders),
  ];
}

function problemsAt({ do: actions, focus, labels = [] }: Moment, area: HTMLElement): string[] {
  const failed = actions.map((action) => action.split(' ').at(-1));
  const subjects = [
    [`the focus ${focus}`, all('[data-focused]', area)],
    ...failed.map(
      (id) => [`the failed ${id}`, all(`[data-part="${id}"]:not(${CONTROLS})`, area)] as const,
    ),
    ...labels.map(
      (pattern) =>
        [
          `the label /${pattern}/`,
          labelsIn(area).filter(({ textContent }) => new RegExp(pattern).test(textContent)),
        ] as const,
    ),
  ] as const;
  const problems = subjects.flatMap(([name, elements]) => {
    const shown = elements.filter(isShown);
    if (shown.length === 0) return `${name} is not drawn`;
    return shown.flatMap((part) => problemsOf(part, area)).map((problem) => `${name}: ${problem}`);
  });
  // Only the sites layout may scroll.
  const columns = area.querySelector('.two-columns');
  return columns && !isInside(columns, area) ? [...problems, 'the diagram has grown'] : problems;
}

/** Scrolls to a moment's paragraph. Returns the diagram's area once the figure shows that moment. */
export async function read(id: string, index: number, report = new Report()) {
  const cue = cuesOfPage()
    .filter(({ figure, kind }) => figure === id && kind === 'marker')
    .at(index);
  if (!cue) throw new Error(`#${id} has no cue for moment ${index}`);
  await scrollToCue(cue);
  const isReached = await report.waitFor(id, () => disagreementsWith(cue));
  return isReached ? all('.diagram-area', figureOf(id) ?? document)[0] : undefined;
}

export async function readCases(cases: readonly SubjectCase[]): Promise<string[]> {
  await document.fonts.ready;
  const problems = new Set<string>();
  const report = new Report();
  for (const { id, moments } of cases) {
    if (!hasStage() && !isPinned(figureOf(id))) {
      problems.add(`${id} is not pinned`);
      continue;
    }
    for (const [index, moment] of moments.entries()) {
      const area = await read(id, index, report);
      if (!area) continue;
      // The marks and the scroll position follow the frame, so a problem has to last.
      let found = problemsAt(moment, area);
      for (let frames = 0; frames < SETTLING_FRAMES && found.length > 0; frames += 1) {
        await nextFrame();
        found = problemsAt(moment, area);
      }
      for (const problem of found) problems.add(`${id}, moment ${index}: ${problem}`);
    }
  }
  return [...report.messages, ...problems];
}
