import type { VNode } from 'preact';
import { Icon, type IconName } from '../../shared/controls/Icon.tsx';
import type { Quiz, StepText } from './article-text.ts';

interface QuizProps {
  readonly isAnswered: boolean;
  /** The position of the choice that the presenter selected, if any. */
  readonly guess: number | undefined;
  readonly choose: (guess: number) => void;
}

interface SlideProps extends StepText, QuizProps {
  /** The step's number, from 1. */
  readonly number: number;
  readonly count: number;
  readonly previous: () => void;
  readonly next: () => void;
  readonly exit: () => void;
}

function QuizCard({ quiz, isAnswered, guess, choose }: QuizProps & { readonly quiz: Quiz }): VNode {
  const markOf = (position: number): object => ({
    'aria-pressed': position === guess,
    'aria-disabled': true,
    ...(position === guess && { 'data-verdict': 'Your guess' }),
    ...(position === quiz.correct && { 'data-correct': '', 'data-verdict': 'Correct answer' }),
  });
  return (
    <div class="slide-text" role="group" aria-label="Quiz question">
      <p>{quiz.question}</p>
      <div class="guesses" data-stacked>
        {quiz.choices.map((choice, position) => (
          <button
            key={choice}
            type="button"
            class="guess"
            onClick={() => isAnswered || choose(position)}
            {...(isAnswered && markOf(position))}
          >
            {choice}
          </button>
        ))}
      </div>
      {isAnswered && <p class="slide-reason">{quiz.reason}</p>}
    </div>
  );
}

function announcementOf({ quiz, isAnswered, caption, summary, description }: SlideProps): string {
  if (summary) return [...summary.lead, ...summary.points].join(' ');
  if (!quiz) return caption ?? description ?? '';
  const { question, choices, correct, reason } = quiz;
  return isAnswered
    ? `Answer: ${choices[correct]}. ${reason}`
    : `${question} ${choices.join('; ')}`;
}

function iconButton(icon: IconName, label: string, onClick: () => void, isOff = false): VNode {
  return (
    <button
      type="button"
      class="round-button"
      title={label}
      aria-label={label}
      aria-disabled={isOff}
      onClick={onClick}
    >
      <Icon name={icon} />
    </button>
  );
}

/** Everything that a presentation shows besides the figure, which stays in its place in the article. */
export function Slide(props: SlideProps): VNode {
  const { heading, caption, quiz, summary, number, count } = props;
  return (
    <>
      <div
        class="slide-bar"
        role="group"
        aria-label="Presentation"
        aria-describedby="slide-status"
        tabIndex={-1}
      >
        <h1 aria-live="polite">{heading}</h1>
        <p class="slide-caption">{caption}</p>
        <span class="slide-position" aria-hidden="true">
          {`${number} / ${count}`}
        </span>
        {iconButton('previous', 'Previous slide', props.previous, number === 1)}
        {iconButton('next', 'Next slide', props.next, number === count)}
        {iconButton('close', 'Stop presenting', props.exit)}
        <p id="slide-status" class="visually-hidden" role="status">
          {`Slide ${number} of ${count}. ${announcementOf(props)}`}
        </p>
      </div>
      {quiz && <QuizCard {...props} quiz={quiz} />}
      {summary && (
        <div class="slide-text">
          {summary.lead.map((text) => (
            <p key={text}>{text}</p>
          ))}
          <ul>
            {summary.points.map((text) => (
              <li key={text}>{text}</li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
