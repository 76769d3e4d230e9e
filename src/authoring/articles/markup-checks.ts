import { markdownToHast, type HastNode } from 'satteri';
import { didYouMean } from '#model/schema';
import { stripFrontMatter } from '../front-matter.ts';
import type { Problem } from '../problems.ts';
import { findUnclosedTag } from './html.ts';
import { locationOfNode, walk, plainTextOfNode, type MdxNode } from './mdx.ts';
import { ADMONITION_NAMES, admonitionStyleOf } from './text/admonitions.ts';
import { parserOptions } from './text/syntax.ts';
import type { ArticleFile } from './types.ts';

const NOTE_SYNTAXES = [/^\[!([\w-]+)/, /^:::+ *([\w-]+)/, /^(?:!!!|\?\?\?\+?) +([\w-]+)/];

function unknownNoteMessage(paragraph: MdxNode, isQuoted: boolean): string | undefined {
  const text = plainTextOfNode(paragraph);
  const name = NOTE_SYNTAXES.slice(isQuoted ? 0 : 1)
    .map((pattern) => pattern.exec(text)?.[1])
    .find((found) => found !== undefined);
  if (name === undefined || admonitionStyleOf(name) !== undefined) return undefined;
  return `"${name}" is not a note type, so the markup will appear as plain text; ${didYouMean(name, ADMONITION_NAMES, ADMONITION_NAMES.length)}`;
}

/** Returns the lines of note markers that are inside a blockquote but do not start it. */
function mergedNoteLines(tree: MdxNode): number[] {
  const quotes = [...walk(tree)].filter(({ type }) => type === 'blockquote');
  const openings = new Set(quotes.map(({ children }) => children?.[0]));
  const paragraphs = new Set(
    quotes.flatMap((quote) => [...walk(quote)].filter(({ type }) => type === 'paragraph')),
  );
  return [...paragraphs].flatMap((paragraph) =>
    (paragraph.children ?? []).flatMap(({ type, value = '', position }, childIndex) => {
      if (type !== 'text' || !position) return [];
      const canStartWithMarker = childIndex === 0 && !openings.has(paragraph);
      return value.split('\n').flatMap((text, index) => {
        const isMarker = admonitionStyleOf(/^\[!(\w+)\]/.exec(text)?.[1] ?? '') !== undefined;
        return isMarker && (index > 0 || canStartWithMarker) ? position.start.line + index : [];
      });
    }),
  );
}

/** Reports unclosed callouts (`:::note`), and callout markup that would appear as plain text. */
export function noteProblems(file: ArticleFile, tree: MdxNode | null): Problem[] {
  const unclosed = file.unclosedNoteLines.map((line) => ({
    file: file.path,
    line,
    column: 1,
    message: 'this note is not closed; add ::: on its own line after the note',
    canPreview: true,
  }));
  const unknownNotes = [...(tree ? walk(tree) : [])].flatMap((node) =>
    (node.children ?? []).flatMap((child) => {
      if (child.type !== 'paragraph') return [];
      const message = unknownNoteMessage(child, node.type === 'blockquote');
      return message === undefined
        ? []
        : [{ ...locationOfNode(file, child), message, canPreview: true }];
    }),
  );
  const merged = (tree ? mergedNoteLines(tree) : []).map((line) => ({
    ...locationOfNode(file, { position: { start: { line, column: 1 } } }),
    message:
      'this note will appear as part of the note or quotation above it; add a blank line before the note',
    canPreview: true,
  }));
  return [...unclosed, ...unknownNotes, ...merged];
}

export const commentProblems = (file: ArticleFile): Problem[] =>
  file.commentErrors.map(({ message, ...start }) => ({
    ...locationOfNode(file, { position: { start } }),
    message,
    canPreview: true,
  }));

/** Matches the elements whose content is not displayed as text, or only on request. */
const HIDING_TAG =
  /<(?:audio|canvas|details|dialog|iframe|noscript|object|script|select|style|svg|template|textarea|title|video|xmp)\b/i;
/** A marker appended to an article to test whether the end of the text is visible. */
const END_MARKER = '\uE002';

function elementsAroundMarker(node: HastNode): string[] | undefined {
  if ('value' in node) return String(node.value).includes(END_MARKER) ? [] : undefined;
  if (!('children' in node)) return undefined;
  const found = node.children.map(elementsAroundMarker).find((names) => names !== undefined);
  return found && node.type === 'element' ? [node.tagName, ...found] : found;
}

/** Reports an unclosed element that hides the rest of a Markdown article. */
export function unclosedTagProblems(file: ArticleFile, tree: MdxNode): Problem[] {
  if (file.format !== 'md' || !HIDING_TAG.test(file.text)) return [];
  const text = `${stripFrontMatter(file.text)}\n\n${END_MARKER}\n`;
  const names = elementsAroundMarker(
    markdownToHast(text, parserOptions({ frontmatter: false, rawHtml: true })),
  );
  const name = names?.find((each) => HIDING_TAG.test(`<${each}`));
  if (name === undefined || file.commentErrors.length > 0) return [];
  const unclosedNode = findUnclosedTag(tree, name);
  // An unclosed tag on the last line is harmless if there are no footnotes for it to hide.
  const linesBelow = file.text.split('\n').slice(unclosedNode?.position?.start.line);
  if (linesBelow.join('').trim() === '' && !file.text.includes('[^')) return [];
  const message = `<${name}> is not closed, so it hides the rest of the article; close it with </${name}>, or put a placeholder in backticks`;
  return [{ ...locationOfNode(file, unclosedNode ?? {}), message, canPreview: true }];
}
