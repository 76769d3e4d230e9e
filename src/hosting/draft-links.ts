import type { HtmlPage } from './html-page.ts';

/** Turns each link to a draft into plain text. Call it before the page's URLs are made relative. */
export function unlinkDrafts(page: HtmlPage, isDraftLink: (url: string) => boolean): void {
  for (const link of page.querySelectorAll('a[href]')) {
    if (!isDraftLink(link.getAttribute('href') ?? '')) continue;
    // The element stays, because it can be the target of another link.
    link.tagName = 'span';
    link.removeAttribute('href');
  }
}
