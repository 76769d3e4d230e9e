import { XMLParser } from 'fast-xml-parser';
import { parseHtmlAttributes, safeDecodeUrl } from '#authoring';
import { htmlToPlainText } from '../plain-text.ts';
import type { ImportReportEntry, FoundPosts, SourceSite, Post, ImportWarning } from '../types.ts';
import { htmlToMarkdown } from './html-to-markdown.ts';

/** An entry in a WordPress export: a post, page, attachment or menu item. */
type Item = Readonly<Partial<Record<string, unknown>>>;

const parser = new XMLParser({
  ignoreAttributes: false,
  attributeNamePrefix: '@',
  parseTagValue: false,
  // Lift the entity limits, because an export without CDATA escapes all its markup.
  processEntities: { enabled: true, maxTotalExpansions: Infinity, maxExpandedLength: Infinity },
  isArray: (name) => /^(?:category|wp:(?:author|comment|postmeta))$/.test(name),
});

/** Parses the content of an element. Returns an empty object if the XML is invalid. */
function parseElement(name: string, content: string): Item {
  try {
    const parsed = parser.parse(`<${name}>${content}</${name}>`) as Readonly<
      Record<string, unknown>
    >;
    return typeof parsed[name] === 'object' ? (parsed[name] as Item) : {};
  } catch {
    return {};
  }
}

/** Matches item and channel tags, and consumes CDATA and comments to skip tags inside them. */
const ENTRY_BOUNDARY =
  /<!\[CDATA\[[\s\S]*?(?:\]\]>|$)|<!--[\s\S]*?(?:-->|$)|<(\/?(?:item|channel))>/g;

/** A parsed WordPress export, which may be incomplete. */
interface Export {
  /** The site's details and its authors. */
  readonly channel: Item;
  readonly entries: readonly {
    readonly item: Item;
    /** The line on which the entry's content starts. */
    readonly line: number;
  }[];
  /** True if the file is truncated. An incomplete last entry is omitted. */
  readonly isTruncated: boolean;
}

/** Parses an export one entry at a time, so that a damaged entry does not affect the others. */
function readExport(text: string): Export {
  const boundaries = [...text.matchAll(ENTRY_BOUNDARY)].filter(([, name]) => name !== undefined);
  const channelEnd = boundaries.findIndex(([, name]) => name === '/channel');
  const entries: Export['entries'][number][] = [];
  const channelParts: string[] = [];
  let line = 1;
  let countedUpTo = 0;
  // In a truncated file, the text after the last tag is incomplete and is skipped.
  for (const [index, boundary] of boundaries.slice(0, channelEnd).entries()) {
    const start = boundary.index + boundary[0].length;
    const content = text.slice(start, boundaries[index + 1]?.index);
    if (boundary[1] !== 'item') {
      channelParts.push(content);
      continue;
    }
    const bodyOffset = start + Math.max(0, content.indexOf('<content:encoded>'));
    line += text.slice(countedUpTo, bodyOffset).split('\n').length - 1;
    countedUpTo = bodyOffset;
    entries.push({ item: parseElement('item', content), line });
  }
  return {
    channel: parseElement('channel', channelParts.join('')),
    entries,
    isTruncated: channelEnd === -1,
  };
}

interface Label {
  readonly '#text'?: string;
  readonly '@domain'?: string;
  readonly '@nicename'?: string;
}

/** Values are trimmed because an export saved from a browser's XML view pads them with spaces. */
const textOf = (value: unknown): string =>
  (typeof value === 'string'
    ? value
    : String((value as Label | undefined)?.['#text'] ?? '')
  ).trim();

const escapeCode = (code: string): string =>
  code.includes('<') ? code.replaceAll('&', '&amp;').replaceAll('<', '&lt;') : code;

const CODE =
  /\[(code|sourcecode|cc|bash|cpp|csharp|css|html|java|javascript|js|php|plain|powershell|ps|python|ruby|shell|sql|text|vb|xml)(?=[\s\]=])(?:[^\]]*?lang(?:uage)?="?([\w+#-]+)"?)?[^\]]*\]\n?([\s\S]*?)\[\/\1\]/g;
