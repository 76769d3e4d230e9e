import { readFileSync } from 'node:fs';

export const guide: string = readFileSync('docs/embedding-and-api.md', 'utf8');

/** Returns the first code block in a language. */
export function codeBlock(language: string, markdown: string = guide): string {
  const [, code] = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 's').exec(markdown) ?? [];
  if (!code) throw new Error(`The guide has no ${language} block.`);
  return code;
}
