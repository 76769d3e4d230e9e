// The paragraph that the stage illustrates, and what the text asks its figure to emphasise.
import { atom, computed, map } from 'nanostores';
import type { DiagramLayer } from '#presentation';
import { $article, $passage } from '../article-store.ts';
import { highlightedNamesOf } from './highlighted-names.ts';
import { blockOfCue } from './cue-table.ts';
import { cueToMark, cueToShow, heldCueOf, readerFiguresOf } from './stage-rules.ts';

/** The name in the text that the reader is pointing at. */
export const $pointedMention = atom<Element | null>(null);

/** The players whose diagram is highlighting a part, by ID. */
export const $hasHighlight = map<Record<string, boolean>>({});

/** The paragraph that the figure on stage illustrates. */
export const $markedBlock = computed($article, (state) => blockOfCue(cueToMark(state)) ?? null);

/** The name, or else the paragraph, whose words are highlighted together with a part of the diagram. */
export const $highlightingText = computed(
  [$article, $pointedMention, $hasHighlight],
  (state, mention, hasHighlight) =>
    hasHighlight[state.onStage ?? ''] ? (mention ?? blockOfCue(cueToShow(state)) ?? null) : null,
);

export interface TextAttention {
  /** The ID of the figure on stage. */
  readonly figure: string | null;
  /** The author's `focus`, which chooses the diagram's subject, also while the paragraph's button plays a run. */
  readonly focus: readonly string[];
  /** The names that the paragraph is about. Empty while the figure shows a run that the reader started. */
  readonly mentionedNames: readonly string[];
  /** The names to highlight. */
  readonly highlightedNames: readonly string[];
  /** The values that the current paragraph or quiz names, also while its link plays a run. */
  readonly values: readonly string[];
  readonly pointedName: string;
  readonly revealedLayers: readonly DiagramLayer[];
  /** The layers that the text has taken out of the figure on stage, to introduce them again. */
  readonly withdrawnLayers: readonly DiagramLayer[];
  /** The IDs of the figures that the reader controls. */
  readonly readerFigures: readonly string[];
}

export const $attention = computed(
  [$article, $passage, $pointedMention],
  (state, passage, mention): TextAttention => {
    const shown = cueToShow(state);
    const cue = heldCueOf(state) ?? state.cue;
    return {
      figure: state.onStage,
      focus: (shown ?? heldCueOf(state))?.focus ?? [],
      mentionedNames: shown?.focus ?? shown?.names ?? [],
      highlightedNames: shown ? highlightedNamesOf(shown) : [],
      values: (shown ?? heldCueOf(state))?.values ?? [],
      pointedName: mention?.getAttribute('data-mention') ?? '',
      revealedLayers: (shown ?? passage)?.revealed ?? [],
      withdrawnLayers: cue?.figure === state.onStage ? (cue.withdrawn ?? []) : [],
      readerFigures: readerFiguresOf(state),
    };
  },
);
