// Chooses the steps of a presentation from an article's cues, as pure functions.
import type { Cue } from '#authoring';
import { withoutSpoiler } from '../stage/stage-rules.ts';

export interface Step {
  /**
   * - `state`: the figure shows the cue's state.
   * - `action`: the figure plays the cue's button.
   * - `question` and `answer`: a quiz, before and after its evidence.
   * - `summary`: the article's summary, without a figure.
   */
  readonly kind: 'state' | 'action' | 'question' | 'answer' | 'summary';
  /** The cue that the figure follows. */
  readonly cue: Cue;
  /** The number of the cue whose text the step stands for. */
  readonly source: number;
}

/** True if the step plays a run, and does not only show a state. */
export const playsRun = ({ kind, cue }: Step): boolean =>
  kind === 'action' || (kind === 'answer' && cue.kind === 'quiz');

/** A heading shows the initial state only before a button, or if the text names no state of its figure. */
function isWorthShowing(section: Cue, next: Cue | undefined, cues: readonly Cue[]): boolean {
  const { figure, index } = section;
  if (next?.kind === 'action' && next.figure === figure)
    return next.heading !== index || typeof next.state !== 'string';
  return cues.every((cue) => cue.figure !== figure || cue.kind === 'section');
}

function stepsOfCue(cue: Cue, position: number, cues: readonly Cue[]): Step[] {
  const next = cues[position + 1];
  const step = (kind: Step['kind'], shown = cue): Step => ({ kind, cue: shown, source: cue.index });
  if (cue.kind === 'quiz') return [step('question', withoutSpoiler(cue, true)), step('answer')];
  // The next figure would give the answer away, so the question has none.
  if (cue.kind === 'question')
    return [step('question', { ...cue, figure: '' }), step('answer', next ?? cue)];
  if (cue.kind === 'section' && !isWorthShowing(cue, next, cues)) return [];
  return [step(cue.kind === 'action' ? 'action' : 'state')];
}

function pictureOf({ figure, state, headline, focus, names, revealed, withdrawn }: Cue): string {
  return JSON.stringify([figure, state, headline, focus ?? names, revealed, withdrawn]);
}

const actionsOf = ({ state }: Cue): string | undefined =>
  typeof state === 'string' ? state : state?.actions.join();

function changesPicture({ kind, cue }: Step, previous: Step | undefined): boolean {
  const isSameRun =
    previous?.cue.figure === cue.figure && actionsOf(previous.cue) === actionsOf(cue);
  // A reading only measures the run that has just played.
  if (cue.kind === 'reading' && !cue.headline && previous?.kind === 'action' && isSameRun)
    return false;
  // A simulation's button plays its run from the start, whereas a widget's selects a state.
  const isStill = kind === 'state' || (kind === 'action' && typeof cue.state === 'string');
  return !isStill || !previous || pictureOf(cue) !== pictureOf(previous.cue);
}

/**
 * Returns a step for each cue that changes the picture.
 * @param beforeSummary the last cue up to the heading of the article's summary, if it has one
 */
export function stepsOf(cues: readonly Cue[], beforeSummary?: Cue): Step[] {
  const steps = cues
    .filter(({ on, kind }) => on ?? kind === 'question')
    .flatMap(stepsOfCue)
    .filter((step, position, all) => changesPicture(step, all[position - 1]));
  const lessonLength = steps.findLastIndex(({ source }) => source <= (beforeSummary?.index ?? -1));
  // A summary that opens the article does not end it.
  if (!beforeSummary || lessonLength < 0) return steps;
  const cue: Cue = { ...beforeSummary, kind: 'section', figure: '', state: null };
  return steps.toSpliced(lessonLength + 1, 0, { kind: 'summary', cue, source: cue.index });
}

/** Returns the position of the step for a place in the text. A quiz starts with its question. */
export function positionAt(steps: readonly Step[], { index, kind }: Cue): number {
  const below = steps.findIndex((step) => step.source >= index);
  if (kind === 'section' && below >= 0) return below;
  const above = steps.findLast((step) => step.source <= index)?.source;
  return Math.max(
    0,
    steps.findIndex((step) => step.source === above),
  );
}

/** Leaves out the steps after the summary, unless the presentation starts among them. */
export function stepsFrom(steps: readonly Step[], start: number): readonly Step[] {
  const summary = steps.findIndex(({ kind }) => kind === 'summary');
  return summary >= start ? steps.slice(0, summary + 1) : steps;
}
