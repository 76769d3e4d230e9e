import type { QuizAnswer, SimulationStore } from '#stores';
import { copyText } from '../../clipboard.ts';
import { replaceUrlFragment } from '../../article/url-fragment.ts';
import { prefersReducedMotion } from '../../reduced-motion.ts';
import { describeQuizResult, spokenQuizResult } from '../player/quiz-result.ts';

const textOf = (element: Element | null | undefined): string => element?.textContent.trim() ?? '';

const answersOf = (question: Element): readonly HTMLElement[] => [
  ...question.querySelectorAll<HTMLElement>('.guess'),
];

const correctAnswerOf = (question: HTMLElement): HTMLElement | undefined =>
  answersOf(question)[Number(question.dataset['answer'])];

/** Labels the reader's guess in its question and, once it is revealed, the correct answer. */
function markAnswers(question: HTMLElement, guess: HTMLElement): void {
  const correctAnswer = question.dataset['revealed'] && correctAnswerOf(question);
  for (const button of answersOf(question)) {
    const [isGuess, isCorrect] = [button === guess, button === correctAnswer];
    button.ariaPressed = String(isGuess);
    button.toggleAttribute('data-correct', isCorrect);
    if (isGuess) button.dataset['verdict'] = isCorrect ? 'Correct guess' : 'Your guess';
    else if (isCorrect) button.dataset['verdict'] = 'Correct';
    else delete button.dataset['verdict'];
  }
}

/** Passes a guess to the simulation, with everything that the player needs to show the result. */
function pinGuess(simulation: SimulationStore, question: HTMLElement, guess: HTMLElement): void {
  const { questionTime, downtimes = '' } = question.dataset;
  const downtime = downtimes.split(',')[answersOf(question).indexOf(guess)];
  simulation.pinGuess({
    choice: textOf(guess),
    correctAnswer: textOf(correctAnswerOf(question)),
    explanation: textOf(question.querySelector('.quiz-reason')),
    downtime: downtime ? Number(downtime) : undefined,
    questionTime: questionTime ? Number(questionTime) : undefined,
  });
}

async function copyQuestionLink(link: HTMLAnchorElement): Promise<void> {
  if (await copyText(replaceUrlFragment(link.hash))) link.textContent = 'Link copied';
}

/** A question whose run has not reached the result. */
interface OpenQuestion {
  readonly question: HTMLElement;
  readonly guess: HTMLElement;
  readonly answer: QuizAnswer;
}

interface Quizzes {
  /** Records a guess. Call it after starting the button's run. Ignores other buttons. */
  readonly answer: (button: HTMLElement) => void;
  /** Opens the explanation in the text if the player has yet to show it. */
  readonly explainInText: () => void;
  readonly disconnect: () => void;
}

/**
 * Connects the quiz questions about a simulation to that simulation. The player shows the result
 * when the run reaches it. The question marks its correct answer then, or when the run is abandoned.
 */
export function connectQuizzes(id: string, simulation: SimulationStore): Quizzes {
  const { $guess, $playing } = simulation;
  const listeners = new AbortController();
  const { signal } = listeners;
  let open: OpenQuestion | null = null;

  const reveal = (): void => {
    if (!open) return;
    open.question.dataset['revealed'] = 'true';
    markAnswers(open.question, open.guess);
    open = null;
  };
  /** The player will not announce the result of an abandoned run, so the question does. */
  const abandon = (): void => {
    open?.question
      .querySelector('[aria-live]')
      ?.replaceChildren(spokenQuizResult(describeQuizResult(open.answer, false)));
    reveal();
  };
  const explainInText = (): void => {
    open?.question.querySelector('details')?.toggleAttribute('open', true);
    abandon();
  };
  const answer = (guess: HTMLElement): void => {
    const question = guess.closest<HTMLElement>('.predict');
    if (!question) return;
    if (open?.question !== question) abandon();
    open = null;
    question.dataset['answered'] = 'true';
    question.querySelector('.question-link')?.removeAttribute('hidden');
    markAnswers(question, guess);
    pinGuess(simulation, question, guess);
    const pinned = $guess.get();
    if (!pinned) return;
    open = { question, guess, answer: pinned };
    // With reduced motion, the run does not play to its result unless the reader steps through it.
    if (prefersReducedMotion() || !pinned.isPending) explainInText();
  };
  const handleClick = (event: Event): void => {
    const target = event.target as HTMLAnchorElement;
    if (!target.matches(`[data-in="${CSS.escape(id)}"] > .question-link`)) return;
    event.preventDefault();
    void copyQuestionLink(target);
  };

  document.addEventListener('click', handleClick, { signal });
  // Pausing does not reveal the result, but scrolling while paused does.
  document.addEventListener('scroll', () => $playing.get() || abandon(), { passive: true, signal });
  const unsubscribe = $guess.listen((guess) => {
    if (!guess) abandon();
    else if (!guess.isPending) reveal();
  });
  return {
    answer,
    explainInText,
    disconnect() {
      abandon();
      listeners.abort();
      unsubscribe();
    },
  };
}
