import { capitalised } from '#helpers';
import { defineHastPlugin } from 'satteri';
import { hastElement, type HastContent, type HastElement } from './html.ts';
import { withoutPrompts } from './shell-prompts.ts';

/** The languages whose blocks are commands, with their labels. Commands wrap, and other blocks scroll. */
const COMMAND_LANGUAGES = new Map(
  Object.entries({
    PowerShell: ['powershell', 'ps', 'ps1'],
    Shell: ['sh', 'bash', 'zsh', 'shell', 'shellscript'],
    'Command Prompt': ['bat', 'batch', 'cmd'],
    SQL: ['sql'],
  }).flatMap(([label, languages]) => languages.map((language) => [language, label] as const)),
);

const TEXT_LANGUAGES = ['plaintext', 'text', 'txt'];
/** The other languages in which authors show a terminal session. */
const SESSION_LANGUAGES = new Set([...TEXT_LANGUAGES, 'plain', 'console', 'shellsession', 'pwsh']);

function labelOf(language: string): string {
  if (TEXT_LANGUAGES.includes(language)) return 'Text';
  const isAbbreviation = language.length <= 3 || /ml$|^json/.test(language);
  return isAbbreviation ? language.toUpperCase() : capitalised(language);
}

const textOf = (node: HastContent): string =>
  node.type === 'text'
    ? node.value
    : node.type === 'element'
      ? node.children.map(textOf).join('')
      : '';

const classesOf = ({ properties }: HastElement): string[] =>
  [properties['className'] ?? properties['class'] ?? []]
    .flat()
    .flatMap((name) => String(name).split(' '));

/** Splits a highlighted token at its spaces. Spaces and text in the default colour need no element. */
function piecesOf(token: HastContent): HastContent[] {
  const isColoured = token.type === 'element' && !classesOf(token).includes('tk-foreground');
  return (textOf(token).match(/\s+|\S+/g) ?? []).map((value) => {
    const text = { type: 'text', value } as const;
    return isColoured && value.trim() ? { ...token, children: [text] } : text;
  });
}

/** Wraps each word that a browser could break, such as `-Identity`, so that CSS can keep it whole. */
function keepWordsWhole(line: HastElement): HastElement {
  const children: HastContent[] = [];
  let word: HastContent[] = [];
  const endWord = (): void => {
    const canBreak = /\W/.test(word.map(textOf).join(''));
    const name = children.length === 0 ? 'word first' : 'word';
    children.push(...(canBreak ? [hastElement('span', { class: name }, word)] : word));
    word = [];
  };
  for (const piece of line.children.flatMap(piecesOf)) {
    if (textOf(piece).trim()) word.push(piece);
    else {
      endWord();
      children.push(piece);
    }
  }
  endWord();
  return { ...line, children };
}

function withWholeWords(node: HastContent): HastContent {
  if (node.type !== 'element') return node;
  return classesOf(node).includes('line')
    ? keepWordsWhole(node)
    : { ...node, children: node.children.map(withWholeWords) };
}

/** The hyphens that begin an option, and the character after them. */
const OPTION_START = /(?<!\S)(--?\w)/;

/** Stops a line from ending after the hyphen of an option in inline code, such as `-Name`. */
export const inlineCodePlugin = defineHastPlugin({
  name: 'inline-code',
  element: {
    filter: ['code'],
    visit(node, context) {
      const [text, another] = node.children;
      if (text?.type !== 'text' || another || !OPTION_START.test(text.value)) return;
      const pieces = text.value
        .split(OPTION_START)
        .map((piece, index) =>
          index % 2 ? hastElement('span', { class: 'word' }, [piece]) : piece,
        );
      const { children } = hastElement('code', {}, pieces);
      context.replaceNode(node, { ...node, children });
    },
  },
});

/**
 * Puts each code block under a bar with its title or language. A script adds the Copy button, which
 * copies `data-copy` if the block has prompts.
 */
export const codeBlocksPlugin = defineHastPlugin({
  name: 'code',
  element: {
    filter: ['pre'],
    visit(node, context) {
      const { 'data-title': title, ...properties } = node.properties;
      const language = String(properties['dataLanguage'] ?? 'text');
      const commandLabel = COMMAND_LANGUAGES.get(language);
      const bar =
        typeof title === 'string'
          ? hastElement('p', { class: 'code-bar' }, [title])
          : hastElement('p', { class: 'code-bar', 'data-search-ignore': '' }, [
              commandLabel ?? labelOf(language),
            ]);
      const commands =
        commandLabel || SESSION_LANGUAGES.has(language) ? withoutPrompts(textOf(node)) : undefined;
      const block = {
        ...node,
        properties: { tabindex: '0', ...properties, ...(commands && { 'data-copy': commands }) },
      };
      context.replaceNode(
        node,
        commandLabel
          ? hastElement('div', { class: 'code command' }, [bar, withWholeWords(block)])
          : hastElement('div', { class: 'code' }, [bar, block]),
      );
    },
  },
});
