import {
  findWithheldContent,
  hiddenLinkMatcher,
  isMissingArticleLink,
  locateProjectContent,
  NOTHING_WITHHELD,
  readExercises,
  readGlossary,
  scenarioNames,
  unpublishedLinkMatcher,
  type GlossaryTerm,
  type WithheldContent,
} from '#authoring';
import type { ExerciseDefinition } from '#widgets/exercise/index.ts';
import { relativeUrl } from './urls.ts';

let isUnpublished: ((url: string) => boolean) | undefined;
let isHidden: ((url: string) => boolean) | undefined;
let withheld: WithheldContent | undefined;

/** The unpublished articles, and what only they and omitted sections use. The dev server withholds nothing. */
export function withheldContent(): WithheldContent {
  withheld ??= import.meta.env.IS_DEV_SERVER ? NOTHING_WITHHELD : findWithheldContent();
  return withheld;
}

export const publishedScenarioNames = (): string[] =>
  scenarioNames().filter((name) => !withheldContent().scenarios.includes(name));

export const publishedExercises = (): ExerciseDefinition[] =>
  readExercises().exercises.filter(({ name }) => !withheldContent().exercises.includes(name));

export function publishedTerms(): GlossaryTerm[] {
  const isPublished = (slug: string): boolean => !withheldContent().terms.includes(slug);
  return readGlossary()
    .terms.filter(({ slug }) => isPublished(slug))
    .map((term) => ({ ...term, see: term.see.filter(isPublished) }));
}

/** True if the URL leads to a page that only the dev server shows, such as a draft. */
export function isUnpublishedLink(url: string): boolean {
  if (import.meta.env.IS_DEV_SERVER) return false;
  isUnpublished ??= unpublishedLinkMatcher(locateProjectContent(), withheldContent());
  return isUnpublished(url);
}

/** True if the URL leads to an unpublished page, or to an article that the owner has deleted. */
export function isUnavailableArticleLink(url: string): boolean {
  return isUnpublishedLink(url) || isMissingArticleLink(url);
}

/** True if the site's own links and buttons may lead to a URL: its page is published, and not in `hiddenLinks`. */
export function isOffered(url: string): boolean {
  isHidden ??= hiddenLinkMatcher();
  return !isUnpublishedLink(url) && !isHidden(url);
}

/** Returns a URL from the site root as an island on `page` needs it, or undefined if it is not offered. */
export const offeredUrl = (page: URL, url: string): string | undefined =>
  isOffered(url) ? relativeUrl(page.pathname, '/') + url.slice(1) : undefined;
