import { atom } from 'nanostores';

/** A jump from the text to a figure, which on a narrow screen leaves the text out of sight. */
interface Detour {
  readonly figure: Element;
  /** The inline action or quiz answer that caused the jump. */
  readonly origin: HTMLElement | undefined;
  readonly restorePosition: () => void;
}

export const $detour = atom<Detour | null>(null);

/** The result of the quiz that was answered last, so that a detour can show it beside the figure. */
export const $quizResult = atom<Element | null>(null);
