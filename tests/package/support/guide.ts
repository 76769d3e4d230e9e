import { readFileSync } from 'node:fs';

export const guide: string = readFileSync('docs/elsewhere/api.md', 'utf8');

export const otherSitesGuide: string = readFileSync('docs/elsewhere/other-sites.md', 'utf8');

/** Returns the first code block in a language. */
export function codeBlock(language: string, markdown: string = guide): string {
  const [, code] = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 's').exec(markdown) ?? [];
  if (!code) throw new Error(`The guide has no ${language} block.`);
  return code;
}
