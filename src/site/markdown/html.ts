import { defineHastPlugin, type HastNode } from 'satteri';

export type HastElement = Extract<HastNode, { type: 'element' }>;
export type HastContent = HastElement['children'][number];

/** Creates a HAST element. Attributes use their HTML names. */
export function hastElement(
  tagName: string,
  properties: Readonly<Record<string, string | boolean>>,
  children: readonly (HastContent | string)[],
): HastElement {
  return {
    type: 'element',
    tagName,
    properties: { ...properties },
    children: children.map((child) =>
      typeof child === 'string' ? { type: 'text', value: child } : child,
    ),
  };
}

type JsxElementNode = Extract<HastNode, { type: 'mdxJsxFlowElement' | 'mdxJsxTextElement' }>;

/** Astro leaves out these attributes of media, frames and scripts if their value is empty. */
const BOOLEAN_ATTRIBUTE =
  /^(?:allowfullscreen|async|autoplay|controls|default|defer|loop|muted|playsinline)$/i;

/** Converts an HTML tag in MDX to a HAST element. Returns undefined for components. */
function asElement({
  name,
  attributes,
  children,
}: Readonly<JsxElementNode>): HastElement | undefined {
  if (!name || !/^[a-z][a-z0-9]*$/.test(name)) return undefined;
  const properties: Record<string, string | boolean> = {};
  for (const attribute of attributes) {
    if (attribute.type !== 'mdxJsxAttribute') return undefined;
    const { value } = attribute;
    if (typeof value === 'object' && value !== null) return undefined;
    properties[attribute.name === 'className' ? 'class' : attribute.name] =
      BOOLEAN_ATTRIBUTE.test(attribute.name) || (value ?? '');
  }
  return hastElement(name, properties, children);
}

/** Converts HTML in MDX to plain elements, so that later plugins treat MDX and Markdown alike. */
export const jsxToHtmlPlugin = defineHastPlugin({
  name: 'html',
  mdxJsxFlowElement: { filter: [], visit: (node) => asElement(node) },
  mdxJsxTextElement: { filter: [], visit: (node) => asElement(node) },
});
