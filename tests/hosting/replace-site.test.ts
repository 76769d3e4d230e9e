import {
  mkdirSync,
  mkdtempSync,
  promises,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { hostingIntegration } from '../../src/hosting/index.ts';
import {
  buildIdentityOf,
  rejectOtherFiles,
  replaceSiteWithNewBuild,
} from '../../src/hosting/replace-site.ts';

function newFolder(): string {
  const root = mkdtempSync(join(tmpdir(), 'site-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  return root;
}

function oldSiteAndBuild() {
  const root = newFolder();
  const built = join(root, 'built');
  const site = join(root, 'dist');
  for (const folder of [join(built, 'articles'), join(site, '.git')])
    mkdirSync(folder, { recursive: true });
  writeFileSync(join(built, 'index.html'), 'new');
  writeFileSync(join(site, 'index.html'), 'old');
  writeFileSync(join(site, 'gone.html'), 'old');
  return { root, built, site };
}

/** Makes a file refuse to move a number of times, as Windows does while another program reads it. */
function lock(file: string, refusals: number): void {
  const { rename } = promises;
  let attempts = 0;
  const spy = vi.spyOn(promises, 'rename').mockImplementation(async (from, to) => {
    if (from === file && attempts++ < refusals)
      throw Object.assign(new Error(`EPERM: ${file}`), { code: 'EPERM' });
    await rename(from, to);
  });
  onTestFinished(() => spy.mockRestore());
}

test.each([0, 3])(
  'the build replaces the old site and keeps .git, after %i refused moves',
  async (refusals) => {
    const { root, built, site } = oldSiteAndBuild();
    lock(join(site, 'index.html'), refusals);
    await replaceSiteWithNewBuild(built, site, '', 0);
    expect(readdirSync(site).sort()).toEqual([
      '.git',
      '.published-files',
      'articles',
      'index.html',
    ]);
    expect(readFileSync(join(site, 'index.html'), 'utf8')).toBe('new');
    expect(readdirSync(root)).toEqual(['dist']);
  },
);

test.each(['site', 'built'] as const)(
  'the whole old site stays if a file of the %s folder remains locked',
  async (name) => {
    const folders = oldSiteAndBuild();
    const file = join(folders[name], 'index.html');
    lock(file, Infinity);
    await expect(replaceSiteWithNewBuild(folders.built, folders.site, '', 0)).rejects.toThrow(file);
    expect(readdirSync(folders.site).sort()).toEqual(['.git', 'gone.html', 'index.html']);
    expect(readFileSync(join(folders.site, 'index.html'), 'utf8')).toBe('old');
  },
);

test.each([
  ['built', 'built'],
  ['built', '.'],
  ['built', 'built/dist'],
  ['nothing', 'built'],
])('the source %s and the target %s are rejected, and the page is kept', async (built, site) => {
  const root = newFolder();
  for (const name of ['built', 'nothing']) mkdirSync(join(root, name));
  const page = join(root, 'built/index.html');
  writeFileSync(page, 'whole');
  await expect(replaceSiteWithNewBuild(join(root, built), join(root, site))).rejects.toThrow(
    join(root, site),
  );
  expect(readFileSync(page, 'utf8')).toBe('whole');
});

test('a file that no build wrote stops the next build from replacing the folder', async () => {
  const { root, built, site } = oldSiteAndBuild();
  await replaceSiteWithNewBuild(built, site);
  for (const path of ['.DS_Store', '.git/HEAD']) writeFileSync(join(site, path), '');
  expect(() => rejectOtherFiles(site, root)).not.toThrow();
  writeFileSync(join(site, 'CNAME'), '');
  expect(() => rejectOtherFiles(site, root)).toThrow('CNAME');
});

test('after a change of URL, only the project’s own dist is replaced', async () => {
  const { root, built, site } = oldSiteAndBuild();
  const [before, after] = ['https://a.test/', 'https://b.test/'].map((url) =>
    buildIdentityOf(site, root, { url }),
  );
  await replaceSiteWithNewBuild(built, site, before);
  expect(() => rejectOtherFiles(site, root, after)).not.toThrow();
  expect(() => rejectOtherFiles(site, newFolder(), before)).not.toThrow();
  expect(() => rejectOtherFiles(site, newFolder(), after)).toThrow(site);
});

test('without a record, only the project’s own dist is replaced', () => {
  const { root, site } = oldSiteAndBuild();
  expect(() => rejectOtherFiles(site, root)).not.toThrow();
  expect(() => rejectOtherFiles(site, newFolder())).toThrow('gone.html');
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
