import { atom, type ReadableAtom } from 'nanostores';
import type { Instant, Milliseconds } from '#model';
import { findOutages, type NarratedRun } from '#presentation';
import type { ViewStore } from './view.ts';

/** The reader's answer to a question about the current run. */
export interface Guess {
  readonly choice: string;
  /** The time at which the outage would end if the guess were correct, or null if it names none. */
  readonly at: Instant | null;
}

export interface GuessStore {
  /** The guess about the current run. A different run clears it. */
  readonly $guess: ReadableAtom<Guess | null>;
  /** Records a guess about the current run, with the outage duration that it predicts. */
  readonly pinGuess: (choice: string, downtime?: Milliseconds) => void;
  readonly clearGuess: () => void;
}

export function createGuessStore({ $view }: ViewStore): GuessStore {
  const $guess = atom<Guess | null>(null);
  let guessedExecution: NarratedRun['execution'] | null = null;
  $view.listen(({ narratedRun }) => {
    if (narratedRun.execution !== guessedExecution) $guess.set(null);
  });
  return {
    $guess,
    clearGuess: () => $guess.set(null),
    pinGuess(choice, downtime) {
      const { timeline, execution } = $view.get().narratedRun;
      const [outage, secondOutage] = findOutages(timeline.service);
      const at = downtime !== undefined && outage && !secondOutage ? outage.from + downtime : null;
      guessedExecution = execution;
      $guess.set({ choice, at });
    },
  };
}
