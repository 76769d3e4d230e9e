import { atom, type ReadableAtom } from 'nanostores';
import type { Instant, Milliseconds } from '#model';
import { findOutages, type NarratedRun } from '#presentation';
import type { ViewStore } from './view.ts';

/** The reader's answer to a quiz question, and the result that the player shows for it. */
export interface Guess {
  readonly choice: string;
  /** Empty if the answer is the run's own downtime. */
  readonly correctAnswer: string;
  readonly explanation: string;
  /** The outage duration that the guess predicts. */
  readonly downtime?: Milliseconds | undefined;
}

/** A guess about the current run. */
export interface QuizAnswer extends Guess {
  /** The time at which the outage would end if the guess were correct, or null if it names none. */
  readonly at: Instant | null;
  /** The time at which the run proves the correct answer. Playback stops there. */
  readonly resultAt: Instant;
  /** True until playback has reached the result. */
  readonly isPending: boolean;
}

export interface QuizAnswerStore {
  /** The guess about the current run. A different run clears it. */
  readonly $guess: ReadableAtom<QuizAnswer | null>;
  /** Records a guess about the current run. */
  readonly pinGuess: (guess: Guess) => void;
  readonly clearGuess: () => void;
}

/** Creates the store that holds a guess until playback reaches the result. */
export function createQuizAnswerStore({ $view }: ViewStore): QuizAnswerStore {
  const $guess = atom<QuizAnswer | null>(null);
  let guessedExecution: NarratedRun['execution'] | null = null;
  $view.listen(({ narratedRun, cursor }) => {
    const guess = $guess.get();
    if (narratedRun.execution !== guessedExecution) $guess.set(null);
    else if (guess?.isPending && cursor >= guess.resultAt)
      $guess.set({ ...guess, isPending: false });
  });
  return {
    $guess,
    clearGuess: () => $guess.set(null),
    pinGuess(guess) {
      const { downtime } = guess;
      const { narratedRun, cursor, episode } = $view.get();
      const [outage, secondOutage] = findOutages(narratedRun.timeline.service);
      const at = downtime !== undefined && outage && !secondOutage ? outage.from + downtime : null;
      const resultAt = episode?.until ?? cursor;
      guessedExecution = narratedRun.execution;
      $guess.set({ ...guess, at, resultAt, isPending: cursor < resultAt });
    },
  };
}
