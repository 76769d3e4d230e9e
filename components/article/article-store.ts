// The page's store. The page script and all islands share this module, and can load in any order.
import { atom } from 'nanostores';
import { INITIAL_ARTICLE_STATE, withReaderControl } from './stage-rules.ts';
import type { ArticleState, Transition } from './stage-rules.ts';

/** What a simulation or widget offers to the text. */
export interface Figure {
  /** Carries out the inline action or quiz answer that the reader selected. */
  readonly act: (button: HTMLElement) => void;
  /** Shows a state that the text names, or the initial state for null. */
  readonly show: (state: string | null, transition: Transition) => void;
}

export const $article = atom<ArticleState>(INITIAL_ARTICLE_STATE);

/** The figures that have hydrated, by ID. */
export const figures = new Map<string, Figure>();

/** Stops scrolling from changing a figure's state. */
export function giveControlToReader(figure: string): void {
  $article.set(withReaderControl($article.get(), figure));
}

export function putOnStage(figure: string): void {
  const state = $article.get();
  if (state.onStage !== figure) $article.set({ ...state, onStage: figure, isBehindText: false });
}
