import { computed } from 'nanostores';
import type { SimulationStore } from '#stores';
import { copyText } from '../../clipboard.ts';
import { replaceUrlFragment } from '../../article/url-fragment.ts';
import { prefersReducedMotion } from '../../reduced-motion.ts';
import { hasChangedParameters } from '../player/current-run-queries.ts';
import { $quizResult } from '../../article/detour.ts';

/** Labels a quiz answer as the reader's guess, the correct answer, both or neither. */
function markQuizAnswer(button: HTMLElement, isGuess: boolean, isCorrect: boolean): void {
  button.ariaPressed = String(isGuess);
  button.toggleAttribute('data-correct', isCorrect);
  if (isGuess) button.dataset['verdict'] = isCorrect ? 'Correct guess' : 'Your guess';
  else if (isCorrect) button.dataset['verdict'] = 'Correct';
  else delete button.dataset['verdict'];
}

const textOf = (button: Element): string => button.textContent.trim();

/** The longest answer that fits in the timeline's label on a phone, in characters. */
const MAX_QUOTED_LENGTH = 24;

/**
 * Returns the timeline's label for a guess. A long answer is left out, because its first words
 * could equally belong to another answer.
 */
export function guessLabelOf(answer: string, verdict?: 'Correct' | 'Incorrect'): string {
  if (answer.length <= MAX_QUOTED_LENGTH) return `${verdict ?? 'Your'} guess: ${answer}`;
  return `Your guess is ${verdict?.toLowerCase() ?? 'marked in the question'}`;
}

/**
 * Shows a guess in its quiz question, with or without the result. The explanation is laid out in
 * both cases, so that revealing it moves nothing. Returns true if the guess is correct.
 */
function showGuess(question: HTMLElement, guess: HTMLElement, isRevealed: boolean): boolean {
  const [correctAnswer, feedback] = question.querySelectorAll('details :is(b, .guess-feedback)');
  const isCorrect = (button: Element): boolean =>
    correctAnswer?.textContent === `${textOf(button)}.`;
  for (const answerButton of question.querySelectorAll<HTMLElement>('.guess'))
    markQuizAnswer(answerButton, answerButton === guess, isRevealed && isCorrect(answerButton));
  question.dataset['answered'] = 'true';
  if (isRevealed) question.dataset['revealed'] = 'true';
  question.querySelector('details')?.toggleAttribute('open', true);
  question.querySelector('.question-link')?.removeAttribute('hidden');
  const waitNotice = question.querySelector('.quiz-wait');
  if (isRevealed && waitNotice?.contains(document.activeElement))
    question.querySelector<HTMLElement>('[aria-live]')?.focus({ preventScroll: true });
  waitNotice?.toggleAttribute('hidden', isRevealed);
  // Writing the text again when it becomes visible makes screen readers announce the result.
  feedback?.replaceChildren(
    isCorrect(guess) ? 'Your answer is correct.' : `You answered: ${textOf(guess)}.`,
  );
  $quizResult.set(null);
  if (isRevealed) $quizResult.set(question.querySelector('.quiz-result'));
  return isCorrect(guess);
}

/** Returns the outage duration that an answer predicts, if it names one. */
function downtimeOf(guess: HTMLElement): number | undefined {
  const { children = [], dataset } = guess.parentElement ?? {};
  const downtime = dataset?.['downtimes']?.split(',')[[...children].indexOf(guess)];
  return downtime ? Number(downtime) : undefined;
}

async function copyQuestionLink(link: HTMLAnchorElement): Promise<void> {
  if (await copyText(replaceUrlFragment(link.hash))) link.textContent = 'Link copied';
}

interface Quizzes {
  /** Records a guess. Call it after starting the button's run. Ignores other buttons. */
  readonly answer: (button: HTMLElement) => void;
  readonly disconnect: () => void;
}

/**
 * Connects the quiz questions about a simulation to that simulation. A question reveals its result
 * when the run reaches it, or as soon as the run is interrupted.
 */
export function connectQuizzes(id: string, simulation: SimulationStore): Quizzes {
  const { $view, $guess, $playing } = simulation;
  const explanationSelector = `[data-explains][data-in="${CSS.escape(id)}"]`;
  const revealedQuestions = new Set<Element>();
  const listeners = new AbortController();
  const { signal } = listeners;
  let pendingGuess: { readonly question: HTMLElement; readonly guess: HTMLElement } | null = null;

  const reveal = (): void => {
    if (!pendingGuess) return;
    const { question, guess } = pendingGuess;
    pendingGuess = null;
    revealedQuestions.add(question);
    const verdict = showGuess(question, guess, true) ? 'Correct' : 'Incorrect';
    // The correct answer applies only to the original parameter values.
    simulation.revealResult(
      hasChangedParameters(simulation) ? undefined : guessLabelOf(textOf(guess), verdict),
    );
  };
  const answer = (guess: HTMLElement): void => {
    const question = guess.closest<HTMLElement>('.predict');
    if (!question) return;
    if (pendingGuess?.question !== question) reveal();
    const isAnswerVisible = !pendingGuess && question.querySelector('details[open]') !== null;
    pendingGuess = { question, guess };
    const { questionTime } = question.dataset;
    simulation.pinGuess(guessLabelOf(textOf(guess)), {
      downtime: downtimeOf(guess),
      questionTime: questionTime ? Number(questionTime) : undefined,
    });
    if (isAnswerVisible || revealedQuestions.has(question) || prefersReducedMotion()) reveal();
    else if (pendingGuess) showGuess(question, guess, false);
  };
  const revealIfStopped = (): void => {
    if (!$playing.get()) reveal();
  };
  const handleClick = (event: Event): void => {
    const target = event.target as Element;
    if (!target.closest(explanationSelector)) return;
    if (target.matches('.quiz-wait button')) simulation.seek($guess.get()?.skipTo ?? 0);
    if (!target.matches('.question-link')) return;
    event.preventDefault();
    void copyQuestionLink(target as HTMLAnchorElement);
  };

  document.addEventListener('click', handleClick, { signal });
  // Pausing does not reveal the result, but scrolling while paused does.
  document.addEventListener('scroll', revealIfStopped, { passive: true, signal });
  const subscriptions = [
    $guess.listen((guess) => guess?.isPending || reveal()),
    computed($view, () => hasChangedParameters(simulation)).listen((isChanged) => {
      const notes = document.querySelectorAll<HTMLElement>(`${explanationSelector} .as-written`);
      for (const note of notes) note.hidden = !isChanged;
    }),
    $view.listen(() => {
      // If the focus is outside the player, the page has moved the playback position.
      if (pendingGuess && !document.activeElement?.closest('.simulation')) revealIfStopped();
    }),
  ];
  return {
    answer,
    disconnect() {
      reveal();
      listeners.abort();
      for (const unsubscribe of subscriptions) unsubscribe();
    },
  };
}
