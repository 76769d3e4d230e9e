// Compiles and runs the documented programs against the built package, as a user would.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { buildLibrary } from '../../src/cli/package/build-library.ts';
import { runTool } from '../../src/cli/tools/run-tool.ts';

const guide = readFileSync('docs/embedding-and-api.md', 'utf8');
const folder = mkdtempSync(join(tmpdir(), 'consumer-'));
const node = (...args: string[]): string =>
  execFileSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });

function codeBlock(markdown: string, language: string): string {
  const [, code] = new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 's').exec(markdown) ?? [];
  if (!code) throw new Error(`The guide has no ${language} block.`);
  return code;
}

beforeAll(async () => {
  const installed = join(folder, 'node_modules/pull-the-plug');
  for (const path of ['package.json', 'src/scenarios'])
    cpSync(path, join(installed, path), { recursive: true });
  await buildLibrary(join(installed, 'lib'));
  symlinkSync(resolve('node_modules/preact'), join(folder, 'node_modules/preact'), 'junction');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'failover.ts'), codeBlock(guide, 'js'));
  const island = codeBlock(readFileSync('docs/own-components.md', 'utf8'), 'tsx');
  writeFileSync(join(folder, 'PowerOff.tsx'), island);
  cpSync('tests/package/support/reference.ts.txt', join(folder, 'reference.ts'));
});
afterAll(() => rmSync(folder, { recursive: true }));

test('the examples and the reference compile in strict mode', async () => {
  const options = '--noEmit --strict --module nodenext --jsx react-jsx --jsxImportSource preact';
  const args = [...options.split(' '), 'failover.ts', 'PowerOff.tsx', 'reference.ts'];
  expect(await runTool('tsc', args, { folder })).toEqual({ code: 0, output: '' });
});

test('the example prints the documented output, and the reference runs', () => {
  const documented = codeBlock(guide, 'text');
  expect(node('failover.ts').slice(0, documented.length)).toBe(documented);
  expect(node('reference.ts')).toBe('true\n');
});

test.each(['pull-the-plug', 'pull-the-plug/scenarios'])('%s exports what is documented', (name) => {
  const section = guide.split(`### \`${name}\`\n`)[1]?.split('\n#')[0] ?? '';
  const documented = section.matchAll(/(?<=^\| `)\w+(?=\()|(?<=`)\w+Error(?=`)/gm);
  const exported = node('-p', `Object.keys(require('${name}')).join(' ')`).trim().split(' ');
  expect(new Set(exported)).toEqual(new Set([...documented].map(([word]) => word)));
});
