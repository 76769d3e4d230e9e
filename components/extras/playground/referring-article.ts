import { urlFragment } from '../../browser/url-fragment.ts';

export const BACK_TO_ARTICLE = 'Back to the article';

export interface ReferringArticle {
  readonly url: string;
  readonly goBack: () => void;
}

/** Returns the article whose link opened a design or run in the playground. Call it on arrival. */
export function findReferringArticle(): ReferringArticle | null {
  const url = document.referrer;
  const isFromArticle = url.startsWith(new URL('../articles/', location.href).href);
  if (!isFromArticle || urlFragment() === '') return null;
  const lengthOnArrival = history.length;
  return {
    url,
    goBack() {
      // If the article is the previous history entry, going back also restores the reader's place.
      if (history.length > 1 && history.length === lengthOnArrival) history.back();
      else location.assign(url);
    },
  };
}
