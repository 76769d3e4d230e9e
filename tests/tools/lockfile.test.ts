import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findLockfileProblems } from '../support/lockfile.ts';

const lock = (packages: object): string => JSON.stringify({ packages });
const tool = { optionalDependencies: { 'tool-darwin': '1.0.0' } };

test('a lockfile with all platform packages and no registry URLs is valid', () => {
  expect(
    findLockfileProblems(lock({ 'node_modules/tool': tool, 'node_modules/tool-darwin': {} })),
  ).toEqual([]);
});

test('a platform-specific package can be nested under the package that needs it, or hoisted', () => {
  const inner = 'node_modules/a/node_modules/tool';
  expect(
    findLockfileProblems(lock({ [inner]: tool, [`${inner}/node_modules/tool-darwin`]: {} })),
  ).toEqual([]);
  expect(
    findLockfileProblems(lock({ [inner]: tool, 'node_modules/a/node_modules/tool-darwin': {} })),
  ).toEqual([]);
  expect(findLockfileProblems(lock({ [inner]: tool, 'node_modules/tool-darwin': {} }))).toEqual([]);
  expect(
    findLockfileProblems(lock({ [inner]: tool, 'node_modules/b/node_modules/tool-darwin': {} })),
  ).toHaveLength(1);
});

test('a missing platform package is reported', () => {
  expect(findLockfileProblems(lock({ 'node_modules/tool': tool }))).toEqual([
    'node_modules/tool: tool-darwin is missing; use an older version of the package that needs it',
  ]);
});

test('a link to a project folder is not treated as a registry URL', () => {
  const link = { resolved: 'packages/local', link: true };
  expect(findLockfileProblems(lock({ 'node_modules/local': link }))).toEqual([]);
});

test('a registry URL is reported', () => {
  const problems = findLockfileProblems(
    lock({ 'node_modules/tool': { resolved: 'https://example.org' } }),
  );
  expect(problems).toEqual([expect.stringContaining('node_modules/tool: has a download URL')]);
});

test('the project’s lockfile has no problems', () => {
  expect(findLockfileProblems(readFileSync('package-lock.json', 'utf8'))).toEqual([]);
});
