import { atom } from 'nanostores';
import type { ReadableAtom } from 'nanostores';
import type { Instant, Milliseconds } from '#model';
import { findOutages } from '#presentation';
import type { NarratedRun } from '#presentation';
import type { ViewStore } from './view.ts';

/** The reader's answer to a quiz question about the current run. */
export interface QuizAnswer {
  readonly label: string;
  /** The time at which the outage would end if the guess were correct, or null if it names none. */
  readonly at: Instant | null;
  /** The time at which the run shows the correct answer. */
  readonly resultAt: Instant;
  /** True if playback stops at `resultAt`, because later events would contradict the answer. */
  readonly pausesAtResult: boolean;
  /** The time that "Skip to the result" jumps to. */
  readonly skipTo: Instant;
  /** True until the result is revealed. */
  readonly isPending: boolean;
}

export interface GuessDetails {
  /** The outage duration that the guess predicts. */
  readonly downtime?: Milliseconds | undefined;
  /** The time that the question asks about, measured from the first action. */
  readonly questionTime?: Milliseconds | undefined;
}

export interface QuizAnswerStore {
  /** The guess about the current run. Starting or changing a run clears it. */
  readonly $guess: ReadableAtom<QuizAnswer | null>;
  /** Records a guess about the current run. */
  readonly pinGuess: (label: string, details?: GuessDetails) => void;
  /** Ends the wait for the result, and optionally relabels the guess. */
  readonly revealResult: (label?: string) => void;
}

type ResultTimes = Pick<QuizAnswer, 'resultAt' | 'pausesAtResult' | 'skipTo'>;

/**
 * Finds when a run's result is known: when service is restored after the last action, or else at
 * the last event. It is known earlier if the question asks about an earlier time, or if an event
 * asks for a decision.
 */
function resultTimesOf(run: NarratedRun, questionTime = Number.POSITIVE_INFINITY): ResultTimes {
  const { timeline, execution, isRestored, end, firstActionAt } = run;
  const { moments, service } = timeline;
  const restoredAt = (isRestored && findOutages(service).at(-1)?.to) || 0;
  const isRestoredAfterLastAction = restoredAt > (execution.run.actions.at(-1)?.at ?? end);
  const playbackStopsAt = moments.find(({ asks }) => asks)?.at ?? end;
  const resultAt = Math.min(
    isRestoredAfterLastAction ? restoredAt : (moments.at(-1)?.at ?? end),
    playbackStopsAt,
  );
  const askedAt = (firstActionAt ?? 0) + questionTime;
  if (askedAt < resultAt) return { resultAt: askedAt, pausesAtResult: true, skipTo: askedAt };
  // At the instant when service is restored, no client has reconnected yet.
  return {
    resultAt,
    pausesAtResult: false,
    skipTo: isRestoredAfterLastAction ? playbackStopsAt : resultAt,
  };
}

/** Creates the store that holds a guess until playback reaches the result. */
export function createQuizAnswerStore({ $view }: ViewStore): QuizAnswerStore {
  const $guess = atom<QuizAnswer | null>(null);
  let guessedExecution: NarratedRun['execution'] | null = null;
  const revealResult: QuizAnswerStore['revealResult'] = (label) => {
    const guess = $guess.get();
    if (guess) $guess.set({ ...guess, label: label ?? guess.label, isPending: false });
  };
  $view.listen(({ narratedRun, cursor }) => {
    const guess = $guess.get();
    if (narratedRun.execution !== guessedExecution) $guess.set(null);
    else if (guess?.isPending && cursor >= guess.resultAt) revealResult();
  });
  return {
    $guess,
    revealResult,
    pinGuess(label, { downtime, questionTime } = {}) {
      const { narratedRun, cursor } = $view.get();
      const [outage, secondOutage] = findOutages(narratedRun.timeline.service);
      const at = downtime !== undefined && outage && !secondOutage ? outage.from + downtime : null;
      const times = resultTimesOf(narratedRun, questionTime);
      guessedExecution = narratedRun.execution;
      $guess.set({ label, at, ...times, isPending: cursor < times.resultAt });
    },
  };
}