const CAPTION =
  /\[(caption|wp_caption)((?:\s+\w+=(?:"[^"]*"|'[^']*'|[^\s\]]+))*)\s*\]([\s\S]*?)\[\/\1\]/g;
const LEADING_IMAGE = /^\s*((?:<a\s[^>]+>\s*)?<img\s[^>]+>(?:\s*<\/a>)?)([\s\S]*)$/i;

const MEDIA_SHORTCODE = /\[(?:youtube|vimeo|dailymotion|audio|video)[ =](https?:[^\]\s]+)[^\]]*\]/g;

/** Converts a caption shortcode. The caption either follows the image or is an attribute. */
function captionToFigure(
  _whole: string,
  _name: string,
  attributes: string,
  content: string,
): string {
  const [, image = content, trailingText = ''] = LEADING_IMAGE.exec(content) ?? [];
  const caption = trailingText.trim() || (parseHtmlAttributes(attributes).get('caption') ?? '');
  return `\n\n<figure>${image}<figcaption>${caption}</figcaption></figure>\n\n`;
}

const BLOCK =
  /^<\/?(?:address|article|aside|blockquote|details|div|dl|dd|dt|figure|figcaption|form|h[1-6]|hr|iframe|li|main|ol|p|pre|section|summary|table|tbody|td|tfoot|th|thead|tr|ul)\b/i;

/** Matches a `<code>` element. A `<pre>` element is matched so that the code inside is skipped. */
const CODE_ELEMENT = /<pre[\s\S]*?<\/pre>|(<code\b[^>]*>)((?:(?!<pre|<code)[\s\S])*?)<\/code>/g;

/** Keeps the line breaks in `<code>` elements, which the classic editor shows but HTML ignores. */
function keepLinesInCode(html: string): string {
  return html.replace(CODE_ELEMENT, (match, tag: string, code: string | undefined, at: number) => {
    const lines = code?.replace(/^\s*\n|\s+$/g, '').split(/<br\s*\/?>\n?|\n/) ?? [];
    if (lines.length < 2) return match;
    const startsLine = html.slice(0, at).split('\n').at(-1)?.trim() === '';
    if (startsLine && /^[ \t]*(?:\n|$)/.test(html.slice(at + match.length)))
      return `<pre>${tag}${lines.join('\n')}</code></pre>`;
    return lines.map((line) => line && `${tag}${line}</code>`).join('\n');
  });
}

/** Converts shortcodes to HTML, and the classic editor's blank lines to paragraphs. */
function asHtml(text: string): string {
  const html = text
    .replace(CODE, (_whole, name: string, language: string | undefined, code: string) => {
      const codeLanguage =
        language ?? (/^(?:code|sourcecode|cc|plain)$/.test(name) ? 'text' : name);
      return `<pre><code class="language-${codeLanguage}">${escapeCode(code)}</code></pre>`;
    })
    .replace(CAPTION, captionToFigure)
    .replace(/\[embed[^\]]*\]([\s\S]*?)\[\/embed\]/g, '\n\n<a href="$1">$1</a>\n\n')
    .replace(MEDIA_SHORTCODE, '\n\n<a href="$1">$1</a>\n\n')
    .replace(/<!--(?:more|nextpage)[\s\S]*?-->/g, '\n\n');
  if (/<!-- wp:/.test(html)) return html.replace(/<!--[\s\S]*?-->/g, '');
  return keepLinesInCode(html)
    .split(/(<pre[\s\S]*?<\/pre>)/)
    .flatMap((piece) => (piece.startsWith('<pre') ? piece : piece.split(/\n\s*\n/)))
    .map((piece) => (BLOCK.test(piece.trimStart()) ? piece : `<p>${piece.trim()}</p>`))
    .join('\n');
}

const isClassic = (text: string): boolean => !text.includes('<!-- wp:');

interface Site {
  readonly file: string;
  readonly sourceSite: SourceSite;
  /** Maps login names to display names. */
  readonly authors: ReadonlyMap<string, string>;
}

function labels(item: Item, domain: string): { readonly name: string; readonly slug: string }[] {
  const allLabels = (item['category'] ?? []) as readonly Label[];
  return allLabels
    .filter((label) => label['@domain'] === domain)
    .map((label) => ({
      name: htmlToPlainText(textOf(label)),
      slug: safeDecodeUrl(label['@nicename'] ?? ''),
    }));
}

/** Returns the value of a custom field, or an empty string. */
function customField(item: Item, key: string): string {
  const fields = (item['wp:postmeta'] ?? []) as readonly Item[];
  return textOf(fields.find((field) => textOf(field['wp:meta_key']) === key)?.['wp:meta_value']);
}

