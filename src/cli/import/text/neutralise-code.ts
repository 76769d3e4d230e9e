// An article is trusted like source code, so the importer turns a post's code into text.
import { markdownToMdast, type MdastNode } from 'satteri';
import { formatUrl, parseHtmlAttributes, rewriteNodes } from '#authoring';
import { decodeHtmlEntities } from '../plain-text.ts';
import type { ConversionResult, ImportWarning } from '../types.ts';
import { continuationPrefixAt } from './line-prefix.ts';
import {
  canRun,
  EXPRESSION_BRACE,
  isRunnableAttribute,
  isScriptUrl,
  RUNNABLE_ELEMENT,
} from './runnable-code.ts';

const MESSAGES = {
  element: 'A script or similar tag now appears as text or a link; delete it if it is not needed',
  attribute: 'An attribute or link that would run a script was removed',
  style: 'A style was removed, because it could change or cover the rest of the page',
  mdx: 'Text that could run as JavaScript in an .mdx file was escaped',
  post: 'The post has code that could not be separated from its text, so all of it is in a code block; remove the code, and then the first and last lines of backticks',
} as const;

type Report = (kind: keyof typeof MESSAGES, detail: string) => void;

const OPENING_TAG = /<[a-z](?:"[^"]*"|'[^']*'|[^"'>])*>/gi;
const ATTRIBUTE = /\s*([^\s=<>"'/]+)\s*=\s*("[^"]*"|'[^']*'|[^\s>]+)/g;
const QUOTED_OR_JSX = /"[^"]*"|'[^']*'|\s+((?:[\w:-]+=)?\{[^}]*\}+)/g;
const PLAIN_LISTING = /^<pre>(?:<code>)?\n?([^<]*\n[^<]*?)(?:<\/code>)?<\/pre>\s*$/i;
const EXTERNAL_SCRIPT = /<script\s([^>]*)>\s*<\/script>/gi;
const STYLE_SHEET = /<style(?![\w-])[^>]*>[\s\S]*?<\/style>/gi;
/** MDX reads a block that starts with one of these words as a statement. */
const MODULE_STATEMENT = /(?<=^|[>\n][ \t]*\n)(?:import|export)[ \t].*/g;

const characterReferenceOf = (character: string): string => `&#${character.codePointAt(0)};`;

export function fenced(code: string, language = ''): string {
  const longest = (code.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2);
  const fence = '`'.repeat(longest + 1);
  return `${fence}${language}\n${code}\n${fence}`;
}

/** Template tags are left out, because the comparison with the original post reports them. */
function reportBraces(text: string, report: Report): void {
  for (const [code] of text.matchAll(/(?<![\\{])\{(?![{%:#]|\s*[\w-]+\s*:)[^}\n]*\}?/g))
    report('mdx', code);
}

const escapeStatements = (text: string, report: Report): string =>
  text.replace(MODULE_STATEMENT, (statement) => {
    report('mdx', statement);
    return statement.replace(/./, characterReferenceOf);
  });

function neutraliseTag(tag: string, report: Report): string {
  const withoutJsx = tag.replace(QUOTED_OR_JSX, (match, jsx?: string) => {
    if (jsx) report('attribute', jsx);
    return jsx ? '' : match;
  });
  return withoutJsx.replace(ATTRIBUTE, (attribute, name: string, value: string) => {
    if (!isRunnableAttribute(name, value.replaceAll(/^["']|["']$/g, ''))) return attribute;
    report(/^style$/i.test(name) ? 'style' : 'attribute', attribute.trim());
    return '';
  });
}

function neutraliseHtml(original: string, report: Report): string {
  const html = original.replace(EXTERNAL_SCRIPT, (script, attributes: string) => {
    const url = parseHtmlAttributes(attributes).get('src')?.replace(/^\/\//, 'https://') ?? '';
    if (!/^https?:[^"<>]+$/.test(url)) return script;
    report('element', script);
    return `<a href="${url}">${url}</a>`;
  });
  if (/^\s*<script\b[\s\S]*<\/script>\s*$/i.test(html)) {
    report('element', html.trim());
    return fenced(html.trim(), 'html');
  }
  // A code block keeps a listing readable, because its braces need no escapes.
  const listing = PLAIN_LISTING.exec(html)?.[1];
  if (listing?.includes('{')) return fenced(decodeHtmlEntities(listing).trimEnd());
  const withSafeTags = html
    .replace(STYLE_SHEET, (sheet) => {
      report('style', sheet);
      return '';
    })
    .replace(OPENING_TAG, (tag) => neutraliseTag(tag, report));
  reportBraces(withSafeTags, report);
  return escapeStatements(withSafeTags, report)
    .replaceAll(/<(\/?)([^\s/<>]+)/g, (start, slash: string, name: string) => {
      if (!RUNNABLE_ELEMENT.test(name)) return start;
      if (slash === '') report('element', start);
      return `&lt;${start.slice(1)}`;
    })
    .replaceAll(/\\(?=\{)/g, characterReferenceOf)
    .replace(EXPRESSION_BRACE, characterReferenceOf);
}

interface NodeSource {
  /** The node's Markdown, in which its children are already neutralised. */
  readonly source: string;
  readonly childrenSource: string;
  /** Keeps new lines in the node's list item or quotation. */
  readonly indent: (lines: string) => string;
}

function neutraliseNode(
  node: MdastNode,
  { source, childrenSource, indent }: NodeSource,
  report: Report,
): string | undefined {
  if (node.type === 'text') {
    reportBraces(source, report);
    return source.replaceAll(/\\.|\{|<(?=[a-z])/gi, (match) => match.padStart(2, '\\'));
  }
  if (node.type === 'paragraph' || node.type === 'heading') return escapeStatements(source, report);
  if (node.type === 'html') {
    const html = neutraliseHtml(node.value, report);
    return html === node.value ? undefined : indent(html);
  }
  if (node.type === 'link' && isScriptUrl(node.url)) {
    report('attribute', node.url);
    return childrenSource;
  }
  // In a bare URL, the backslash before a brace would become part of the address.
  if (node.type === 'link' && !source.startsWith('[') && source.includes('{'))
    return `[${childrenSource}](${formatUrl(node.url.replaceAll('{', '%7B'))})`;
  if (!/[{<]/.test(source)) return undefined;
  // MDX has no indented code, and ends inline code at a line that is an expression or a tag.
  if (node.type === 'code' && !/^ {0,3}(?:```|~~~)/.test(source)) return indent(fenced(node.value));
  if (node.type === 'inlineCode') return source.replaceAll(/\n[\s>]*/g, ' ');
  return undefined;
}

/** Makes an article's body safe as Markdown and as MDX. Call it after every other change. */
export function neutraliseCode(body: string, wasMdx = false): ConversionResult {
  const warnings: ImportWarning[] = [];
  const report: Report = (kind, detail) => {
    // Readers would see code in place of its result.
    const makesDraft = kind === 'element' || (kind === 'mdx' && wasMdx);
    warnings.push({ message: MESSAGES[kind], detail, makesDraft });
  };
  const tree = markdownToMdast(body, { features: { frontmatter: false } });
  const text = rewriteNodes<MdastNode>(body, tree, (node, childrenSource, source) => {
    const indent = (lines: string): string =>
      lines.replaceAll('\n', `\n${continuationPrefixAt(body, node.position?.start.offset ?? 0)}`);
    return neutraliseNode(node, { source, childrenSource, indent }, report);
  });
  // Markdown, MDX and HTML disagree in many corner cases, so their parsers check the result.
  return canRun(text)
    ? { text: fenced(body), warnings: [{ message: MESSAGES.post, makesDraft: true }] }
    : { text, warnings };
}
