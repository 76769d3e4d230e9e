import { readFileSync } from 'node:fs';

/** Returns the first code block in this language from a Markdown file. */
export function exampleIn(path: string, language: string): string {
  const block = new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\`$`, 'ms');
  return block.exec(readFileSync(path, 'utf8'))?.[1] ?? '';
}

/** The manual's example, exactly as a reader would copy it. */
export const DOCUMENTED_ISLAND = {
  'content/components/PowerOff.tsx': exampleIn('docs/writing/own-components.md', 'tsx'),
  'content/articles/my-island.mdx': exampleIn('docs/writing/own-components.md', 'mdx'),
};
