import { languageAliasNames, languageNames } from '@shikijs/langs';
import { didYouMeanIfClose } from '#model/schema';
import type { Problem } from '../../problems.ts';
import { locationOfNode, walk, type MdxNode } from '../mdx.ts';
import type { ArticleFile } from '../types.ts';

/** The names that Astro and Shiki accept although they have no grammar. */
const SPECIAL_LANGUAGES = ['text', 'txt', 'plain', 'plaintext', 'ansi', 'math'];

const LANGUAGES: readonly string[] = [
  ...SPECIAL_LANGUAGES,
  ...languageNames,
  ...languageAliasNames,
];

function hintFor(language: string): string {
  const [, nameBeforeOptions = ''] = /^([^{]+)\{/.exec(language) ?? [];
  if (LANGUAGES.includes(nameBeforeOptions)) return `add a space after "${nameBeforeOptions}"`;
  // Among hundreds of names, an unrelated one is often close by chance.
  const candidates = LANGUAGES.filter((name) => name[0] === language[0]?.toLowerCase());
  return (
    didYouMeanIfClose(language, candidates) ??
    'use "text", or a language listed at https://shiki.style/languages'
  );
}

/** Warns about code blocks in a language that the syntax highlighter does not know. */
export function codeLanguageWarnings(tree: MdxNode, file: ArticleFile): Problem[] {
  return [...walk(tree)].flatMap((node) => {
    const { type, lang } = node;
    if (type !== 'code' || !lang || LANGUAGES.includes(lang)) return [];
    const message = `"${lang}" is not a known code language, so this block is not highlighted; ${hintFor(lang)}`;
    return [{ ...locationOfNode(file, node), message, isWarning: true }];
  });
}
