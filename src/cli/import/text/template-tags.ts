import {
  admonitionStyleOf,
  transformOutsideCodeFences,
  escapeLabel,
  formatTitle,
} from '#authoring';
import { decodeHtmlEntities, scalarToString } from '../plain-text.ts';
import type { ConversionResult, Post, ImportWarning } from '../types.ts';
import {
  convertHexoQuotations,
  hexoCodeCaption,
  hexoImageAttributes,
  hexoLink,
  hexoPostLink,
} from './hexo-tags.ts';
import { listIndentOf, continuationPrefixAt, startsBlockAt } from './line-prefix.ts';

/**
 * Rewrites Zola shortcodes, such as `{{ figure(src="rack.png") }}` and `{% note() %}`, into Hugo
 * and Jekyll syntax. Zola's closing tags do not name their shortcode.
 */
function normaliseZolaShortcodes(text: string): string {
  const openShortcodes: string[] = [];
  return text
    .replace(/\{\{(\s*\w+\([^{}]*\)\s*)\}\}/g, '{{<$1>}}')
    .replace(/\{%-?\s*(?:(\w+)\(|end\s*-?%\})/g, (match, name: string | undefined) => {
      if (name === undefined) return `{% end${openShortcodes.pop() ?? ''} %}`;
      openShortcodes.push(name);
      return match;
    });
}

type Attributes = Readonly<Partial<Record<string, string>>>;

/** Parses a tag's arguments. Named arguments are keyed by name and the others by position. */
function attributesIn(text: string): Attributes {
  const matches = [
    ...text.matchAll(
      /(?:([\w-]+)\s*[=:](?!\/\/)\s*)?(?:"((?:\\.|[^"\\])*)"|'([^']*)'|`([^`]*)`|([^\s"'=,]+))/g,
    ),
  ];
  let position = 0;
  return Object.fromEntries(
    matches.map(([, name, ...values]) => [
      name ?? String(position++),
      (values.find((value) => value !== undefined) ?? '').replaceAll('\\"', '"'),
    ]),
  );
}

/** The argument names that themes use for an image URL. */
const IMAGE_URL_ARGUMENTS = [
  'src',
  'image_path',
  'path',
  'image',
  'img',
  'file',
  'link',
  'url',
  '0',
];

function markdownImage(attributes: Attributes): string | undefined {
  const src = IMAGE_URL_ARGUMENTS.map((name) => attributes[name]).find(Boolean);
  if (src === undefined) return undefined;
  const caption = attributes['caption'] ?? attributes['title'] ?? '';
  const alt = attributes['alt'] ?? attributes['alt-text'] ?? caption;
  return `![${escapeLabel(alt)}](<${src}>${formatTitle(decodeHtmlEntities(caption))})`;
}

/** Returns the Markdown for a template tag, or undefined if the tag is not supported. */
function markdownForTag(name: string, args: string, isHexo: boolean): string | undefined {
  const attributes = attributesIn(args);
  const id = attributes['id'] ?? attributes['0'] ?? '';
  const label = attributes['title'] ?? attributes['name'] ?? attributes['label'] ?? attributes['0'];
  const tagName = name.replace(/^.*\/|\.(?:html?|liquid|md)$/g, '').toLowerCase();
  switch (tagName) {
    case 'img':
    case 'asset_img':
      return markdownImage(
        /^[\w-]+\s*=|(?:^|\s)src\s*[=:]/.test(args) ? attributes : hexoImageAttributes(args),
      );
    case 'image':
    case 'picture':
    case 'figure':
    case 'imgproc':
      return markdownImage(attributes);
    case 'audio':
    case 'video': {
      const url = attributes['src'] ?? attributes['url'] ?? id;
      return /^(?:https?:)?\//.test(url)
        ? `[${tagName === 'video' ? 'Video' : 'Audio'}](${url})`
        : undefined;
    }
    case 'bilibili':
      return `[Video on Bilibili](https://www.bilibili.com/video/${id})`;
    case 'youtube':
      return `[Video on YouTube](https://www.youtube.com/watch?v=${id})`;
    case 'vimeo':
      return `[Video on Vimeo](https://vimeo.com/${id})`;
    case 'gist':
      return `[Code on GitHub](https://gist.github.com/${id}/${attributes['1'] ?? ''})`;
    case 'tweet':
    case 'x': {
      const user = attributes['user'];
      return user && `[Post on X](https://x.com/${user}/status/${attributes['id']})`;
    }
    case 'link':
      // Jekyll's tag of the same name takes only a path and gives only a URL.
      return isHexo || /\shttps?:\/\//.test(args) ? hexoLink(args) : id;
    case 'ref':
    case 'relref':
      return attributes['path'] ?? id;
    case 'post_url':
    case 'post_path':
    case 'asset_path':
      return id;
    case 'post_link':
      return hexoPostLink(args);
    case 'tab':
      return label === undefined ? undefined : `\n\n**${label}**\n\n`;
    case 'tabs':
    case 'tabpane':
    case 'toc':
    case 'rawhtml':
      return '';
    case 'details':
    case 'expand':
    case 'collapse':
    case 'spoiler':
      return `\n\n<details>\n<summary>${attributes['summary'] ?? label ?? 'More'}</summary>\n\n`;
    default:
      return openingOfNote(tagName, attributes);
  }
}

