import { useLayoutEffect, useState } from 'preact/hooks';
import {
  encodeAttempt,
  NEW_ATTEMPT,
  parseAttempt,
  type Attempt,
  type ExerciseDefinition,
} from '#widgets/exercise/index.ts';
import { onFragmentChange, replaceUrlFragment } from '../../browser/url-fragment.ts';
import { runFromUrlFragment } from '../../article/index.ts';
import { readFromHistory, saveInHistory } from '../../browser/history-state.ts';

interface SavedAttempt {
  readonly attempt: Attempt;
  readonly isLinkInvalid: boolean;
  /** True if the reader has just followed a link, rather than reloaded or returned to the page. */
  readonly isNewLink: boolean;
}

export const linkToAttempt = ({ anchor }: ExerciseDefinition, attempt: Attempt): string =>
  `#${anchor}=${encodeAttempt(attempt)}`;

function restore(exercise: ExerciseDefinition): SavedAttempt {
  const linked = runFromUrlFragment(exercise.anchor);
  const stored = readFromHistory(`exercise:${exercise.name}`);
  const attempt = parseAttempt(exercise, linked ?? String(stored));
  return {
    attempt: attempt ?? NEW_ATTEMPT,
    isLinkInvalid: linked !== undefined && !attempt,
    isNewLink: linked !== undefined && stored === undefined,
  };
}

/** Holds the attempt, opens links to one, and saves it in the history entry to survive a reload. */
export function useAttempt(
  exercise: ExerciseDefinition,
  root: Element,
): [SavedAttempt, (attempt: Attempt) => void] {
  const [saved, setSaved] = useState(() => restore(exercise));
  useLayoutEffect(() => {
    saveInHistory(`exercise:${exercise.name}`, encodeAttempt(saved.attempt));
    saveInHistory(`exercise:${exercise.name}:height`, root.getBoundingClientRect().height);
    if (saved.isNewLink) root.scrollIntoView();
  }, [exercise, root, saved]);
  useLayoutEffect(() => {
    const followUrl = (): void => {
      const isLinked = runFromUrlFragment(exercise.anchor) !== undefined;
      // Any other anchor starts a new history entry, in which the attempt must be saved again.
      setSaved((current) => (isLinked ? restore(exercise) : { ...current, isNewLink: false }));
    };
    return onFragmentChange(followUrl);
  }, [exercise]);
  const update = (attempt: Attempt): void => {
    // Otherwise, a reload would return to the attempt in the link.
    if (runFromUrlFragment(exercise.anchor) !== undefined)
      replaceUrlFragment(linkToAttempt(exercise, attempt));
    setSaved({ attempt, isLinkInvalid: false, isNewLink: false });
  };
  return [saved, update];
}
