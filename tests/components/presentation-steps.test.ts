import { describe, expect, test } from 'vitest';
import type { Cue } from '#authoring';
import {
  playsRun,
  positionAt,
  stepsFrom,
  stepsOf,
  type Step,
} from '#components/article/presenting/steps.ts';

const OUTAGE = { actions: ['0s power-off NODE1'], at: 0 };
const RECOVERY = { ...OUTAGE, at: 60_000 };

const cuesOf = (...rows: Partial<Cue>[]): Cue[] =>
  rows.map((row, index) => ({
    index,
    block: index,
    kind: 'marker',
    figure: 'a',
    state: null,
    on: 'scroll',
    ...row,
  }));

const namesOf = (steps: readonly Step[]): string[] =>
  steps.map(({ kind, source }) => `${kind} ${source}`);

describe('the choice of steps', () => {
  test('leaves out a cue that repeats the picture or is not beside its figure', () => {
    const cues = cuesOf(
      { state: OUTAGE },
      { state: OUTAGE, kind: 'reading' },
      { state: RECOVERY, on: undefined },
      { state: OUTAGE, focus: ['NODE2'] },
    );
    expect(namesOf(stepsOf(cues))).toEqual(['state 0', 'state 3']);
  });

  test('plays a simulation’s button even if its state is on display, unlike a widget’s', () => {
    const cues = cuesOf(
      { state: OUTAGE },
      { state: OUTAGE, kind: 'action' },
      { state: 'wait', figure: 'b' },
      { state: 'wait', figure: 'b', kind: 'action' },
    );
    expect(namesOf(stepsOf(cues))).toEqual(['state 0', 'action 1', 'state 2']);
  });

  test('leaves out a reading of the run that a button has just played', () => {
    const cues = cuesOf({ state: OUTAGE, kind: 'action' }, { state: RECOVERY, kind: 'reading' });
    expect(namesOf(stepsOf(cues))).toEqual(['action 0']);
  });

  test('shows an initial state only before a button, or for a figure without cues', () => {
    const cues = cuesOf(
      { kind: 'section' },
      { state: RECOVERY },
      { kind: 'section' },
      { kind: 'action', state: OUTAGE, heading: 2 },
      { kind: 'section', figure: 'b' },
      { kind: 'section', figure: 'b' },
    );
    expect(namesOf(stepsOf(cues))).toEqual(['state 1', 'state 2', 'action 3', 'state 4']);
  });

  test('asks a quiz’s question without its run, and then plays the run', () => {
    const steps = stepsOf(cuesOf({ kind: 'quiz', state: RECOVERY }));
    expect(steps.map((step) => [step.cue.state, playsRun(step)])).toEqual([
      [null, false],
      [RECOVERY, true],
    ]);
  });

  test('keeps a figure that answers a question out of sight until the answer', () => {
    const cues = cuesOf({ kind: 'question', on: undefined }, { figure: 'b', state: 'years' });
    expect(stepsOf(cues).map(({ kind, cue }) => [kind, cue.figure])).toEqual([
      ['question', ''],
      ['answer', 'b'],
    ]);
  });
});

describe('the start and the end', () => {
  const cues = cuesOf(
    { kind: 'quiz', state: RECOVERY },
    { kind: 'section' },
    { state: OUTAGE },
    { state: OUTAGE },
    { kind: 'section' },
    { state: RECOVERY },
  );
  const steps = stepsOf(cues, cues[4]);

  test('a quiz starts at its question, a heading at its text, and a repeat at its picture', () => {
    expect(cues.map((cue) => positionAt(steps, cue))).toEqual([0, 2, 2, 2, 3, 4]);
  });

  test('the summary is the last step, unless the presentation starts below it', () => {
    expect(namesOf(stepsFrom(steps, 0)).slice(2)).toEqual(['state 2', 'summary 4']);
    expect(namesOf(stepsFrom(steps, 4)).slice(2)).toEqual(['state 2', 'summary 4', 'state 5']);
  });

  test('a summary above the first step is left out', () => {
    const opening = cuesOf({ kind: 'section' }, { state: OUTAGE });
    expect(namesOf(stepsOf(opening, opening[0]))).toEqual(['state 1']);
  });
});
