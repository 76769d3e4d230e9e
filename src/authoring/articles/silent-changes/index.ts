// Reports text that is valid Markdown, but that would not be published as the author typed it.
import { stripFrontMatter } from '../../front-matter.ts';
import type { Problem } from '../../problems.ts';
import { locationOfNode, offsetToLineAndColumn, type MdxNode } from '../mdx.ts';
import { tryParseMarkdownOrMdx } from '../text/parse.ts';
import type { ArticleFile } from '../types.ts';
import { findLostBackslashes } from './backslashes.ts';
import { findLostSymbols } from './lost-symbols.ts';
import { findBrokenTables } from './tables.ts';
import { findUnparsedLinks } from './unparsed-links.ts';

const CHECKS = [findLostBackslashes, findLostSymbols, findBrokenTables, findUnparsedLinks];

/** Uses the build's parser, because the MDX parser has no tables, strikethrough or footnotes. */
export function silentChangeProblems(file: ArticleFile): Problem[] {
  const body = stripFrontMatter(file.text);
  // A pipe that splits code in a table can be the cause of invalid MDX, so fall back to Markdown.
  const tree: unknown =
    tryParseMarkdownOrMdx(body, file.format) ?? tryParseMarkdownOrMdx(body, 'md');
  if (!tree) return [];
  return CHECKS.flatMap((check) => check(tree as MdxNode, body)).map(({ offset, message }) => ({
    ...locationOfNode(file, { position: { start: offsetToLineAndColumn(body, offset) } }),
    message,
    canPreview: true,
  }));
}
