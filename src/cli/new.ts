// Entry point of npm run new:article and npm run new:scenario, which create a valid starter file.
import { join } from 'node:path';
import { findTerm, defaultTopics, readGlossary, today, writeEditorFiles } from '#authoring';
import { createContentFile } from './new/create-content.ts';
import { printCommandResult } from './command-result.ts';

const [kind, ...args] = process.argv.slice(2);
if (kind !== 'article' && kind !== 'scenario') {
  throw new Error('Usage: node src/cli/new.ts article|scenario "Title"');
}
const root = join(import.meta.dirname, '..', '..');
writeEditorFiles({ root });
const { terms } = readGlossary({ root });
const term = (findTerm(terms, 'quorum disk') ?? terms[0])?.term;
printCommandResult(
  createContentFile(kind, args, { root, day: today(), ...defaultTopics({ root }), term }),
);
