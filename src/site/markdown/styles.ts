import { defineHastPlugin, defineMdastPlugin, type MdastNode } from 'satteri';

/** Maps the alignment styles of table cells to classes. */
const ALIGNMENT_CLASSES: ReadonlyMap<unknown, string | null> = new Map([
  ['text-align: left', null],
  ['text-align: right', 'to-right'],
  ['text-align: center', 'centred'],
]);

/** Matches an opening tag with its name, or a whole script, which can quote tags. */
const SCRIPT_OR_TAG = /<script\b[\s\S]*?<\/script>|<([a-z][\w-]*)(?:"[^"]*"|'[^']*'|[^"'>])*>/gi;
const ATTRIBUTE = /([^\s=<>"'/]+)\s*=\s*("[^"]*"|'[^']*'|[^\s>]+)/g;

function withoutStyleAttributes(html: string): string {
  return html.replace(SCRIPT_OR_TAG, (tag, tagName?: string) => {
    if (tagName === undefined) return tag;
    return tag.replace(ATTRIBUTE, (attribute, name: string, value: string) => {
      const isAlignment = /^t[hd]$/i.test(tagName) && ALIGNMENT_CLASSES.has(value.slice(1, -1));
      return name.toLowerCase() === 'style' && !isAlignment ? '' : attribute;
    });
  });
}

type JsxElement = Extract<MdastNode, { type: 'mdxJsxFlowElement' | 'mdxJsxTextElement' }>;

/** Leaves components unchanged, and also tags that compute other attributes, which are the author's code. */
function withoutStyleProp<Element extends JsxElement>(node: Element): Element | undefined {
  const attributes = node.attributes.filter((each) => !('name' in each && each.name === 'style'));
  const isPlainHtml =
    /^[a-z][a-z\d]*$/.test(node.name ?? '') &&
    attributes.every(
      ({ type, value }) => type === 'mdxJsxAttribute' && typeof (value ?? '') === 'string',
    );
  return isPlainHtml && attributes.length < node.attributes.length
    ? { ...node, attributes }
    : undefined;
}

/**
 * Removes `style` attributes from an article's own HTML, and the content check warns about them. It
 * runs first, so that the styles of a plugin's output stay.
 */
export const removeStylesPlugin = defineMdastPlugin({
  name: 'remove-styles',
  html: (node, context) => context.setField(node, 'value', withoutStyleAttributes(node.value)),
  mdxJsxFlowElement: (node) => withoutStyleProp(node),
  mdxJsxTextElement: (node) => withoutStyleProp(node),
});

/** Turns the alignment of table cells into classes, which need no hash in the security policy. */
export const cellAlignmentPlugin = defineHastPlugin({
  name: 'cell-alignment',
  element: {
    filter: ['td', 'th'],
    visit(node, context) {
      const className = ALIGNMENT_CLASSES.get(node.properties['style']);
      if (className === undefined) return;
      context.setProperty(node, 'style', null);
      if (className) context.setProperty(node, 'className', [className]);
    },
  },
});
