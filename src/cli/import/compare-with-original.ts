import { diffArrays } from 'diff';
import { markdownToMdast, type MdastNode } from 'satteri';
import { admonitionStyleOf } from '#authoring';
import { decodeHtmlEntities } from './plain-text.ts';
import { findLiteralText } from './text/literal-text.ts';
import { replaceAuthorComments, replaceEmojiShortcodes } from './text/markdown-dialects.ts';
import type { ImportReportEntry, Post, ImportWarning } from './types.ts';

/** Matches fenced code blocks and inline code. */
const CODE =
  /^[ \t>]*(`{3,}|~{3,})[^`\n]*(\n[\s\S]*?)^[ \t>]*\1|(?<!`)(`{1,3})(?!`)([^`\n]+)\3(?!`)/gm;

/** Patterns for markup that is never visible on the rendered page. */
const INVISIBLE_MARKUP: readonly RegExp[] = [
  // Matches link and image URLs, but not the quoted title after a URL, which readers can see.
  /(?<=\]\()(?:<[^>\n]*>|(?:\{[{%][\s\S]*?[%}]\}|[^\s()]|\([^\s()]*\))*)|(?<=\])\[(?:[^\]\n]|\n(?!\s*\n))*\]/g,
  /<!--[\s\S]*?-->|\{\/\*[\s\S]*?\*\/\}|\{\{\/\*[\s\S]*?\*\/\}\}/g,
  /\{%-?\s*comment\s*-?%\}[\s\S]*?\{%-?\s*endcomment\s*-?%\}/g,
  /\{::comment\}[\s\S]*?\{:\/(?:comment)?\}/g,
  // Wiki syntax: the target of a link that has its own text, image sizes and block IDs.
  /(?<=\[\[)[^\][|\n]+(?=\|)|(?<=!\[\[)[^\][|\n]+|\|\d+(?:x\d+)?(?=\])|#?\^[a-z\d-]{2,}[ \t]*(?=$|\]\])/gim,
  /<(script|style)\b[\s\S]*?<\/\1>/gi,
  /^(?:import\s+(?:[\w*{][^\n]*?\sfrom\s+)?['"][^'"\n]+['"]|export\s+(?:const|default)\b[^\n]*)/gm,
  /\{\{[^{}<%][^{}]*\}\}/g,
  // The language of an indented code block in Pelican.
  /^[ \t]+#![\w+#-]+$/gm,
  /:(?:fontawesome|material|octicons|simple)-[\w-]+:/g,
  /\{:{1,2}[^}\n]*\}|\{[ \t]*[.#=][^}\n]*\}/g,
  /\[!\w[\w-]*(?=[\s\]])|\[\^[^\]\n]*\]:?/g,
  /^[ \t]*:::[ \t]*(?:column|moniker|zone)[ \t]+[\w-]+=.*/gm,
  // List numbers and note delimiters. `TAGS` matches Microsoft Learn's tags, such as `:::code`.
  /^[ \t>]*(?:\d+[.)](?=\s)|:::+(?!(?:code|image|no-loc)\s+[\w-]+=)[ \t]*[\w-]*|(?:!!!|\?\?\?\+?|===)[+!]?[ \t]+[\w -]*)/gm,
  /^[ \t>]*\[[^\]\n]+\]:[ \t]*\n?[ \t]*(?:\{\{.*?\}\}|\{%.*?%\}|\S)+/gm,
];

/** Patterns for HTML and template tags. Each captures the tag's attributes. */
const TAGS: readonly RegExp[] = [
  /<(?!https?:|[^\s<>]+@)\/?[a-z][\w.:-]*((?:"[^"]*"|'[^']*'|\{[^}]*\}|[^<>"'{])*)>/gi,
  /\{\{[<%]([\s\S]*?)[>%]\}\}/g,
  /\{%([\s\S]*?)%\}/g,
  /\[\/?[a-z][\w-]+((?:\s+[\w-]+=(?:"[^"]*"|'[^']*'|[^\s\]]+))+)\s*\/?\]/gi,
  /\[\/[a-z][\w-]*()\]/gi,
  /:::no-loc(\s+text="[^"]*")\s*:::/g,
  /^[ \t]*:::[\w-]+((?:\s[\s\S]*?)?):::/gm,
];

/** Matches attributes whose values are shown to readers. */
const VISIBLE_ATTRIBUTES =
  /(?:^|\s)(?:alt|alt-text|title|caption|label|summary|text)=(?:"([^"]*)"|'([^']*)')/gi;

/** Matches a word. Scripts that do not use spaces are compared character by character. */
const WORD =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]|(?:(?![\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}])[\p{L}\p{N}])(?:(?![\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}])[\p{L}\p{M}\p{N}])*/gu;

const lineBreaksOf = (text: string): string => text.replace(/[^\n]/g, '');

/** Returns the text that readers see, preserving line numbers. */
function visibleText(text: string): string {
  const blankOut = (match: string): string => ` ${lineBreaksOf(match)}`;
  let remaining = replaceAuthorComments(
    replaceEmojiShortcodes(text, () => ' '),
    blankOut,
  );
  for (const pattern of INVISIBLE_MARKUP) remaining = remaining.replace(pattern, blankOut);
  for (const tag of TAGS) {
    remaining = remaining.replace(tag, (match: string, attributeText: string) => {
      // Ignore an image's title, which most generators fill with the file name.
      const attributes = /^<img\b/i.test(match)
        ? attributeText.replaceAll(/\stitle=/gi, ' data-')
        : attributeText;
      const visibleValues = [...attributes.matchAll(VISIBLE_ATTRIBUTES)].map(
        ([, doubleQuoted, singleQuoted]) => doubleQuoted ?? singleQuoted ?? '',
      );
      return ` ${visibleValues.join(' ').replaceAll('\n', ' ')} ${lineBreaksOf(match)}`;
    });
  }
  return decodeHtmlEntities(remaining);
}

/** Returns the visible words of Markdown or HTML with their line numbers. Code counts as text. */
function wordsOf(text: string, firstLine = 1): { word: string; line: number }[] {
  const withPlainCode = text.replace(
    CODE,
    (_whole, _fence, block?: string, _mark?: string, inlineCode = '') =>
      (block ?? inlineCode).replaceAll(/[^\p{L}\p{M}\p{N}\n]/gu, ' '),
  );
  return visibleText(withPlainCode)
    .split('\n')
    .flatMap((line, index) =>
      (line.normalize('NFKC').toLowerCase().match(WORD) ?? []).map((word) => ({
        word,
        line: firstLine + index,
      })),
    );
}

/** A sequence of words that is in the original post but not in the converted text. */
interface MissingWords {
  readonly line: number;
  readonly words: string;
}

/** The maximum number of words to quote. The report also gives the line number. */
const MAX_QUOTED_WORDS = 12;

/** Returns the words of the original that appear nowhere in the converted text. */
export function findWordsLostInConversion(
  source: string,
  converted: string,
  firstLine = 1,
): MissingWords[] {
  // In Markdown, `\<` is a literal "<" and does not start a tag.
  const sourceWords = wordsOf(source, firstLine);
  const convertedWords = wordsOf(converted.replaceAll('\\<', ' '));
  const missingCounts = new Map<string, number>();
  for (const { word } of sourceWords) missingCounts.set(word, (missingCounts.get(word) ?? 0) + 1);
  for (const { word } of convertedWords)
    missingCounts.set(word, (missingCounts.get(word) ?? 0) - 1);
  // Most posts lose no words, so skip the expensive diff for them.
  if ([...missingCounts.values()].every((count) => count <= 0)) return [];
  const changes = diffArrays(sourceWords, convertedWords, {
    comparator: (a, b) => a.word === b.word,
  });
  return changes.flatMap(({ value, removed }) => {
    const missing = value.filter(({ word }) => {
      const count = missingCounts.get(word) ?? 0;
      if (removed) missingCounts.set(word, count - 1);
      return removed && count > 0;
    });
    const words = missing.slice(0, MAX_QUOTED_WORDS).map(({ word }) => word);
    if (missing.length > MAX_QUOTED_WORDS) words.push('…');
    return missing[0] ? [{ line: missing[0].line, words: words.join(' ') }] : [];
  });
}

/** Unconverted markup that readers would see, with its line number. */
interface UnconvertedMarkup {
  readonly line: number;
  readonly markup: string;
}

/** Patterns for other generators' syntax that would appear as plain text. */
const UNCONVERTED_IN_TEXT: readonly RegExp[] = [
  /\{\{.*?(?:\}\}|$)|\{%.*?(?:%\}|$)/gm,
  /\{:.*?\}|\{[ \t]*[.#=][\w-][^}\n]*\}/g,
  /^[ \t]*(?::::+.*|(?:!!!|\?\?\?\+?|===)[+!]?[ \t].*|;?-{1,2}8<-{1,2}.*)$/gm,
  /\[![\w-]+[^\]]*\]?/g,
  /\[\/?[a-z][\w-]+(?:\s+[\w-]+=(?:"[^"]*"|'[^']*'|[^\s\]]+))+\s*\/?\]|\[\/[a-z][\w-]*\]/gi,
  /\[\[?_?TOC_?\]\]?/g,
  /^#{2,6}[^\s#!].*$/gm,
  /`{3,}.*|~{3,}.*|\*\*|\$\$/g,
  // Definition lists, abbreviations, formulas, wiki links and wiki comments.
  /^:[ \t]+\S.*|^\*\[[^\]\n]+\]:.*|\\[([].+?\\[)\]]|\$[^$\n]*[\\^_][^$\n]*\$/gm,
  /!?\[\[(?!\s)[^\][\n]+\]\]|%%/g,
  // Subscripts, superscripts, inserted text, keyboard keys and inline footnotes.
  /~[\w+-]+~|\^[\w+-]+\^|\^\^\w[^^\n]*\^\^|\+\+[\w-]+(?:\+[\w-]+)*\+\+|\^\[[^\]\n]+\]/g,
  /&(?:amp|lt|gt|quot|nbsp|#\d+);/g,
];

