import { parse, type HTMLElement } from 'node-html-parser';

/** A parsed HTML page. Unmodified parts keep their markup, except for a line break that browsers ignore. */
export type HtmlPage = HTMLElement;

export function parseHtmlPage(html: string): HtmlPage {
  return parse(html, {
    // The content of these elements is raw text, not markup.
    blockTextElements: {
      iframe: true,
      noembed: true,
      noframes: true,
      script: true,
      style: true,
      textarea: true,
      title: true,
      xmp: true,
    },
    comment: true,
    // Built pages close every element, so never infer end tags: a `<b>` may contain a table.
    preserveTagNesting: true,
  });
}

/** Inserts markup at the start of the head, directly after the charset declaration. */
export function prependToHead(page: HtmlPage, markup: string): void {
  const charsetMeta = page.querySelector('meta[charset]');
  // A redirect page has no head.
  const first = page.querySelector('head > *') ?? page.firstElementChild;
  if (charsetMeta) charsetMeta.insertAdjacentHTML('afterend', markup);
  else first?.insertAdjacentHTML('beforebegin', markup);
}

export function appendInlineScript(page: HtmlPage, script: string): void {
  page.querySelector('body')?.insertAdjacentHTML('beforeend', `<script>${script}</script>`);
}
