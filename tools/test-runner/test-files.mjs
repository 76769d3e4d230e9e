// Finds the stages that `npm test -- PATH` needs.
import { readdirSync } from 'node:fs';

/** @param {string} file */
function stageOf(file) {
  if (file.endsWith('.spec.ts')) return 'browser';
  return /\/(?:budgets|built)\//.test(file) ? 'budgets' : 'unit';
}

/**
 * @param {string} path a test file, a folder or part of a name, with forward slashes
 * @returns {string[]} the stage of each test file that matches
 */
export function stagesForPath(path) {
  return readdirSync(new URL('../../tests', import.meta.url), { recursive: true, encoding: 'utf8' })
    .map((name) => `tests/${name.replaceAll('\\', '/')}`)
    .filter((file) => /\.(?:test|spec)\.tsx?$/.test(file) && file.includes(path))
    .map(stageOf);
}
