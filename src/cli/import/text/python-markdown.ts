import { markdownToMdast, type MdastNode } from 'satteri';
import { capitalised } from '#helpers';
import { rewriteNodes, transformOutsideCodeFences } from '#authoring';
import type { SourceSite } from '../types.ts';

/** Matches an indented code block whose first line names its language: `:::sh` or `#!sh`. */
const CODE_WITH_LANGUAGE =
  /(?<=^\n?|\n[ \t]*\n)([ \t]*)( {4}|\t)(?::::|#!)([\w+#-]+)(?:[ \t]+hl_lines=.*)?[ \t]*((?:(?:\n[ \t]*)*\n\1\2.*)+)/g;

/** Converts the indented code blocks of Pelican's syntax highlighter to fenced code. */
export function convertPelicanCodeBlocks(text: string): string {
  return transformOutsideCodeFences(text, (piece) =>
    piece.replace(
      CODE_WITH_LANGUAGE,
      (_whole, outerIndent: string, indent: string, language: string, lines: string) => {
        const code = lines.replaceAll(`\n${outerIndent}${indent}`, `\n${outerIndent}`);
        const fence = (code.match(/`{3,}/g) ?? []).reduce(
          (longest, run) => (run.length < longest.length ? longest : `${run}\``),
          '```',
        );
        return `${outerIndent}${fence}${language}${code}\n${outerIndent}${fence}`;
      },
    ),
  );
}

const hasExtension = ({ settings }: SourceSite, name: string): boolean =>
  JSON.stringify(settings['markdown_extensions'] ?? '').includes(`pymdownx.${name}`);

/** Matches formulas, URLs, tags and footnote references, in which carets are not markup. */
const NOT_PROSE =
  /(\$[^$\s][^$\n]*\$|\\\(.*?\\\)|\]\([^)\n]*\)|https?:\/\/\S+|<[a-z][^>\n]*>|\[\^[^\]\n]*\]|\\.)/;

const keysToHtml = (_whole: string, keys: string): string =>
  keys
    .split('+')
    .map((key) => `<kbd>${capitalised(key)}</kbd>`)
    .join('+');

/** Converts `x^2^`, `^^inserted^^` and `++ctrl+c++` if the MkDocs site enables their extensions. */
export function convertCaretsAndKeys(text: string, site: SourceSite): string {
  const hasCaret = hasExtension(site, 'caret');
  const hasKeys = hasExtension(site, 'keys');
  const convert = (prose: string): string => {
    const withKeys = hasKeys
      ? prose.replaceAll(/\+\+([\w-]+(?:\+[\w-]+)*)\+\+/g, keysToHtml)
      : prose;
    if (!hasCaret) return withKeys;
    return withKeys
      .replaceAll(/\^\^([^\s^][^^\n]*)\^\^/g, '<ins>$1</ins>')
      .replaceAll(/\^([^\s^]+)\^/g, '<sup>$1</sup>');
  };
  return text
    .split(NOT_PROSE)
    .map((piece, index) => (index % 2 === 0 ? convert(piece) : piece))
    .join('');
}

/**
 * Stops text between single tildes, as in `H~2~O`, from being struck out. It becomes a subscript if
 * the MkDocs site enables that extension. Otherwise, the tildes are escaped if they start inside a
 * word or the site is MkDocs or Pelican. Other generators may have meant them as strikethrough.
 */
export function convertSingleTildes(text: string, site: SourceSite): string {
  if (!text.includes('~')) return text;
  const tree = markdownToMdast(text, { features: { frontmatter: false } });
  return rewriteNodes<MdastNode>(text, tree, ({ type, position }, content, source) => {
    if (type !== 'delete' || source.startsWith('~~')) return undefined;
    if (hasExtension(site, 'tilde') && !/\s/.test(content)) return `<sub>${content}</sub>`;
    const isInWord = /[\p{L}\p{N}]/u.test(text[(position?.start.offset ?? 0) - 1] ?? '');
    return isInWord || /^(?:mkdocs|pelican)$/.test(site.generator) ? `\\~${content}\\~` : undefined;
  });
}
