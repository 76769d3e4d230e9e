// The plugins recognise built-in components by name. An author's component can have the same name,
// so it has a prefix while they run.
import { defineHastPlugin, defineMdastPlugin, type MdastNode } from 'satteri';
import { ownNamesOf, walk, type MdxNode } from '#authoring';

const PREFIX = 'Own:';

export const hideOwnNamesPlugin = defineMdastPlugin({
  name: 'hide-own-names',
  before(root, context) {
    const names = ownNamesOf(root as MdxNode).filter((name) => /^[A-Z]/.test(name));
    for (const node of names.length > 0 ? walk<MdastNode>(root) : []) {
      if (node.type !== 'mdxJsxFlowElement' && node.type !== 'mdxJsxTextElement') continue;
      if (names.includes(node.name ?? ''))
        context.setField<typeof node, 'name'>(node, 'name', PREFIX + node.name);
    }
  },
});

const restoreName = <Tag extends { readonly name: string | null }>(tag: Tag): Tag | undefined =>
  tag.name?.startsWith(PREFIX) ? { ...tag, name: tag.name.slice(PREFIX.length) } : undefined;

export const restoreOwnNamesPlugin = defineHastPlugin({
  name: 'restore-own-names',
  mdxJsxFlowElement: { filter: [], visit: restoreName },
  mdxJsxTextElement: { filter: [], visit: restoreName },
});
