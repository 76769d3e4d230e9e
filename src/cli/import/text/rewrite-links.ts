import {
  maskCode,
  parseHtmlAttributes,
  rewriteNodes,
  walk,
  escapeText,
  formatTitle,
  formatUrl,
} from '#authoring';
import { markdownToMdast, type MdastNode } from 'satteri';
import { decodeHtmlEntities } from '../plain-text.ts';
import { renderMarkdownInHtml } from './html-tags.ts';
import { continuationPrefixAt } from './line-prefix.ts';

/** An image or a link, in Markdown or HTML. */
export interface LinkReference {
  readonly kind: 'image' | 'link';
  readonly url: string;
  /** True if the link contains only an image. */
  readonly wrapsImage: boolean;
  /** Line and column, such as `12:3`. */
  readonly location: string;
}

type Kind = LinkReference['kind'];

/** A new URL; null to keep only the text; undefined to leave the reference unchanged. */
type UrlReplacement = string | null | undefined;
type UrlRewriter = (reference: LinkReference) => UrlReplacement;

const URL_ATTRIBUTE = /(<(img|a)\b[^>]*?\s(?:src|href)=)(?:"([^"]*)"|'([^']*)')/gi;
const STYLE = /(<[a-z][^>]*?)\s+style=("[^"]*"|'[^']*')/gi;
const ALIGNMENT = /\btext-align:\s*(left|center|right)\b/;
const LONE_IMAGE_TAG = /^\s*<img\s[^>]*>\s*$/i;

/** The site removes every style from an article's HTML except the alignment of a table cell. */
function keepOnlyCellAlignment(_match: string, tagStart: string, style: string): string {
  const alignment = /^<t[dh]\b/i.test(tagStart) && ALIGNMENT.exec(style)?.[1];
  return alignment ? `${tagStart} style="text-align: ${alignment}"` : tagStart;
}

/** Converts a lone `<img>` to a Markdown image. In other HTML, rewrites the URLs in place. */
function rewriteHtmlUrls(
  html: string,
  replacementFor: (kind: Kind, url: string, precedingHtml: string) => UrlReplacement,
): string {
  if (LONE_IMAGE_TAG.test(html)) {
    const attributes = parseHtmlAttributes(html);
    const url = attributes.get('src') ?? '';
    const alt = escapeText(decodeHtmlEntities(attributes.get('alt') ?? ''));
    const title = decodeHtmlEntities(attributes.get('title') ?? '');
    const newUrl = replacementFor('image', url, '');
    if (newUrl === null) return alt === '' ? '' : `(${alt})`;
    return `![${alt}](${formatUrl(newUrl ?? url)}${formatTitle(title)})`;
  }
  return renderMarkdownInHtml(html)
    .replace(STYLE, keepOnlyCellAlignment)
    .replace(
      URL_ATTRIBUTE,
      (
        match,
        prefix: string,
        name: string,
        doubleQuoted: string | undefined,
        singleQuoted: string | undefined,
        at: number,
        source: string,
      ) => {
        if (source.lastIndexOf('<!--', at) > source.lastIndexOf('-->', at)) return match;
        const kind = name.toLowerCase() === 'a' ? 'link' : 'image';
        const newUrl = replacementFor(
          kind,
          doubleQuoted ?? singleQuoted ?? '',
          source.slice(0, at),
        );
        if (newUrl === undefined) return match;
        return newUrl === null ? prefix.replace(/\s(?:src|href)=$/i, '') : `${prefix}"${newUrl}"`;
      },
    );
}

/** Removes `<a>` tags that have no URL or anchor name, because they would still look like links. */
function unwrapEmptyLinks(markdown: string): string {
  if (!/<a[\s>]/i.test(markdown)) return markdown;
  const { text, restore } = maskCode(markdown, false);
  return restore(
    text.replaceAll(/<a(?![^>]*\s(?:href|id|name)=)(?:\s[^>]*)?>([\s\S]*?)<\/a>/gi, '$1'),
  );
}

/** Rewrites the URLs of images and links and leaves the rest of the text unchanged. */
export function rewriteLinksAndImages(text: string, rewriteUrl: UrlRewriter): string {
  const tree = markdownToMdast(text);
  // The definitions that reference-style links point to.
  const definitions = new Map(
    [...walk<MdastNode>(tree)]
      .filter((node) => node.type === 'definition')
      .map((definition) => [definition.identifier.toLowerCase(), definition] as const),
  );
  const rewritten = rewriteNodes<MdastNode>(text, tree, (node, content) => {
    // Reference-style links are inlined, so their definitions can be removed.
    if (node.type === 'definition') return '';
    const { line = 1, column = 1 } = node.position?.start ?? {};
    const replacementFor = (kind: Kind, url: string, wrapsImage = false): UrlReplacement =>
      rewriteUrl({ kind, url, wrapsImage, location: `${line}:${column}` });
    if (node.type === 'html') {
      const newHtml = rewriteHtmlUrls(node.value, (kind, url, precedingHtml) => {
        const lines = precedingHtml.split('\n');
        const tagColumn = (lines.length === 1 ? column : 1) + (lines.at(-1) ?? '').length;
        return rewriteUrl({
          kind,
          url,
          wrapsImage: false,
          location: `${line + lines.length - 1}:${tagColumn}`,
        });
      });
      if (newHtml === node.value) return undefined;
      // The node's value lacks the indentation and ">" markers of its list item or quotation.
      const prefix = continuationPrefixAt(text, node.position?.start.offset ?? 0);
      return newHtml.replaceAll('\n', `\n${prefix}`);
    }
    const isImage = node.type === 'image' || node.type === 'imageReference';
    if (!isImage && node.type !== 'link' && node.type !== 'linkReference') return undefined;
    const target = 'url' in node ? node : definitions.get(node.identifier.toLowerCase());
    if (!target) return undefined;
    const { url, title } = target;
    const children = 'children' in node ? node.children : [];
    const label = isImage ? escapeText(node.alt ?? '') : content;
    const wrapsImage = children.length === 1 && /^(?:image|html)/.test(children[0]?.type ?? '');
    const newUrl = replacementFor(isImage ? 'image' : 'link', url, wrapsImage);
    if (newUrl === null) return isImage && label !== '' ? `(${label})` : label;
    if (newUrl === undefined && target === node) return undefined;
    return `${isImage ? '!' : ''}[${label}](${formatUrl(newUrl ?? url)}${formatTitle(title)})`;
  });
  return unwrapEmptyLinks(rewritten);
}