/** Matches the names that themes give to note shortcodes. The note type is an argument. */
const NOTES = /^(?:admonition|alert|callout|hint|message|note|notice|panel)$/;

function openingOfNote(name: string, attributes: Attributes): string | undefined {
  const styleName = [attributes['type'], attributes['color'], attributes['0']].find(
    (value) => value !== undefined && admonitionStyleOf(value) !== undefined,
  );
  const kind = NOTES.test(name) ? (styleName ?? (admonitionStyleOf(name) ? name : 'note')) : name;
  if (admonitionStyleOf(kind) === undefined) return undefined;
  const title = attributes['title'];
  return `\n\n:::${kind}${title === undefined ? '' : `[${title}]`}\n`;
}

const CLOSING_MARKUP: readonly (readonly [RegExp, string])[] = [
  [/^(?:details|expand|collapse|spoiler)$/, '\n\n</details>\n\n'],
  [NOTES, '\n:::\n\n'],
];

function closingOfTag(name: string): string {
  const found = CLOSING_MARKUP.find(([names]) => names.test(name))?.[1];
  return found ?? (admonitionStyleOf(name) === undefined ? '' : '\n:::\n\n');
}

/** Patterns for code block tags. Each captures the language and the code. */
const CODE: readonly RegExp[] = [
  /\{%-?\s*highlight\s+([\w+#-]+)[^%]*%\}[ \t]*\n?([\s\S]*?)\n?[ \t]*\{%-?\s*endhighlight\s*-?%\}/g,
  /\{%-?\s*(?:codeblock|code)\b(?:[^%]*?\blang:([\w+#-]+))?[^%]*%\}[ \t]*\n?([\s\S]*?)\n?[ \t]*\{%-?\s*end(?:codeblock|code)\s*-?%\}/g,
  /\{\{[<%]\s*(?:highlight|code)\s+(?:lang(?:uage)?=)?"?([\w+#-]*)"?[^}]*[>%]\}\}[ \t]*\n?([\s\S]*?)\n?[ \t]*\{\{[<%]\s*\/\s*(?:highlight|code)\s*[>%]\}\}/g,
];

/** Adds the prefix of a list item or quotation to each line, unless the code already has it. */
function prefixedCode(code: string, prefix: string): string {
  const lines = code.split('\n');
  const blankLine = prefix.trimEnd();
  // In a quotation, the captured code ends with the ">" marker of the closing tag's line.
  if (blankLine !== '' && lines.at(-1) === blankLine) lines.pop();
  const hasPrefix = lines.every((line) => line.startsWith(prefix) || line.trimEnd() === blankLine);
  if (hasPrefix) return lines.join('\n');
  return lines.map((line) => (line === '' ? blankLine : prefix + line)).join('\n');
}

function inlineCode(code: string): string {
  const longestRun = Math.max(0, ...(code.match(/`+/g) ?? []).map((run) => run.length));
  const ticks = '`'.repeat(longestRun + 1);
  return longestRun === 0 ? ticks + code + ticks : `${ticks} ${code} ${ticks}`;
}

function replaceCodeTags(text: string, pattern: RegExp): string {
  const withSpaces = new RegExp(`([ \\t]*)${pattern.source}([ \\t]*)`, 'g');
  return text.replace(
    withSpaces,
    (
      match,
      before: string,
      language: string | undefined,
      code: string,
      after: string,
      at: number,
    ) => {
      if (/^[^}]*\bhl_inline="?true/i.test(match) && !code.trim().includes('\n'))
        return before + inlineCode(code.trim()) + after;
      const tagStart = at + before.length;
      const prefix = continuationPrefixAt(text, tagStart);
      const newLine = `\n${prefix}`;
      const opening = `${hexoCodeCaption(match.trim())}\`\`\`${language ?? ''}`;
      // A fence cannot share its line with other text.
      const start = startsBlockAt(text, tagStart) ? before : newLine;
      const end = (text[at + match.length] ?? '\n') === '\n' ? '' : newLine;
      return `${start}${opening.replaceAll('\n', newLine)}\n${prefixedCode(code, prefix)}${newLine}\`\`\`${end}`;
    },
  );
}

/** Converts code tags to fenced or inline code. Must run before the steps that skip code. */
export function convertCodeTagsToFences(text: string): string {
  return transformOutsideCodeFences(text, (piece) => CODE.reduce(replaceCodeTags, piece));
}

const TAG = /\{\{[<%]-?\s*(\/?[\w./-]+)([\s\S]*?)\/?\s*[>%]\}\}|\{%-?\s*([\w-]+)([\s\S]*?)-?%\}/g;
const UNSUPPORTED_TAG_MESSAGE = 'An unsupported template tag was removed, but its content was kept';
const UNKNOWN_VARIABLE_MESSAGE = 'A template variable was removed because its value is unknown';

type Group = string | undefined;
type TagConverter = (match: string, ...groups: Group[]) => string;

/** Replaces each tag, and keeps Markdown of several lines inside its list item. */
function replaceTags(text: string, convertTag: TagConverter): string {
  const tags = [...text.matchAll(TAG)].map((tag) => ({ name: tag[1] ?? tag[3], at: tag.index }));
  // A closing tag takes the prefix of its opening tag, wherever the closing tag is.
  const prefixesByOffset = new Map<number, string>();
  const prefixAt = (at: number, name: string): string => {
    if (/^(?:\/|end)/.test(name)) return prefixesByOffset.get(at) ?? '';
    const closing = tags.find(
      (tag) => tag.at > at && [`/${name}`, `end${name}`].includes(tag.name ?? ''),
    );
    const content = text.slice(0, closing?.at ?? at).trimEnd();
    const prefix = listIndentOf(text, at, content.length);
    if (closing) prefixesByOffset.set(closing.at, prefix);
    return prefix;
  };
  return text.replace(
    TAG,
    (match, hugoName: Group, hugoArgs: Group, liquidName: Group, liquidArgs: Group, at: number) => {
      const markdown = convertTag(match, hugoName, hugoArgs, liquidName, liquidArgs);
      const prefix = markdown.includes('\n') ? prefixAt(at, hugoName ?? liquidName ?? '') : '';
      if (prefix === '') return markdown;
      // A list item can start with at most one blank line.
      const isFirstInItem =
        startsBlockAt(text, at) && text.slice(at - prefix.length, at) !== prefix;
      const block = isFirstInItem ? markdown.replace(/^\n+/, '\n') : markdown;
      return block.replaceAll('\n', `\n${prefix}`);
    },
  );
}

/**
 * Converts Hugo shortcodes (`{{< figure >}}`) and Jekyll and Hexo tags to Markdown. Unsupported
 * tags are removed and reported, and their content is kept.
 */
export function convertTemplateTags(
  text: string,
  { frontMatter, sourceSite }: Post,
): ConversionResult {
  const messagesByMarkup = new Map<string, string>();
  const convertTag: TagConverter = (match, hugoName, hugoArgs, liquidName, liquidArgs) => {
    const name = hugoName ?? liquidName ?? '';
    if (/^(?:raw|endraw)$/.test(name)) return '';
    if (/^(?:\/|end)/.test(name)) return closingOfTag(name.replace(/^(?:\/|end)/, ''));
    // For "include figure.html src=…", the included file acts as the tag name.
    const args = (liquidArgs ?? hugoArgs ?? '').trim().replace(/^\(([\s\S]*)\)$/, '$1');
    const [, includedFile = '', includeArgs = ''] = /^(\S+)\s*([\s\S]*)$/.exec(args) ?? [];
    const markdown =
      name === 'include'
        ? markdownForTag(includedFile, includeArgs, false)
        : markdownForTag(name, args, sourceSite.generator === 'hexo');
    // Restore the tag's original syntax so that the report can find it in the source file.
    const originalTag = match.replace(/^\{\{<(\s*\w+\([\s\S]*)>\}\}$/, '{{$1}}');
    if (markdown === undefined)
      messagesByMarkup.set(originalTag.replaceAll(/\s+/g, ' '), UNSUPPORTED_TAG_MESSAGE);
    return markdown ?? '';
  };
  const withValues = normaliseZolaShortcodes(convertHexoQuotations(text))
    .replace(/\{\{\s*(?:site|page)\.(?:baseurl|url)[^}]*\}\}/g, '')
    .replace(/\{\{-?\s*["']([^"']+)["']\s*\|\s*(?:relative_url|absolute_url|url)\s*-?\}\}/g, '$1')
    .replace(/\{\{\s*(page|site)\.(\w+)\s*\}\}/g, (match, scope: string, key: string) => {
      return scalarToString((scope === 'page' ? frontMatter : sourceSite.settings)[key]) || match;
    });
  const changed = replaceTags(withValues, convertTag).replace(/\{\{[^{}]*\}\}/g, (variable) => {
    messagesByMarkup.set(variable.replaceAll(/\s+/g, ' '), UNKNOWN_VARIABLE_MESSAGE);
    return '';
  });
  const warnings = [...messagesByMarkup].map(([detail, message]): ImportWarning => ({
    message,
    detail,
    makesDraft: true,
  }));
  return { text: changed, warnings };
}
