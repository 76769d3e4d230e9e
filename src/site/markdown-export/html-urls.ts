/** Matches an HTML comment, or a tag with its slash and name captured. */
export const COMMENT_OR_TAG =
  /<!--[\s\S]*?(?:-->|$)|<(\/?)([a-z][\w-]*)(?:"[^"]*"|'[^']*'|[^"'>])*>/gi;

const ATTRIBUTE = /([\w:-]+)(\s*=\s*)(?:"([^"]*)"|'([^']*)'|([^\s"'>]+))/g;
const URL_ATTRIBUTE_NAME = /^(?:href|src|poster)$/i;

/** Replaces the URLs in the attributes of one tag, and keeps the rest of the tag as written. */
function replaceUrlsInTag(tag: string, link: (url: string) => string): string {
  return tag.replace(
    ATTRIBUTE,
    (attribute, name: string, equals: string, double?: string, single?: string, bare?: string) => {
      if (!URL_ATTRIBUTE_NAME.test(name)) return attribute;
      const quote = bare === undefined ? attribute.slice(-1) : '';
      return name + equals + quote + link(double ?? single ?? bare ?? '') + quote;
    },
  );
}

/** Replaces the URLs in all tags of raw HTML, and removes its comments. */
export function replaceUrlsInHtml(html: string, link: (url: string) => string): string {
  return html.replace(COMMENT_OR_TAG, (tag, slash: string | undefined) =>
    slash === undefined ? '' : replaceUrlsInTag(tag, link),
  );
}

/** Replaces the URLs in the opening tag of an HTML element in MDX, but not in its content. */
export function replaceUrlsInOpeningTag(element: string, link: (url: string) => string): string {
  return element.replace(/^<(?:"[^"]*"|'[^']*'|[^"'>])*/, (tag) => replaceUrlsInTag(tag, link));
}
