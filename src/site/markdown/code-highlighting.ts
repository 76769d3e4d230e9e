import { defineMdastPlugin } from 'satteri';

interface CodeElement {
  readonly properties: Record<string, unknown>;
}

interface TransformerContext {
  addClassToHast(element: CodeElement, name: string): unknown;
}

/**
 * A Shiki transformer that replaces the inline colours of the `css-variables` theme with classes
 * such as `tk-keyword`. Each `style` attribute would need a hash in the security policy.
 */
export const tokenClassTransformer = {
  name: 'colours as classes',
  /** Disables Shiki's 500 ms limit per line, which would make output depend on machine load. */
  preprocess(_code: string, options: { tokenizeTimeLimit?: number | undefined }): void {
    options.tokenizeTimeLimit = 0;
  },
  pre(element: CodeElement): void {
    delete element.properties['style'];
  },
  span(this: TransformerContext, element: CodeElement): void {
    const { style } = element.properties;
    if (typeof style !== 'string') return;
    const token = /--astro-code-(?:token-)?([a-z-]+)/.exec(style)?.[1];
    if (token !== undefined) this.addClassToHast(element, `tk-${token}`);
    delete element.properties['style'];
  },
};

interface MetaContext {
  readonly meta: { metaString?: string };
}

const HIGHLIGHTED_LINES = /(?:^|\s)\{([\d\s,-]+)\}|\bhl_lines\s*=\s*["'[]*([\d\s,"'-]+)/;

/** True if a line is in the ranges given in the meta string, such as `{1,3-4}`. */
function isHighlightedLine(metaString: string, line: number): boolean {
  const match = HIGHLIGHTED_LINES.exec(metaString);
  return ((match?.[1] ?? match?.[2])?.match(/\d+(?:\s*-\s*\d+)?/g) ?? []).some((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return line >= first && line <= last;
  });
}

/** A private-use character that delimits the meta string. */
const META_DELIMITER = '\uE000';

/** Copies a fence's options (`title="…"`) into its code, so that they survive HTML parsing. */
export const preserveCodeMetaPlugin = defineMdastPlugin({
  name: 'preserve-code-meta',
  code(node, context) {
    if (node.lang === 'math') return;
    context.setField(
      node,
      'value',
      `${META_DELIMITER}${node.meta ?? ''}${META_DELIMITER}${node.value}`,
    );
  },
});

/**
 * A Shiki transformer that applies a code block's meta string: `title="server.js"`, and lines to
 * highlight as `{1,3-4}` or in the Hugo and MkDocs form `hl_lines="1 3-4"`.
 */
export const codeMetaTransformer = {
  name: 'code-titles-and-highlighted-lines',
  preprocess(this: MetaContext, code: string): string {
    const [, metaString = '', text = code] = code.split(META_DELIMITER);
    this.meta.metaString = metaString;
    return text;
  },
  pre(this: MetaContext, element: CodeElement): void {
    const title = /\btitle=(["'])(.*?)\1/.exec(this.meta.metaString ?? '')?.[2];
    if (title) element.properties['data-title'] = title;
  },
  line(this: MetaContext & TransformerContext, element: CodeElement, line: number): void {
    if (isHighlightedLine(this.meta.metaString ?? '', line)) this.addClassToHast(element, 'marked');
  },
};
