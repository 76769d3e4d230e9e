import { formatNameList } from './format.ts';
import { defaultAuthorOf, siteConfiguration } from './settings.ts';

/** Returns the line that credits an article's authors, or undefined if the owner has named none. */
export function bylineOf(
  authors: readonly string[],
  siteName: string = siteConfiguration.name,
): string | undefined {
  const isUnnamed = authors.every((name) => name === defaultAuthorOf(siteName));
  return isUnnamed ? undefined : `By ${formatNameList(authors)}`;
}
