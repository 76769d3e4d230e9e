// Scrolls from cue to cue, and then to each diagram that stands in the text.
import type { Cue } from '#authoring';
import { READING_LINE } from '#components/article/stage/stage-rules.ts';
import { blockOf, cuesOfPage, disagreementsWith, headingOrLineOf, lineOf } from './cues.ts';
import { diagramProblemsOf, figureProblemsOf } from './figure-fit.ts';
import {
  all,
  figureOf,
  hasStage,
  isPinned,
  isVisible,
  nextFrame,
  pictureHeight,
  scrollTo,
  topOf,
} from './page.ts';
import { missingFromReaderView } from './reader-view.ts';
import { quote, Report } from './report.ts';
import { textProblems } from './text-fit.ts';

/** A cue is scrolled this far past the point from which it applies, in pixels. */
const MARGIN_PX = 4;

interface Layout {
  readonly follows: (cue: Cue) => boolean;
  readonly startOf: (cue: Cue) => Element;
  readonly line: () => number;
  /** Returns the cue that the figure must show at this scroll position. */
  readonly current: (cues: readonly Cue[]) => Cue | undefined;
}

const STAGE: Layout = {
  follows: () => true,
  startOf: headingOrLineOf,
  line: () => READING_LINE * innerHeight - MARGIN_PX,
  current: (cues) =>
    cues.findLast((cue) => topOf(headingOrLineOf(cue)) <= READING_LINE * innerHeight),
};

const PINNED: Layout = {
  follows: (cue) =>
    isPinned(figureOf(cue.figure)) &&
    isPinned(blockOf(cue)) &&
    blockOf(cue).matches(':is(p, li):is([data-below-figure], [data-below-figure] > *)'),
  startOf: lineOf,
  line: () => pictureHeight() + MARGIN_PX,
  current: (cues) => cues.find((cue) => topOf(lineOf(cue)) >= pictureHeight() - 2 * MARGIN_PX),
};

export function scrollToCue(cue: Cue): Promise<void> {
  const { startOf, line } = hasStage() ? STAGE : PINNED;
  return scrollTo(startOf(cue), line());
}

async function followCues(report: Report): Promise<void> {
  const layout = hasStage() ? STAGE : PINNED;
  const cues = cuesOfPage().filter((cue) => cue.on === 'scroll' && layout.follows(cue));
  const reached = new Set<Cue>();
  for (const next of cues) {
    if (reached.has(next) || !isVisible(blockOf(next))) continue;
    await scrollToCue(next);
    // Several cues can start on one line, and the page can end before a cue has reached the line.
    const cue = layout.current(cues);
    if (!cue || reached.has(cue)) continue;
    reached.add(cue);
    const place = `At ${quote(blockOf(cue))}`;
    if (await report.waitFor(place, () => disagreementsWith(cue)))
      await report.waitFor(place, () => figureProblemsOf(cue.figure));
  }
  const following = cuesOfPage().filter(
    ({ on, kind, figure }) =>
      on === 'scroll' && kind === 'marker' && (hasStage() || isPinned(figureOf(figure))),
  );
  if (following.length > 0 && reached.size === 0) report.add('In the text', ['no cue is reached']);
}

async function visitDiagramsInText(report: Report): Promise<void> {
  for (const diagram of all('.cluster-diagram')) {
    const follows = diagram.closest('.scene-figure') && (hasStage() || isPinned(diagram));
    if (follows || !isVisible(diagram)) continue;
    await scrollTo(diagram, (innerHeight - diagram.clientHeight) / 2);
    const caption = diagram.closest('figure')?.querySelector('figcaption') ?? diagram;
    await report.waitFor(`In the figure ${quote(caption)}`, () => diagramProblemsOf(diagram));
  }
}

/** Returns the problems that a reader meets without pressing anything. */
export async function readArticle(): Promise<string[]> {
  const report = new Report();
  await document.fonts.ready;
  for (const fold of all('details.fold')) fold.setAttribute('open', '');
  await nextFrame();
  await followCues(report);
  await visitDiagramsInText(report);
  report.add('In the text', textProblems());
  if (hasStage()) report.add('In reader view', await missingFromReaderView());
  return report.messages;
}
