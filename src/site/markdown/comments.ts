import { defineHastPlugin } from 'satteri';

export const removeCommentsPlugin = defineHastPlugin({
  name: 'remove-comments',
  comment: (node, context) => context.removeNode(node),
});
