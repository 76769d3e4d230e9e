// Reads the words of a step from the article, and converts between steps and scroll positions.
import { $article } from '../article-store.ts';
import { stageFigureOf } from '../figure-elements.ts';
import { placedCues } from '../stage/cue-table.ts';
import { follows, measureCurrentCue } from '../stage/cues.ts';
import { READING_LINE, heldCueOf } from '../stage/stage-rules.ts';
import { positionAt, stepsOf, type Step } from './steps.ts';

export interface Quiz {
  readonly question: string;
  readonly choices: readonly string[];
  readonly correct: number;
  readonly reason: string;
}

interface Summary {
  readonly lead: readonly string[];
  readonly points: readonly string[];
}

export interface StepText {
  readonly heading: string;
  /** The words of the step's button. */
  readonly caption?: string;
  readonly quiz?: Quiz;
  readonly summary?: Summary;
  /** Says what the figure shows, for a screen reader. */
  readonly description?: string;
}

const summaryHeading = (): Element | null =>
  document.querySelector('h2#summary, .ending-summary > h2');

/** Returns an element's words, without footnote numbers and the notes that scripts add. */
function textOf(element: Element | null | undefined): string {
  const copy = element?.cloneNode(true) as Element | undefined;
  for (const extra of copy?.querySelectorAll('sup:has(a), .see-also, figure, style') ?? [])
    extra.remove();
  return copy?.textContent.replaceAll(/\s+/g, ' ').trim() ?? '';
}

const elementOf = ({ kind, source }: Step): Element | undefined =>
  kind === 'summary' ? (summaryHeading() ?? undefined) : placedCues().get(source)?.element;

export function readSteps(): Step[] {
  const placed = [...placedCues().values()];
  const summary = summaryHeading();
  const last = placed.findLast(({ element }) => summary && !follows(element, summary));
  return stepsOf(
    placed.map(({ cue }) => cue),
    last?.cue,
  );
}

function quizIn(element: Element): Quiz {
  const choices = [...element.querySelectorAll('.guess')];
  const marked = choices.findIndex((choice) => choice.matches('.correct'));
  return {
    question: textOf(element.querySelector('legend, p')),
    choices: choices.map(textOf),
    correct: Number(element.getAttribute('data-answer') ?? marked),
    reason: textOf(element.querySelector('.quiz-reason, .printed-answer')),
  };
}

const blocksBelow = ({ nextElementSibling: block }: Element): Element[] =>
  !block || block.matches('h2') ? [] : [block, ...blocksBelow(block)];

/** Leaves out the paragraphs below the list, which lead to other text. */
function summaryBelow(heading: Element): Summary {
  const blocks = blocksBelow(heading);
  const list = blocks.find((block) => block.matches('ul, ol'));
  const lead = blocks.filter(
    (block) => block.matches('p:not(.see-also)') && (!list || follows(list, block)),
  );
  return { lead: lead.map(textOf), points: [...(list?.children ?? [])].map(textOf) };
}

function headingAbove(element: Element): string {
  // A scene's own cue comes just before its heading.
  const start = element.querySelector(':scope > :first-child > :is(h2, h3):first-child') ?? element;
  const headings = [...document.querySelectorAll('.article-body :is(h1, h2, h3):not(figure *)')];
  return textOf(headings.findLast((heading) => !follows(heading, start)));
}

export function textOfStep(step: Step): StepText {
  const { kind, cue, source } = step;
  const element = elementOf(step) ?? document.body;
  const heading = headingAbove(element);
  if (kind === 'summary') return { heading, summary: summaryBelow(element) };
  if (kind === 'question' || kind === 'answer') return { heading, quiz: quizIn(element) };
  if (kind === 'action') return { heading, caption: textOf(element) };
  const description =
    cue.kind === 'section'
      ? stageFigureOf(cue.figure)?.dataset['title']
      : (cue.headline ?? textOf(placedCues().get(source)?.block));
  return { heading, description: description ?? '' };
}

/** Returns the distance of a step's text below the reading line, in pixels. */
function distanceTo(step: Step): number {
  const placed = placedCues().get(step.source);
  // A block's later cues count from their own lines.
  const startsBlock = step.kind !== 'summary' && placed?.cue.block === step.source;
  const start = startsBlock ? placed.block : elementOf(step);
  return (start?.getClientRects()[0]?.top ?? Infinity) - window.innerHeight * READING_LINE;
}

/** Returns the position of the step that the reader has reached. */
export function currentPosition(steps: readonly Step[]): number {
  const held = heldCueOf($article.get());
  const cue = held ?? (window.scrollY > 0 ? measureCurrentCue() : undefined);
  // The stage has no cue for a summary or for a question without a figure.
  const passed = steps.findLastIndex(
    (step) => !held && step.cue.figure === '' && distanceTo(step) <= 0,
  );
  return Math.max(cue ? positionAt(steps, cue) : 0, passed);
}

/** Scrolls a step's text to just above the reading line. */
export function scrollToStep(step: Step): void {
  window.scrollBy({ top: Math.ceil(distanceTo(step)) + 1 });
}
