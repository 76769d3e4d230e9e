import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { hostingIntegration } from '../../src/hosting/index.ts';
import { replaceSiteWithNewBuild } from '../../src/hosting/replace-site.ts';

function newFolder(): string {
  const root = mkdtempSync(join(tmpdir(), 'site-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return root;
}

test('replaceSiteWithNewBuild replaces the old site with the new build and keeps .git', () => {
  const root = newFolder();
  const built = join(root, 'built');
  const site = join(root, 'dist');
  for (const folder of [join(built, 'articles'), join(site, '.git')])
    mkdirSync(folder, { recursive: true });
  writeFileSync(join(built, 'index.html'), 'new');
  writeFileSync(join(site, 'index.html'), 'old');
  writeFileSync(join(site, 'gone.html'), 'old');
  replaceSiteWithNewBuild(built, site);
  expect(readdirSync(site).sort()).toEqual(['.git', 'articles', 'index.html']);
  expect(readFileSync(join(site, 'index.html'), 'utf8')).toBe('new');
  expect(existsSync(built)).toBe(false);
});

test.each([
  ['built', 'built'],
  ['built', '.'],
  ['built', 'built/dist'],
  ['nothing', 'built'],
])('the source %s and the target %s are rejected, and the page is kept', (built, site) => {
  const root = newFolder();
  for (const name of ['built', 'nothing']) mkdirSync(join(root, name));
  const page = join(root, 'built/index.html');
  writeFileSync(page, 'whole');
  expect(() => replaceSiteWithNewBuild(join(root, built), join(root, site))).toThrow(
    join(root, site),
  );
  expect(readFileSync(page, 'utf8')).toBe('whole');
});

test('the Astro integration sets outDir through updateConfig without mutating the configuration', () => {
  const root = pathToFileURL(`${newFolder()}/`);
  const outDir = new URL('dist/', root);
  const updates: object[] = [];
  const setUp = hostingIntegration().hooks['astro:config:setup'] as (options: object) => void;
  setUp({
    command: 'build',
    config: Object.freeze({ root, outDir }),
    updateConfig: (update: object) => updates.push(update),
  });
  expect(updates).toContainEqual(
    expect.objectContaining({ outDir: new URL('.astro/site/', root) }),
  );
});

test('Astro’s base setting is rejected at once, with the setting that replaces it', () => {
  const setUp = hostingIntegration().hooks['astro:config:setup'] as (options: object) => void;
  expect(() => setUp({ command: 'build', config: { base: '/blog/' } })).toThrow(
    'content/site.yaml',
  );
});