function warningsFor(item: Item, text: string): ImportWarning[] {
  const mediaShortcode = /\[(?:gallery|playlist|audio|video)(?: [^\]]*)?\]/.exec(
    text.replace(MEDIA_SHORTCODE, ''),
  )?.[0];
  const comments = ((item['wp:comment'] ?? []) as readonly Item[]).filter(
    (comment) => textOf(comment['wp:comment_approved']) === '1',
  );
  const featuredImage = customField(item, '_thumbnail_id');
  return [
    {
      message:
        'A gallery, playlist, audio or video was not imported; add it to the article manually',
      detail: mediaShortcode ?? '',
      makesDraft: true,
    },
    {
      message: 'A featured image was not imported; add it to the article manually',
      detail: featuredImage && `attachment ${featuredImage}`,
    },
    { message: 'Reader comments were not imported', detail: `${comments.length || ''}` },
  ].filter(({ detail }) => detail !== '');
}

function postOf(item: Item, line: number, { file, sourceSite, authors }: Site): Post {
  const link = textOf(item['link']);
  const name = safeDecodeUrl(textOf(item['wp:post_name']));
  const text = textOf(item['content:encoded']).replaceAll('\r\n', '\n');
  const title = htmlToPlainText(textOf(item['title']));
  const author = textOf(item['dc:creator']);
  const expiry = Number(customField(item, '_expiration-date'));
  return {
    file,
    name: name || title,
    language: labels(item, 'language')[0]?.slug.toLowerCase(),
    sourceSite,
    frontMatter: {
      title,
      description: htmlToMarkdown(textOf(item['excerpt:encoded'])),
      author: authors.get(author) ?? author,
      date: textOf(item['wp:post_date']) || textOf(item['pubDate']),
      tags: labels(item, 'post_tag'),
      categories: labels(item, 'category').filter(({ slug }) => slug !== 'uncategorized'),
      url: link,
      status: textOf(item['wp:status']),
      password: textOf(item['wp:post_password']),
      // The PublishPress Future plugin stores this date in seconds.
      expires: expiry > 0 ? new Date(expiry * 1000).toJSON() : '',
    },
    text: htmlToMarkdown(asHtml(text), isClassic(text)),
    source: { text, line },
    rawFrontMatter: '',
    warnings: warningsFor(item, text),
  };
}

/** True if the text is a WordPress export, including one saved from a browser's XML view. */
export function isWordpressExport(text: string): boolean {
  return text.includes('<rss') && /<wp:\w|xmlns:wp=/.test(text);
}

export const SKIPPED_PAGE_MESSAGE = 'Skipped because the entry is a page, not a post';
const DAMAGED_ENTRY_MESSAGE = 'Skipped because the entry is damaged; export the blog again';
const TRUNCATED_EXPORT_MESSAGE =
  'The export file appears to be truncated; export the blog again to get the remaining posts';

/** Reads the posts in a WordPress export, skipping pages, attachments and menus. */
export function readWordpressExport(text: string, file: string): FoundPosts {
  const { channel, entries, isTruncated } = readExport(text);
  const authorNames = ((channel['wp:author'] ?? []) as readonly Item[]).map(
    (author) =>
      [
        textOf(author['wp:author_login']),
        htmlToPlainText(textOf(author['wp:author_display_name'])),
      ] as const,
  );
  const sourceSite: SourceSite = {
    generator: 'wordpress',
    folder: file,
    settings: { url: textOf(channel['link']) },
  };
  const site: Site = {
    file,
    sourceSite,
    authors: new Map(authorNames.filter(([, name]) => name !== '')),
  };
  const skipped: ImportReportEntry[] = [];
  const posts = entries.flatMap(({ item, line }) => {
    const type = textOf(item['wp:post_type']);
    const isTrashed = /^(?:trash|auto-draft)$/.test(textOf(item['wp:status']));
    if (type === '' || (type === 'page' && !isTrashed)) {
      const detail = htmlToPlainText(textOf(item['title'])) || '(untitled)';
      skipped.push({
        message: type === '' ? DAMAGED_ENTRY_MESSAGE : SKIPPED_PAGE_MESSAGE,
        detail,
        location: `${file}:${line}`,
      });
    }
    return type === 'post' && !isTrashed ? [postOf(item, line, site)] : [];
  });
  if (isTruncated) {
    const last = entries.at(-1)?.item;
    const detail = last ? `after "${htmlToPlainText(textOf(last['title']))}"` : 'in the first post';
    skipped.push({
      message: TRUNCATED_EXPORT_MESSAGE,
      detail,
      location: `${file}:${text.trimEnd().split('\n').length}`,
    });
  }
  return { posts, skipped };
}
