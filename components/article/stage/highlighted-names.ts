import type { Mentions } from '#authoring';

/** Returns the first two names that the author has chosen, or else the first in the paragraph. */
export const highlightedNamesOf = ({ focus, names = [] }: Mentions): readonly string[] =>
  focus?.slice(0, 2) ?? names.slice(0, 1);