/** Matches Markdown that would appear as plain text inside an HTML block. */
const UNCONVERTED_IN_HTML =
  /```.*|\*\*[^*\n]+\*\*|(?<!`)`[^`\n]+`(?!`)|!?\[[^\]\n]+\]\([^)\n]+\)|^#{1,6} .*$/gm;
const MDX_COMMENT = /\{\/\*/g;

/** True if the markup is a supported note delimiter, such as `:::tip`, `!!! tip` or `[!TIP]`. */
function isNote(markup: string): boolean {
  const [, name] = /^(?::::+|\[!|!!!|\?\?\?\+?)[ \t]*([\w-]*)/.exec(markup) ?? [];
  return name === '' || (name !== undefined && admonitionStyleOf(name) !== undefined);
}

function unconvertedMarkupInNode(
  node: MdastNode,
  isBlock: boolean,
  isFirst = true,
): UnconvertedMarkup[] {
  if (node.type === 'text' || node.type === 'html') {
    const start = node.position?.start.line ?? 1;
    const patterns =
      node.type === 'text'
        ? UNCONVERTED_IN_TEXT
        : isBlock
          ? [MDX_COMMENT, UNCONVERTED_IN_HTML]
          : [MDX_COMMENT];
    // Prefixing U+2060 (word joiner) stops `^` from matching text that follows a link or emphasis.
    const text = `${isFirst ? '' : '\u2060'}${node.value}`.replace(
      /<(pre|script|style)\b[\s\S]*?<\/\1>|<!--[\s\S]*?-->/gi,
      (match) => match.replace(/[^\n]/g, ''),
    );
    return patterns
      .flatMap((pattern) => [...text.matchAll(pattern)])
      .filter(({ 0: markup }) => !isNote(markup.trim()))
      .map(({ 0: markup, index }) => ({
        line: start + text.slice(0, index).split('\n').length - 1,
        markup: markup.trim(),
      }));
  }
  const isInline = /^(?:paragraph|heading|tableCell)$/.test(node.type);
  return 'children' in node
    ? node.children.flatMap((child, index) =>
        unconvertedMarkupInNode(child, isBlock && !isInline, index === 0 || !isInline),
      )
    : [];
}

/** Returns the markup outside code that the article's page would show as plain text. */
export function findUnconvertedMarkup(article: string): UnconvertedMarkup[] {
  return unconvertedMarkupInNode(markdownToMdast(article), true);
}

/** The problems found by a comparison, located in the original post or in the article. */
interface ComparisonResult {
  readonly postWarnings: readonly ImportWarning[];
  readonly articleEntries: readonly ImportReportEntry[];
}

const MISSING_TEXT_MESSAGE = 'The converted article is missing text from the original post';
const UNCONVERTED_MESSAGE = 'Some markup could not be converted and will appear as plain text';

/**
 * Compares an article with its original post. The check is independent of the conversion, so
 * anything the importer did not understand shows up as missing words or unconverted markup.
 */
export function compareWithOriginal(
  { source }: Post,
  article: string,
  path: string,
): ComparisonResult {
  const literals = findLiteralText(source.text);
  const unconverted = findUnconvertedMarkup(article).filter(
    ({ markup }) => !literals.some((literal) => literal.includes(markup)),
  );
  return {
    postWarnings: findWordsLostInConversion(source.text, article, source.line).map(
      ({ line, words }) => ({
        message: MISSING_TEXT_MESSAGE,
        detail: words,
        line,
      }),
    ),
    articleEntries: unconverted.map(({ line, markup }) => ({
      message: UNCONVERTED_MESSAGE,
      detail: markup,
      location: `${path}:${line}`,
    })),
  };
}
