// The paragraph that the stage illustrates, and what the text asks its figure to emphasise.
import { atom, computed } from 'nanostores';
import { $article, $passage } from '../article-store.ts';
import { blockOfCue } from './cues.ts';
import { layersRevealedBy, namesIn, subjectsOf, valuesIn } from './passages.ts';
import { cueToMark, cueToShow, heldCueOf, readerFiguresOf } from './stage-rules.ts';

/** The name in the text that the reader is pointing at, or an empty string. */
export const $pointedName = atom('');

/** The paragraph that the figure on stage illustrates. */
export const $markedBlock = computed([$article, $passage], (state, passage) =>
  cueToShow(state) && namesIn(passage).length > 0
    ? passage
    : (blockOfCue(cueToMark(state)) ?? null),
);

/** The paragraph whose subjects the figure on stage highlights. */
export const $highlightingBlock = computed(
  [$article, $passage, $pointedName],
  (state, passage, pointedName) =>
    cueToShow(state) && !pointedName && subjectsOf(passage).length > 0 ? passage : null,
);

export interface TextAttention {
  /** The ID of the figure on stage. */
  readonly figure: string | null;
  /** The names that the figure focuses on. Empty while it shows a run that the reader started. */
  readonly names: readonly string[];
  /** The names to highlight. */
  readonly subjects: readonly string[];
  /** The values that the current paragraph or quiz names, also while its link plays a run. */
  readonly values: readonly string[];
  readonly pointedName: string;
  readonly revealedLayers: readonly string[];
  /** The IDs of the figures that the reader controls. */
  readonly readerFigures: readonly string[];
}

export const $attention = computed(
  [$article, $passage, $pointedName],
  (state, passage, pointedName): TextAttention => ({
    figure: state.onStage,
    names: cueToShow(state) ? namesIn(passage) : [],
    subjects: cueToShow(state) ? subjectsOf(passage) : [],
    values: valuesIn(cueToShow(state) ? passage : (blockOfCue(heldCueOf(state)) ?? null)),
    pointedName,
    revealedLayers: layersRevealedBy(passage),
    readerFigures: readerFiguresOf(state),
  }),
);
