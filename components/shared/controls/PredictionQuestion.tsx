import type { VNode } from 'preact';
import { announceRunStart } from '../../article/index.ts';

interface PredictionQuestionProps<Answer extends string> {
  readonly question: string;
  readonly answers: Readonly<Partial<Record<Answer, string>>>;
  /** Plays the evidence. A presentation can ask for it without an answer. */
  readonly onAnswer: (answer?: Answer) => void;
}

/** Asks the reader to predict the result, with a button for each answer. */
export function PredictionQuestion<Answer extends string>(
  props: PredictionQuestionProps<Answer>,
): VNode {
  const { question, answers, onAnswer } = props;
  return (
    <div class="predict" role="group" aria-label={question}>
      <p class="headline">{question}</p>
      <div class="guesses">
        {(Object.keys(answers) as Answer[]).map((answer) => (
          <button
            key={answer}
            type="button"
            class="guess"
            onClick={({ currentTarget }) => {
              announceRunStart(currentTarget);
              // The button is about to be removed.
              currentTarget.closest<HTMLElement>('.figure-note')?.focus({ preventScroll: true });
              onAnswer(answer);
            }}
          >
            {answers[answer]}
          </button>
        ))}
      </div>
      <button type="button" hidden data-reveal onClick={() => onAnswer()}>
        Show the answer
      </button>
    </div>
  );
}

/** Shows the actual result and compares it with the reader's prediction. */
export function PredictionFeedback({
  result,
  guessed,
}: Readonly<Record<'result' | 'guessed', string>>): VNode {
  return (
    <>
      <b>{result}.</b>{' '}
      {result === guessed ? 'You answered correctly.' : `You answered: ${guessed}.`}
    </>
  );
}
