import { walk, type MdxNode } from '../mdx.ts';
import { spanOf } from '../text/rewrite.ts';
import { sourceOf, type SilentChange } from './source.ts';

const STYLES: Readonly<Record<string, { readonly name: string; readonly tag: string }>> = {
  emphasis: { name: 'italics', tag: 'em' },
  strong: { name: 'bold text', tag: 'strong' },
  delete: { name: 'strikethrough', tag: 'del' },
};

/** A formatted phrase, with the rest of the words that its two markers touch. */
interface Phrase {
  readonly before: string;
  readonly marker: string;
  readonly content: string;
  readonly after: string;
}

/**
 * The signs that a marker is part of a number, name or pattern. Only Latin letters count, because
 * languages such as Chinese have no spaces around emphasis.
 */
const LITERAL_SIGNS: readonly ((phrase: Phrase) => boolean)[] = [
  // PROGRA~1 and 5~10. Strikethrough normally has two tildes.
  ({ marker }) => marker === '~',
  // 2*3*4, (a)*(b)*(c) and $_.Name
  ({ before }) => /[A-Za-z\d)%$]$/.test(before),
  // *.log or E00*.log, and __init__.py
  ({ after }) => /^(?:[A-Z\d]|\.[a-z\d*])/.test(after),
  // *.log or SG*old, but not the start of a word, as in **R**edundant
  ({ content, after }) => /^[a-z]/.test(after) && /[^A-Za-z]/.test(content),
  // *.*, 10.0.*.* and */*
  ({ content }) => /^[./\\:,;-]+$/.test(content),
  // f(*, a) or f(a, *)
  ({ content }) => /^[,)\]]/.test(content),
  // /var/*/logs/*
  ({ before, content }) => /[./\\]$/.test(before) && /^[./\\]/.test(content),
  // Get-*Cluster*
  ({ before, marker, content }) =>
    marker === '*' && /^[A-Z][a-z]+-$/.test(before) && /^[A-Z]\w*$/.test(content),
];

const MAX_WORD_LENGTH = 60;

function phraseOf(node: MdxNode, body: string): Phrase {
  const [from, to] = spanOf(node);
  const source = sourceOf(node, body);
  const marker = source.slice(0, node.type === 'strong' || source.startsWith('~~') ? 2 : 1);
  return {
    before: /[^\s|>]*$/.exec(body.slice(Math.max(0, from - MAX_WORD_LENGTH), from))?.[0] ?? '',
    marker,
    content: source.slice(marker.length, -marker.length),
    after: /^[^\s|<]*/.exec(body.slice(to, to + MAX_WORD_LENGTH))?.[0] ?? '',
  };
}

/** Finds the asterisks, tildes and underscores that were probably not meant as formatting. */
export function findLostSymbols(tree: MdxNode, body: string): SilentChange[] {
  return [...walk(tree)].flatMap((node) => {
    const style = STYLES[node.type];
    if (!style) return [];
    const phrase = phraseOf(node, body);
    if (!LITERAL_SIGNS.some((hasSign) => hasSign(phrase))) return [];
    const { before, marker, after } = phrase;
    const text = `${before}${sourceOf(node, body)}${after}`.replaceAll(/\s+/g, ' ');
    const symbol = marker.charAt(0);
    // In a Windows path, an escape would look like another separator.
    const escapeAdvice = text.includes('\\') ? '' : `, or write \\${symbol} for each ${symbol}`;
    const message = `Markdown reads ${marker} in "${text}" as the start and end of ${style.name}, and does not show it; put the text in backticks${escapeAdvice} (for ${style.name}, use <${style.tag}>)`;
    return [{ offset: spanOf(node)[0], message }];
  });
}
