import { markdownToMdast, type MdastNode } from 'satteri';
import { walk } from '#authoring';
import type { PostMetadata } from './post-metadata.ts';
import { escapeUnknownTags } from './text/unknown-tags.ts';
import type { Post } from './types.ts';

const MAX_DESCRIPTION_LENGTH = 300;

/** Matches the start of a paragraph that is an image, a note marker or other markup. */
const NOT_PROSE = /^(?:[!:|]|\\?\{|\[!|\$\$|(?:i|&#105;)mport )/;
const CODE_OR_TEMPLATE_TAG = /(`[^`]*`)|\{[:%{][^}]*\}+/g;

/** Returns the text that a node displays, without the text of its children. */
function ownTextOf(node: MdastNode): string {
  if (node.type === 'text' || node.type === 'inlineCode') return node.value;
  if (node.type === 'image') return node.alt ?? '';
  return node.type === 'break' || (node.type === 'html' && /^<br\b/i.test(node.value)) ? ' ' : '';
}

/** Returns the first paragraph as plain text. Lists and quotations are used as a last resort. */
function firstParagraphOf(markdown: string): string {
  const tree = markdownToMdast(markdown, { features: { frontmatter: false } });
  for (const node of [...('children' in tree ? tree.children : []), ...walk(tree)]) {
    if (node.type !== 'paragraph') continue;
    if (NOT_PROSE.test(markdown.slice(node.position?.start.offset))) continue;
    const text = [...walk<MdastNode>(node)].map(ownTextOf).join('').replaceAll(/\s+/g, ' ').trim();
    if (text !== '') return text;
  }
  return '';
}

/** Shortens a long text to whole sentences or, failing that, to whole words. */
function shorten(text: string): string {
  if (text.length <= MAX_DESCRIPTION_LENGTH) return text;
  const truncated = text.slice(0, MAX_DESCRIPTION_LENGTH - 1);
  return /^.*[.!?](?= )/.exec(truncated)?.[0] ?? `${truncated.replace(/\s+\S*$/, '')}…`;
}

/** Returns the post's summary as Markdown. Only a WordPress summary is already escaped. */
function summaryAsMarkdown({ sourceSite }: Post, summary: string): string {
  if (sourceSite.generator === 'wordpress') return summary;
  // Double each backslash outside inline code, so that a path such as \\SRV\share stays intact.
  const literal = summary.replaceAll(/(`[^`]*`)|\\/g, (_match, code?: string) => code ?? '\\\\');
  return escapeUnknownTags(literal).text;
}

/** Returns an article's description: the post's summary, its first sentences or its title. */
export function descriptionOf(
  post: Post,
  { description, title }: PostMetadata,
  body: string,
): string {
  const summary = description.replaceAll(CODE_OR_TEMPLATE_TAG, '$1');
  const text = firstParagraphOf(summaryAsMarkdown(post, summary)) || firstParagraphOf(body);
  return shorten(text) || title;
}
