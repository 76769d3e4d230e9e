import { isMissingArticleLink, unpublishedLinkMatcher } from '#authoring';

let matches: ((url: string) => boolean) | undefined;

/** True if the URL leads to a draft or the omitted author guide, which only the dev server shows. */
export function isUnpublishedLink(url: string): boolean {
  if (import.meta.env.IS_DEV_SERVER) return false;
  matches ??= unpublishedLinkMatcher();
  return matches(url);
}

/** True if the URL leads to an unpublished page, or to an article that the owner has deleted. */
export function isUnavailableArticleLink(url: string): boolean {
  return isUnpublishedLink(url) || isMissingArticleLink(url);
}
