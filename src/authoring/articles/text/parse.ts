import { markdownToMdast, mdxToMdast, type MdastNode } from 'satteri';
import type { ArticleFormat } from '../types.ts';
import { parserOptions } from './syntax.ts';

/** Parses text with the parser that the build uses. Returns undefined if the syntax is invalid. */
export function tryParseMarkdownOrMdx(text: string, format: ArticleFormat): MdastNode | undefined {
  try {
    return (format === 'md' ? markdownToMdast : mdxToMdast)(text, parserOptions());
  } catch {
    // The article check reports the syntax error.
    return undefined;
  }
}
