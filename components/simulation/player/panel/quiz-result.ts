import type { QuizAnswer, SimulationStore } from '#stores';
import { hasChangedParameters } from '../current-run-queries.ts';

interface QuizResult {
  /** The first line of the ending. */
  readonly answer: string;
  readonly explanation: string;
}

/** Returns the words before the correct answer. They name a wrong guess. */
export function verdictOn({ choice, correctAnswer }: QuizAnswer): string {
  if (choice === correctAnswer) return 'You were right:';
  return `You guessed “${choice}”. Answer:`;
}

export function describeQuizResult(guess: QuizAnswer, isChanged: boolean): QuizResult {
  const { choice, correctAnswer, explanation } = guess;
  if (!correctAnswer) return { answer: `You guessed ${choice}.`, explanation };
  const label = isChanged ? 'Answer with the original values:' : verdictOn(guess);
  return { answer: `${label} ${correctAnswer}.`, explanation };
}

/** Returns the result of a quiz while the player shows the frame that proves it. */
export function quizResultOnDisplay(simulation: SimulationStore): QuizResult | null {
  const guess = simulation.$guess.get();
  const { cursor, notice } = simulation.$view.get();
  return guess?.resultAt === cursor && !notice
    ? describeQuizResult(guess, hasChangedParameters(simulation))
    : null;
}

export const spokenQuizResult = ({ answer, explanation }: QuizResult): string =>
  `${answer} ${explanation}`;

/** The longest answer that fits in the timeline's label on a phone, in characters. */
const MAX_QUOTED_LENGTH = 20;

/** Returns the timeline's label for a guess. Only a guess at the downtime has a place on it. */
export const guessLabelOf = ({ choice }: Pick<QuizAnswer, 'choice'>): string =>
  choice.length <= MAX_QUOTED_LENGTH ? `Your guess: ${choice}` : 'Your guess';
