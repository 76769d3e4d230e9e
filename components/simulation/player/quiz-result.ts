import type { QuizAnswer, SimulationStore } from '#stores';
import { hasChangedParameters } from './current-run-queries.ts';

/** The three lines that take the place of the narration at the end of a quiz run. */
export interface QuizResult {
  readonly verdict: string;
  readonly headline: string;
  readonly explanation: string;
  /** True if the question was about the length of the outage. */
  readonly isAboutDowntime: boolean;
}

export function describeQuizResult(guess: QuizAnswer, isChanged: boolean): QuizResult {
  const { choice, correctAnswer, explanation, at } = guess;
  const isCorrect = choice === correctAnswer && !isChanged;
  return {
    verdict: isCorrect ? 'Your guess is correct' : `Your guess: ${choice}`,
    headline: `Answer${isChanged ? ' with the original parameter values' : ''}: ${correctAnswer}`,
    explanation,
    isAboutDowntime: at !== null,
  };
}

/** Returns the result of a quiz while the player shows the frame that proves it. */
export function quizResultOnDisplay(simulation: SimulationStore): QuizResult | null {
  const guess = simulation.$guess.get();
  const { cursor, refusal } = simulation.$view.get();
  return guess?.resultAt === cursor && !refusal
    ? describeQuizResult(guess, hasChangedParameters(simulation))
    : null;
}

export const spokenQuizResult = ({ verdict, headline, explanation }: QuizResult): string =>
  `${verdict}. ${headline}. ${explanation}`;

/** The longest answer that fits in the timeline's label on a phone, in characters. */
const MAX_QUOTED_LENGTH = 20;

/** Returns the timeline's label for a guess. Only a guess at the downtime has a place on it. */
export const guessLabelOf = ({ choice }: Pick<QuizAnswer, 'choice'>): string =>
  choice.length <= MAX_QUOTED_LENGTH ? `Your guess: ${choice}` : 'Your guess';
