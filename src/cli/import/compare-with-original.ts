import { diffArrays } from 'diff';
import { markdownToMdast, type MdastNode } from 'satteri';
import { admonitionStyleOf } from '#authoring';
import { decodeHtmlEntities } from './plain-text.ts';
import { findLiteralText } from './text/literal-text.ts';
import { replaceAuthorComments } from './text/hidden-text.ts';
import { replaceEmojiShortcodes, TOC_PLACEHOLDER } from './text/markdown-dialects.ts';
import type { Post, ImportWarning } from './types.ts';

/** Matches fenced code blocks and inline code. */
const CODE =
  /^[ \t>]*(`{3,}|~{3,})[^`\n]*(\n[\s\S]*?)^[ \t>]*\1|(?<!`)(`{1,3})(?!`)([^`\n]+)\3(?!`)/gm;

/** Patterns for markup that is never visible on the rendered page. */
const INVISIBLE_MARKUP: readonly RegExp[] = [
  TOC_PLACEHOLDER,
  // A link definition that serves as a comment: `[//]: # (…)`.
  /^[ \t>]*\[[^\]\n^]+\]:[ \t]*(?:#|<>)[ \t].*/gm,
  // Microsoft Learn's includes and layout blocks.
  /\[!(?:include|code[\w+#-]*)\s*\[[^\]]*\]\([^)]*\)\]|\[!div[^\]]*\]/gi,
  // Matches link and image URLs, but not the quoted title after a URL, which readers can see.
  /(?<=\]\()(?:<[^>\n]*>|(?:\{[{%][\s\S]*?[%}]\}|[^\s()]|\([^\s()]*\))*)|(?<=\])\[(?:[^\]\n]|\n(?!\s*\n))*\]/g,
  /<!--[\s\S]*?-->|\{\/\*[\s\S]*?\*\/\}/g,
  // Wiki syntax: the target of a link that has its own text, image sizes and block IDs.
  /(?<=\[\[)[^\][|\n]+(?=\|)|(?<=!\[\[)[^\][|\n]+|\|\d+(?:x\d+)?(?=\])|#?\^[a-z\d-]{2,}[ \t]*(?=$|\]\])/gim,
  /<(script|style)\b[\s\S]*?<\/\1>/gi,
  /^(?:import\s+(?:[\w*{][^\n]*?\sfrom\s+)?['"][^'"\n]+['"]|export\s+(?:const|default)\b[^\n]*)/gm,
  /\{\{[^{}<%][^{}]*\}\}/g,
  // The names of WordPress shortcodes for code and media.
  /\[([a-z]+)\](?=[\s\S]*?\[\/\1\])|\[[a-z]+(?=[ =]https?:[^\]]*\](?!\())/g,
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
  // These tags can be inside code or a word.
  const withPlainCode = text
    .replace(/\{%-?\s*(?:end)?raw\s*-?%\}|<\/?(?:span|font)\b[^>\n]*>/gi, '')
    .replace(CODE, (_whole, _fence, block?: string, _mark?: string, inlineCode = '') =>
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
  /!?\[\[(?!\s)[^\][\n]+\]\]|%%(?!~|[a-z]\b)/gi,
  // Subscripts, superscripts, inserted text, keyboard keys and inline footnotes.
  /~[\w+-]+~|\^[\w+-]+\^|\^\^\w[^^\n]*\^\^|\+\+[\w-]+(?:\+[\w-]+)*\+\+|\^\[[^\]\n]+\]/g,
  /&(?:amp|lt|gt|quot|nbsp|#\d+);|<!--/g,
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

function unconvertedMarkupInNode(node: MdastNode, isBlock: boolean, isFirst = true): string[] {
  if (node.type === 'text' || node.type === 'html') {
    const patterns =
      node.type === 'text'
        ? UNCONVERTED_IN_TEXT
        : isBlock
          ? [MDX_COMMENT, UNCONVERTED_IN_HTML]
          : [MDX_COMMENT];
    // Prefixing U+2060 (word joiner) stops `^` from matching text that follows a link or emphasis.
    const text = `${isFirst ? '' : '\u2060'}${node.value}`.replace(
      /<(pre|script|style)\b[\s\S]*?<\/\1>|<!--[\s\S]*?-->/gi,
      '',
    );
    return patterns
      .flatMap((pattern) => text.match(pattern) ?? [])
      .map((markup) => markup.trim())
      .filter((markup) => !isNote(markup));
  }
  const isInline = /^(?:paragraph|heading|tableCell)$/.test(node.type);
  return 'children' in node
    ? node.children.flatMap((child, index) =>
        unconvertedMarkupInNode(child, isBlock && !isInline, index === 0 || !isInline),
      )
    : [];
}

/** Returns the markup outside code that the article's page would show as plain text. */
export function findUnconvertedMarkup(article: string): string[] {
  return unconvertedMarkupInNode(markdownToMdast(article), true);
}

const MISSING_TEXT_MESSAGE = 'The converted article is missing text from the original post';
const UNCONVERTED_MESSAGE = 'Some markup could not be converted and will appear as plain text';

/**
 * Compares an article with its original post. The check is independent of the conversion, so
 * anything the importer did not understand shows up as missing words or unconverted markup.
 */
export function compareWithOriginal({ source, sourceSite }: Post, body: string): ImportWarning[] {
  const literals = findLiteralText(source.text);
  // Jekyll and Eleventy also run the tags inside code, so these may have hidden some of it.
  const conditions = /^(?:jekyll|eleventy)$/.test(sourceSite.generator)
    ? (body.match(/(?<!\\)\{%-?\s*(?:comment|if|unless)\b.*?%\}/g) ?? [])
    : [];
  const unconverted = [...findUnconvertedMarkup(body), ...conditions]
    .filter((markup) => !literals.some((literal) => literal.includes(markup)))
    .map((detail) => ({ message: UNCONVERTED_MESSAGE, detail }));
  const missing = findWordsLostInConversion(source.text, body, source.line).map(
    ({ line, words }) => ({ message: MISSING_TEXT_MESSAGE, detail: words, line }),
  );
  return [...missing, ...unconverted].map((warning) => ({ ...warning, makesDraft: true }));
}
