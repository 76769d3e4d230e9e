import { useLayoutEffect, useState } from 'preact/hooks';
import { encodeAttempt, NEW_ATTEMPT, parseAttempt } from '#widgets/exercise/index.ts';
import type { Attempt, ExerciseDefinition } from '#widgets/exercise/index.ts';
import { followFragment, replaceUrlFragment } from '../article/url-fragment.ts';
import { runFromUrlFragment } from '../article/linked-figure.ts';
import { readFromHistory, saveInHistory } from '../article/history-state.ts';

interface SavedAttempt {
  readonly attempt: Attempt;
  readonly isLinkInvalid: boolean;
}

export const linkToAttempt = ({ anchor }: ExerciseDefinition, attempt: Attempt): string =>
  `#${anchor}=${encodeAttempt(attempt)}`;

function restore(exercise: ExerciseDefinition): SavedAttempt {
  const linked = runFromUrlFragment(exercise.anchor);
  const attempt = parseAttempt(
    exercise,
    linked ?? String(readFromHistory(`exercise:${exercise.name}`)),
  );
  return { attempt: attempt ?? NEW_ATTEMPT, isLinkInvalid: linked !== undefined && !attempt };
}

/** Holds the attempt, opens links to one, and saves it in the history entry to survive a reload. */
export function useAttempt(
  exercise: ExerciseDefinition,
  root: Element,
): [SavedAttempt, (attempt: Attempt) => void] {
  const [saved, setSaved] = useState(() => restore(exercise));
  useLayoutEffect(
    () => saveInHistory(`exercise:${exercise.name}`, encodeAttempt(saved.attempt)),
    [exercise, saved],
  );
  useLayoutEffect(() => {
    const followUrl = (): void => {
      const isLinked = runFromUrlFragment(exercise.anchor) !== undefined;
      // Any other anchor starts a new history entry, in which the attempt must be saved again.
      setSaved((current) => (isLinked ? restore(exercise) : { ...current }));
      if (isLinked) root.scrollIntoView();
    };
    return followFragment(followUrl);
  }, [exercise, root]);
  const update = (attempt: Attempt): void => {
    // Otherwise, a reload would return to the attempt in the link.
    if (runFromUrlFragment(exercise.anchor) !== undefined)
      replaceUrlFragment(linkToAttempt(exercise, attempt));
    setSaved({ attempt, isLinkInvalid: false });
  };
  return [saved, update];
}
