/** The position of the line being read, as a fraction of the viewport height. */
const READING_LINE = 0.4;
/** The reader has scrolled past a quiz when its bottom edge is above this position. */
const QUIZ_PASSED_LINE = 0.3;

const MARKER = '[data-names-state]';
const UNANSWERED_QUIZ = '.predict:not([data-answered], :has(details[open]))';
const SECTION_START = '.scene, .scene-text > :is(h2, h3)';

/** A place in the article text at which the stage changes. */
export interface ScrollTrigger {
  /** The element whose top edge has to pass the reading line. */
  readonly start: Element;
  /** The paragraph, list item, quiz or heading that the trigger belongs to. */
  readonly block: Element;
  /** The element that names the state, or null for the figure's initial state. */
  readonly marker: HTMLElement | null;
  readonly figure: HTMLElement;
}

/** Returns the root element of the simulation or widget that a marker refers to. */
function rootNamedBy({ dataset }: HTMLElement): Element | null {
  const id = CSS.escape(dataset['namesState'] ?? '');
  return document.querySelector(`[data-simulation="${id}"], [data-widget="${id}"], #${id}`);
}

/** Returns the `.scene-figure` that a marker refers to. */
export const figureTargetedByMarker = (marker: HTMLElement): HTMLElement | null =>
  rootNamedBy(marker)?.closest('.scene-figure') ?? null;

/** Returns the text that a marker describes. A marker on its own line describes the next block. */
export const textBlockOfMarker = (marker: Element): Element =>
  marker.closest('.predict, li, tr, p') ?? marker.nextElementSibling ?? marker;

/** True for a `<Reading>` whose paragraph has another state marker, which takes precedence. */
const isOverridden = (marker: Element): boolean =>
  marker.matches('.reading-fixed') &&
  (textBlockOfMarker(marker).matches(MARKER) ||
    textBlockOfMarker(marker).querySelector(`${MARKER}:not(.reading-fixed)`) !== null);

/**
 * Returns the element at which a marker takes effect. The first marker of a block applies to the
 * whole block and to the heading directly above it. Any other marker applies from its own line.
 */
function startOf(marker: Element, previous: ScrollTrigger | undefined): Element {
  const block = textBlockOfMarker(marker);
  if (previous?.block === block) return marker;
  return previous && previous.block === block.previousElementSibling && !previous.marker
    ? previous.start
    : block;
}

/** Lists the triggers of a `.with-stage` element in document order. */
export function listScrollTriggers(stageElement: Element): ScrollTrigger[] {
  const triggers: ScrollTrigger[] = [];
  for (const element of stageElement.querySelectorAll<HTMLElement>(`${SECTION_START}, ${MARKER}`)) {
    const isMarker = element.matches(MARKER);
    const figure = isMarker
      ? figureTargetedByMarker(element)
      : element.closest('.scene')?.querySelector<HTMLElement>('.scene-figure');
    if (!figure || !stageElement.contains(figure) || isOverridden(element)) continue;
    triggers.push(
      isMarker
        ? {
            start: startOf(element, triggers.at(-1)),
            block: textBlockOfMarker(element),
            marker: element,
            figure,
          }
        : { start: element, block: element, marker: null, figure },
    );
  }
  return triggers;
}

/** Returns the index of the last trigger above the reading line, or 0 if there is none. */
export function activeScrollTriggerIndex(triggers: readonly ScrollTrigger[]): number {
  const line = window.innerHeight * READING_LINE;
  return Math.max(
    0,
    triggers.findLastIndex(({ start }) => start.getBoundingClientRect().top <= line),
  );
}

/** Returns the actions in a marker's share link, which identify its run. */
const runOf = ({ marker }: ScrollTrigger): string | undefined =>
  marker?.dataset['moment']?.split(';do=')[1];

/** True if the trigger is an unanswered quiz that the reader has not yet scrolled past. */
const isOpenQuiz = ({ block }: ScrollTrigger): boolean =>
  block.matches(UNANSWERED_QUIZ) &&
  block.getBoundingClientRect().bottom > window.innerHeight * QUIZ_PASSED_LINE;

/**
 * Returns the marker of the trigger at `index`. Returns null, which means the initial state, if
 * that marker would reveal the answer to a quiz at or before the trigger.
 */
export function markerForScrollTrigger(
  triggers: readonly ScrollTrigger[],
  index: number,
): HTMLElement | null {
  const trigger = triggers[index];
  if (!trigger) return null;
  const isSpoiler = triggers
    .slice(0, index + 1)
    .some(
      (one) => one.figure === trigger.figure && runOf(one) === runOf(trigger) && isOpenQuiz(one),
    );
  return isSpoiler || trigger.block.matches(UNANSWERED_QUIZ) ? null : trigger.marker;
}
