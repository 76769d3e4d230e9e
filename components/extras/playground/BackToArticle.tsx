import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import {
  BACK_TO_ARTICLE,
  findReferringArticle,
  type ReferringArticle,
} from './referring-article.ts';

/** Leads back to the article whose link opened a design or run in the playground, if there is one. */
export function BackToArticle(): VNode | null {
  const [article, setArticle] = useState<ReferringArticle | null>(null);
  useEffect(() => setArticle(findReferringArticle()), []);
  if (!article) return null;
  const goBack = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    article.goBack();
  };
  return (
    <a class="back-to-article" href={article.url} onClick={goBack}>
      {BACK_TO_ARTICLE}
    </a>
  );
}
