// Entry point of npm run import, which converts posts from another blog into articles.
import './setup/require-node.mjs';
import { join } from 'node:path';
import { importPosts } from './import/import-command.ts';
import { createProgressReporter } from './progress.ts';
import { printCommandResult } from './command-result.ts';

const root = join(import.meta.dirname, '..', '..');
printCommandResult(
  importPosts(process.argv.slice(2), root, createProgressReporter(process.stderr)),
);
