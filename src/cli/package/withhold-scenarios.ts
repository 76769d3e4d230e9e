import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findWithheldContent, type ContentFolder } from '#authoring';

const HEADING =
  '# "npm pack" rewrites the lines below: only unpublished articles use these files.\n';

/** Keeps the scenarios that the site leaves out from being packed. */
export function withholdScenarios(content: ContentFolder): void {
  const file = join(content.root, 'content/scenarios/.npmignore');
  const { scenarios } = findWithheldContent(content);
  const previous = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  if (previous === undefined && scenarios.length === 0) return;
  const [ownersLines = ''] = previous?.split(`\n${HEADING}`) ?? [];
  const lines = scenarios.map((name) => `/${name}.y*ml\n`);
  writeFileSync(file, `${ownersLines}\n${HEADING}${lines.join('')}`);
}
