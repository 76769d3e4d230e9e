import type { QuizAnswer, SimulationStore, SimulationView } from '#stores';
import { copyText } from '../../browser/clipboard.ts';
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';
import { trackAbove } from '../../article/index.ts';
import { replaceUrlFragment } from '../../browser/url-fragment.ts';
import { describeQuizResult, spokenQuizResult, verdictOn } from '../player/panel/quiz-result.ts';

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
    const isGuess = button === guess;
    const isCorrect = button === correctAnswer;
    button.ariaPressed = String(isGuess);
    button.toggleAttribute('data-correct', isCorrect);
    if (isGuess) button.dataset['verdict'] = isCorrect ? 'Correct guess' : 'Your guess';
    else if (isCorrect) button.dataset['verdict'] = 'Correct answer';
    else delete button.dataset['verdict'];
  }
}

/** Passes a guess to the simulation, with everything that the player needs to show the result. */
function pinGuess(simulation: SimulationStore, question: HTMLElement, guess: HTMLElement): void {
  const { downtimes = '' } = question.dataset;
  const downtime = downtimes.split(',')[answersOf(question).indexOf(guess)];
  simulation.pinGuess({
    choice: textOf(guess),
    correctAnswer: textOf(correctAnswerOf(question)),
    explanation: textOf(question.querySelector('.quiz-reason')),
    downtime: downtime ? Number(downtime) : undefined,
  });
}

async function copyQuestionLink(link: HTMLAnchorElement): Promise<void> {
  if (await copyText(replaceUrlFragment(link.hash))) link.textContent = 'Link copied';
}

function handleQuestionLink(event: Event, id: string): void {
  const target = event.target as HTMLAnchorElement;
  if (!target.matches(`[data-figure-id="${CSS.escape(id)}"] > .question-link`)) return;
  event.preventDefault();
  void copyQuestionLink(target);
}

/** True once a run has reached the time that a question asks about, which can be before its ending. */
const hasAnswered = ({ cursor, narratedRun }: SimulationView, question: HTMLElement): boolean =>
  cursor - (narratedRun.firstActionAt ?? cursor) >= Number(question.dataset['answeredAfter']);

/** The room to leave for a guess's badge, and below the explanation. */
const MARGIN_PX = 16;

/** Below a pinned figure, the explanation can open outside the window. The guess must stay in view too. */
function keepResultInView({ question, guess }: OpenQuestion): void {
  const picture = trackAbove(question)?.querySelector('figure')?.getBoundingClientRect();
  const result = question.querySelector('.quiz-result')?.getBoundingClientRect();
  const { top } = guess.getBoundingClientRect();
  if (!picture || !result || top > window.innerHeight) return;
  const distance = Math.min(
    result.bottom + MARGIN_PX - window.innerHeight,
    top - MARGIN_PX - picture.height,
  );
  if (distance > 0)
    window.scrollBy({ top: distance, behavior: prefersReducedMotion() ? 'instant' : 'smooth' });
}

/** A question whose run has not reached the result. */
interface OpenQuestion {
  readonly question: HTMLElement;
  readonly guess: HTMLElement;
  readonly answer: QuizAnswer;
}

function showVerdict({ question, guess, answer }: OpenQuestion): void {
  question.dataset['revealed'] = 'true';
  question.querySelector('.quiz-verdict')?.replaceChildren(verdictOn(answer));
  markAnswers(question, guess);
}

interface Quizzes {
  /** Records a guess. Call it after starting the button's run. Ignores other buttons. */
  readonly answer: (button: HTMLElement) => void;
  /** Opens the explanation in the text if the run has yet to reach its ending. */
  readonly explainInText: () => void;
  readonly disconnect: () => void;
}

/**
 * Connects the quiz questions about a simulation to that simulation. At the run's ending, the question
 * gives its verdict and explains it. An abandoned run only marks the correct answer.
 */
export function connectQuizzes(id: string, simulation: SimulationStore): Quizzes {
  const { $guess, $playing } = simulation;
  const listeners = new AbortController();
  const { signal } = listeners;
  let open: OpenQuestion | null = null;

  const reveal = (): void => {
    if (open) showVerdict(open);
    open = null;
  };
  /** The player will not announce the result of an abandoned run, so the question does. */
  const abandon = (): void => {
    open?.question
      .querySelector('[aria-live]')
      ?.replaceChildren(spokenQuizResult(describeQuizResult(open.answer, false)));
    reveal();
  };
  const openExplanation = (): void =>
    void open?.question.querySelector('details')?.toggleAttribute('open', true);
  const explainInText = (): void => {
    openExplanation();
    abandon();
  };
  const finish = (): void => {
    const answered = open;
    openExplanation();
    reveal();
    if (answered) keepResultInView(answered);
  };
  const answer = (guess: HTMLElement): void => {
    const question = guess.closest<HTMLElement>('.predict, [data-downtimes]');
    if (!question || guess.matches('.do')) return;
    // A question inside the player disappears when its run starts, so it has nothing to mark.
    if (!question.matches('.predict')) return pinGuess(simulation, question, guess);
    if (open?.question !== question) abandon();
    open = null;
    question.dataset['answered'] = 'true';
    question.querySelector('.question-link')?.removeAttribute('hidden');
    markAnswers(question, guess);
    pinGuess(simulation, question, guess);
    const pinned = $guess.get();
    if (!pinned) return;
    open = { question, guess, answer: pinned };
    if (!pinned.isPending) finish();
  };

  document.addEventListener('click', (event) => handleQuestionLink(event, id), { signal });
  // Pausing does not reveal the result, but scrolling while paused does.
  document.addEventListener('scroll', () => $playing.get() || abandon(), { passive: true, signal });
  const unsubscribe = $guess.listen((guess) => {
    if (!guess) abandon();
    else if (!guess.isPending) finish();
  });
  // A pinned figure has no timeline, so its later captions could seem to confirm a wrong guess.
  const stopWatching = simulation.$view.listen((view) => {
    if (open && trackAbove(open.question) && hasAnswered(view, open.question)) finish();
  });
  return {
    answer,
    explainInText,
    disconnect() {
      abandon();
      listeners.abort();
      unsubscribe();
      stopWatching();
    },
  };
}
