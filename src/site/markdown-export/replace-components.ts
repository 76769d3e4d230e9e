import { createProcessor } from '@mdx-js/mdx';
import { isJsxElement, rewriteNodes, transformOutsideCodeFences } from '#authoring';
import type { MdxNode } from '#authoring';
import type { WidgetUsage } from '#widgets/widget.ts';

/** Callbacks that convert components and links when an article is exported as Markdown. */
export interface MarkdownReplacements {
  readonly component: (usage: WidgetUsage) => string;
  readonly link: (url: string) => string;
  /** The source format. In plain Markdown (`md`), "<" does not start a component. */
  readonly format?: 'mdx' | 'md';
}

/** True for MDX comments, expressions and imports, which are omitted from the export. */
const isMdxScript = ({ type }: MdxNode): boolean =>
  /^mdx(?:Flow|Text)Expression$|^mdxjsEsm$/.test(type);

/** True for an MDX component. HTML elements are excluded, because they stay in the export. */
const isComponent = (node: MdxNode): boolean =>
  isJsxElement(node) && /^[A-Z]/.test(node.name ?? '');

function widgetUsageOf({ name, attributes = [] }: MdxNode): Omit<WidgetUsage, 'childrenMarkdown'> {
  const stringAttributes = attributes.flatMap(({ name: key, value }) =>
    key !== undefined && typeof value === 'string' ? [[key, value] as const] : [],
  );
  return { name: name ?? '', attributes: Object.fromEntries(stringAttributes) };
}

/** Indents a multi-line replacement so that it stays inside its list item. */
const indentReplacement = ({ type, position }: MdxNode, text: string): string =>
  type === 'mdxJsxTextElement'
    ? text
    : text.replaceAll('\n', `\n${' '.repeat((position?.start.column ?? 1) - 1)}`);

/**
 * Converts MDX to plain Markdown by replacing components and link URLs, and by removing comments and
 * extra blank lines. All other text is kept exactly as written. Throws if the text is not valid MDX.
 */
export function replaceComponents(
  text: string,
  { component, link, format = 'mdx' }: MarkdownReplacements,
): string {
  // The parser's types cover every Markdown extension, but only the common fields are needed.
  const tree: unknown = createProcessor({ format }).parse(text);
  const markdown = rewriteNodes(text, tree as MdxNode, (node, childrenMarkdown, nodeMarkdown) => {
    if (isMdxScript(node)) return '';
    if (isComponent(node))
      return indentReplacement(node, component({ ...widgetUsageOf(node), childrenMarkdown }));
    if (node.url === undefined) return undefined;
    // Replace the URL only after the text or label, which may contain the same string.
    const end =
      node.type === 'link'
        ? nodeMarkdown.indexOf(childrenMarkdown) + childrenMarkdown.length
        : nodeMarkdown.search(/\][(:]/);
    return nodeMarkdown.slice(0, end) + nodeMarkdown.slice(end).replace(node.url, link(node.url));
  });
  return `${transformOutsideCodeFences(markdown, (prose) => prose.replace(/\n{3,}/g, '\n\n')).trim()}\n`;
}
