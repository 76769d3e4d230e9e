import { satteri } from '@astrojs/markdown-satteri';
import { codeMetaTransformer, tokenClassTransformer, markdownOptions } from '#site';

const rendererOptions = {
  syntaxHighlight: 'shiki' as const,
  shikiConfig: {
    theme: 'css-variables' as const,
    transformers: [tokenClassTransformer, codeMetaTransformer],
  },
};

export async function htmlOf(text: string): Promise<string> {
  const renderer = await satteri(markdownOptions).createRenderer({ ...rendererOptions, image: {} });
  return (await renderer.render(text, { frontmatter: {} })).code.trim();
}

/** Compiles MDX and returns the module source. */
export async function moduleOf(text: string): Promise<string> {
  const renderer = await satteri(markdownOptions).createMdxRenderer?.(rendererOptions, {} as never);
  return (await renderer?.process(text, '/a.mdx', {}))?.code ?? '';
}
