import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { createTempContent } from '../authoring/support/content.ts';

const oldest = Number(/\d+/.exec(manifest.engines.node)?.[0]);

/** Runs a script in an empty project, with a Node that reports another version. */
function runAs(version: string, script: string) {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  const args = ['--import', `data:text/javascript,${pretend}`, resolve(script)];
  return spawnSync(process.execPath, args, { cwd: createTempContent({}).root, encoding: 'utf8' });
}

test.each(['setup/main.mjs', 'prepare.mjs', 'astro.mjs', 'check-content.ts', 'import.ts'])(
  '%s refuses an older Node, and names both versions',
  (script) => {
    const older = `${oldest - 1}.9.0`;
    const { status, stdout, stderr } = runAs(older, `src/cli/${script}`);
    expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
    expect(stderr).toContain(older);
    expect(stderr).toContain(` ${oldest} `);
  },
);

test.each([oldest, oldest + 1])('Node %i is accepted', (major) => {
  expect(runAs(`${major}.0.0`, 'src/cli/setup/require-node.mjs').status).toBe(0);
});

test('version managers and hosts, which read .nvmrc, get a supported Node', () => {
  expect(Number.parseInt(readFileSync('.nvmrc', 'utf8'), 10)).toBeGreaterThanOrEqual(oldest);
});
