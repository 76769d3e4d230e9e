import { markdownToHtml } from 'satteri';
import { parseHtmlAttributes, hasClosingTag, expandSelfClosingTags } from '#authoring';

const MEDIA_OPENING_TAG = /<(iframe|video|audio|object)\b[^>]*\s(?:src|data)=[^>]*>/gi;
const IFRAME = /<iframe\s([^>]*)>[\s\S]*?<\/iframe>/gi;

/** Closes unclosed media and iframe tags so that they do not swallow the text that follows. */
function closeMediaTags(html: string): string {
  return expandSelfClosingTags(html).replace(
    MEDIA_OPENING_TAG,
    (tag, name: string, at: number, source: string) =>
      hasClosingTag(name, source.slice(at + tag.length)) ? tag : `${tag}</${name}>`,
  );
}

export const replaceIframesWithLinks = (text: string): string =>
  closeMediaTags(text).replace(IFRAME, (match, attributes: string) => {
    const values = parseHtmlAttributes(attributes);
    const url = values.get('src')?.replace(/^\/\//, 'https://');
    if (!url) return match;
    return `<a href="${url}">${values.get('title') || url.replace(/^https?:\/\//, '')}</a>`;
  });

const TAG = String.raw`</?[a-z][\w-]*(?:"[^"]*"|'[^']*'|[^<>"'])*>`;
const ONLY_TAGS = new RegExp(String.raw`^[ \t]*(?:${TAG}[ \t]*)+$`);
const MARKDOWN_BETWEEN_TAGS = new RegExp(
  String.raw`^([ \t]*(?:${TAG})+)(.*?[*_\x60\[~].*?)((?:${TAG})+[ \t]*)$`,
);
/** Matches block-level tags. All other tags are treated as inline. */
const BLOCK =
  /^[ \t]*<\/?(?:address|article|aside|blockquote|center|dd|details|div|dl|dt|figcaption|figure|footer|header|li|main|nav|ol|p|section|summary|table|tbody|td|tfoot|th|thead|tr|ul)\b/i;

export const inlineMarkdownToHtml = (markdown: string): string =>
  markdownToHtml(markdown)
    .html.replaceAll(/<\/?p>/g, '')
    .trim();

/** Matches Markdown on the same line as a tag, or on the next line. */
const MARKDOWN_AFTER_TAG =
  /^[ \t]*<\/?[a-z][^>\n]*>[ \t]*\n(?:`{3}|~{3}|[*+-] |\d+[.)] |#{1,6} |!?\[|\*\*)|^[ \t]*<(?:summary|p|div|td|li)\b[^>\n]*>[^<\n]*(?:\*\*|`|\]\()/m;

/** True if the post appears to rely on Markdown being parsed inside HTML tags. */
export function hasMarkdownBetweenTags(text: string): boolean {
  return MARKDOWN_AFTER_TAG.test(text) || /<[a-z]+[^>\n]*\smarkdown(?:=|[\s>])/.test(text);
}

/** True for a non-empty line that is not indented far enough to become a code block. */
const isText = (line: string): boolean => line.trim() !== '' && !/^(?: {4}|\t)/.test(line);

/** Renders Markdown that shares a line with block-level tags, which CommonMark would not parse. */
function renderMarkdownInTagLine(line: string): string {
  const [, open, markdown = '', close = ''] = MARKDOWN_BETWEEN_TAGS.exec(line) ?? [];
  return open === undefined ? line : open + inlineMarkdownToHtml(markdown) + close;
}

/** Inserts the blank lines that CommonMark, unlike some generators, needs around HTML tags. */
export function addBlankLinesAroundHtmlTags(text: string): string {
  const lines = text.split('\n');
  let isInParagraph = false;
  return lines
    .flatMap((line, index) => {
      const next = lines[index + 1] ?? '';
      const isBlock = BLOCK.test(line);
      const hasOnlyTags = ONLY_TAGS.test(line);
      // A tag on its own line starts a block, unless it continues a paragraph.
      const endsWithBlockHtml = hasOnlyTags
        ? isBlock || !isInParagraph
        : isBlock && /<\/\w+>\s*$/.test(line);
      if (!hasOnlyTags) isInParagraph = line.trim() !== '' && !isBlock && !/^\s*\uE000/.test(line);
      const needsBlankLine = endsWithBlockHtml
        ? isText(next) && !BLOCK.test(next) && !ONLY_TAGS.test(next)
        : !isBlock && line.trim() !== '' && BLOCK.test(next) && /^[ \t]*<\//.test(next);
      const rendered = isBlock ? renderMarkdownInTagLine(line) : line;
      return needsBlankLine ? [rendered, ''] : [rendered];
    })
    .join('\n');
}

/** Matches unambiguous Markdown: inline code, bold text, links and images. */
const INLINE_MARKDOWN = /(?<!`)`[^`\n]+`(?!`)|\*\*[^*\s][^*\n]*\*\*|!?\[[^\]\n]*\]\([^)\s]+\)/g;

/** Renders Markdown inside an HTML fragment as tags, because it would not be parsed there. */
export function renderMarkdownInHtml(html: string): string {
  if (/^\s*<(?:pre|script|style)\b|^\s*<!/i.test(html)) return html;
  return html
    .split(/(<(?:"[^"]*"|'[^']*'|[^<>"'])*>)/)
    .map((piece) =>
      piece.startsWith('<') ? piece : piece.replace(INLINE_MARKDOWN, inlineMarkdownToHtml),
    )
    .join('');
}
