import type { VNode } from 'preact';
import type { FollowUpChoice, FollowUpQuestion } from '#log-analyzer';

interface Props {
  readonly question: FollowUpQuestion | undefined;
  /** The labels of the reader's answers so far. */
  readonly answerLabels: readonly string[];
  readonly onAnswer: (choice: FollowUpChoice) => void;
  readonly onUndo: (index: number) => void;
}

/** Shows the next follow-up question about a log, and the answers so far. */
export function FollowUpQuestions(props: Props): VNode {
  const { question, answerLabels, onAnswer, onUndo } = props;
  return (
    <>
      {question && (
        <div class="finding" role="group" aria-labelledby="log-question">
          <h2 id="log-question" tabIndex={-1}>
            {question.title}
          </h2>
          {question.description && <p>{question.description}</p>}
          {question.choices.map((choice) => (
            <button
              key={choice.label}
              type="button"
              class="button large"
              onClick={() => onAnswer(choice)}
            >
              {choice.label}
            </button>
          ))}
        </div>
      )}
      {answerLabels.length > 0 && (
        <p class="given-answers">
          Your answers:
          {answerLabels.map((label, index) => (
            <button key={label} type="button" class="button large" onClick={() => onUndo(index)}>
              <span class="visually-hidden">Remove your answer: </span>
              {label} <span aria-hidden="true">×</span>
            </button>
          ))}
        </p>
      )}
    </>
  );
}
