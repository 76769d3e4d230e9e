import { defineHastPlugin } from 'satteri';

const DASH_BEFORE_WORD = /(?<![\p{L}\p{N}])–([a-z]\w*)/giu;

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
    const value = node.value.replace(DASH_BEFORE_WORD, (match, word: string) =>
      context.source.includes(`--${word}`) ? `--${word}` : match,
    );
    return value === node.value ? undefined : { type: 'text', value };
  },
});
