import { defineHastPlugin } from 'satteri';

const DASH_BEFORE_WORD = /–([a-z]\w*)/gi;
/** An option follows white space or starts a line, and may be in brackets or quotation marks. */
const BEFORE_OPTION = /(?:^|\s)[\p{Ps}\p{Pi}]*$/u;

/**
 * Restores the hyphens of an option such as `--force`, which smart punctuation turns into a dash. It
 * runs after the headings have their IDs, so that it does not change an anchor.
 */
export const commandOptionsPlugin = defineHastPlugin({
  name: 'command-options',
  text(node, context) {
    const parent = node.value.includes('–') ? context.parent(node) : undefined;
    // Smart punctuation leaves code unchanged, so a dash there is the author's.
    if (!parent || (parent.type === 'element' && parent.tagName === 'code')) return undefined;
    const sibling = parent.children[(context.indexOf(node) ?? 0) - 1];
    const siblingText = sibling ? context.textContent(sibling) : '';
    const value = node.value.replace(DASH_BEFORE_WORD, (match, word: string, offset: number) => {
      const startsWord = BEFORE_OPTION.test(siblingText + node.value.slice(0, offset));
      return startsWord && context.source.includes(`--${word}`) ? `--${word}` : match;
    });
    return value === node.value ? undefined : { type: 'text', value };
  },
});
