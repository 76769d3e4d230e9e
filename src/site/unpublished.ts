import {
  findWithheldContent,
  isMissingArticleLink,
  NOTHING_WITHHELD,
  readExercises,
  scenarioNames,
  unpublishedLinkMatcher,
  type WithheldContent,
} from '#authoring';
import type { ExerciseDefinition } from '#widgets/exercise/index.ts';

let matches: ((url: string) => boolean) | undefined;
let withheld: WithheldContent | undefined;

/** What only unpublished articles use. The dev server withholds nothing. */
export function withheldContent(): WithheldContent {
  withheld ??= import.meta.env.IS_DEV_SERVER ? NOTHING_WITHHELD : findWithheldContent();
  return withheld;
}

export const publishedScenarioNames = (): string[] =>
  scenarioNames().filter((name) => !withheldContent().scenarios.includes(name));

export const publishedExercises = (): ExerciseDefinition[] =>
  readExercises().exercises.filter(({ name }) => !withheldContent().exercises.includes(name));

/** True if the URL leads to a page that only the dev server shows, such as a draft. */
export function isUnpublishedLink(url: string): boolean {
  if (import.meta.env.IS_DEV_SERVER) return false;
  matches ??= unpublishedLinkMatcher();
  return matches(url);
}

/** True if the URL leads to an unpublished page, or to an article that the owner has deleted. */
export function isUnavailableArticleLink(url: string): boolean {
  return isUnpublishedLink(url) || isMissingArticleLink(url);
}
