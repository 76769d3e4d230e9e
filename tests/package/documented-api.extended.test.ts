// Compiles and runs the documented programs against the built package, as a user would.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { rolldown } from 'rolldown';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildLibrary } from '../../src/cli/package/build-library.ts';
import { runTool } from '../../src/cli/tools/run-tool.ts';
import { codeBlock, guide } from './support/guide.ts';

const folder = mkdtempSync(join(tmpdir(), 'consumer-'));
const node = (...args: string[]): string =>
  execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });

const ENTRY_POINTS = ['pull-the-plug', 'pull-the-plug/scenarios'];
const sectionOf = (entryPoint: string): string =>
  guide.split(`### \`${entryPoint}\`\n`)[1]?.split('\n### ')[0] ?? '';

function importDocumentedTypes(entryPoint: string): string {
  const types = sectionOf(entryPoint).match(/(?<=^\| `)[A-Z]\w+/gm);
  return `import type { ${types?.join()} } from '${entryPoint}';`;
}

beforeAll(async () => {
  const installed = join(folder, 'node_modules/pull-the-plug');
  for (const path of ['package.json', 'src/scenarios'])
    cpSync(path, join(installed, path), { recursive: true });
  await buildLibrary(join(installed, 'lib'));
  symlinkSync(resolve('node_modules/preact'), join(folder, 'node_modules/preact'), 'junction');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'failover.ts'), codeBlock('js'));
  const island = codeBlock('tsx', readFileSync('docs/writing/own-components.md', 'utf8'));
  writeFileSync(join(folder, 'PowerOff.tsx'), island);
  writeFileSync(join(folder, 'types.ts'), ENTRY_POINTS.map(importDocumentedTypes).join('\n'));
  cpSync('tests/package/support/reference.ts.txt', join(folder, 'reference.ts'));
});
afterAll(() => rmSync(folder, { recursive: true }));

test('the examples and the reference compile in strict mode', async () => {
  const options = '--noEmit --strict --module nodenext --jsx react-jsx --jsxImportSource preact';
  const args = [...options.split(' '), 'failover.ts', 'PowerOff.tsx', 'reference.ts', 'types.ts'];
  expect(await runTool('tsc', args, { folder })).toEqual({ code: 0, output: '' });
});

test('the example prints the documented output, and the reference runs', () => {
  const documented = codeBlock('text');
  expect(node('failover.ts').slice(0, documented.length)).toBe(documented);
  expect(node('reference.ts')).toBe('true\n');
});

test('the main entry point imports nothing from Node, so it works in a browser', async () => {
  const input = join(folder, 'node_modules/pull-the-plug/lib/index.js');
  const bundle = await rolldown({ input, platform: 'browser', treeshake: false });
  const { output } = await bundle.generate();
  expect(output[0].imports).toEqual([]);
});

test.each(ENTRY_POINTS)('%s exports what is documented', (name) => {
  const documented = sectionOf(name).matchAll(/(?<=^\| `)\w+(?=\()|(?<=`)\w+Error(?=`)/gm);
  const exported = node('-p', `Object.keys(require('${name}')).join(' ')`).trim().split(' ');
  expect(new Set(exported)).toEqual(new Set([...documented].map(([word]) => word)));
});
