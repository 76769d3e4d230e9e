import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { omittedPagePaths, unpublishedLinkMatcher } from '#authoring';
import { readSiteFiles } from '#hosting';
import { removeOmittedPages } from '../../src/hosting/unpublished-pages.ts';

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'omit-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const USED = ['own', 'shown', 'linked', 'framed', 'renamed', 'exercises/set'];
const UNUSED = ['unused', 'guide-only', 'exercises/unset'];
const embedPath = (name: string) => `embed/${name}/index.html`;
const SITE = {
  'index.html': `<section data-simulation="renamed" data-scenario="shown"></section>
    <a href="/embed/linked/#run=1">x</a><iframe src="/embed/framed"></iframe><p data-exercise="set"></p>`,
  'authors/index.html': '<section data-scenario="guide-only"></section>',
  'embed/by-the-owner.html': '<p>A file from public.</p>',
  ...Object.fromEntries(
    [...USED, ...UNUSED].map((name) => [
      embedPath(name),
      `<p data-embedded data-scenario="${name}"></p>`,
    ]),
  ),
};
const pathsIn = (folder: string) => readSiteFiles(folder).map(({ path }) => path);

test('by default, every page is published', () => {
  const folder = folderWith(SITE);
  removeOmittedPages(folder, {});
  expect(pathsIn(folder)).toEqual(Object.keys(SITE).toSorted());
  expect(omittedPagePaths({ root: folder })).toEqual([]);
});

test('an embedded page stays if it is the owner’s, or if a published page uses it', () => {
  const folder = folderWith(SITE);
  removeOmittedPages(folder, { omittedPaths: ['/authors/'], embeddedScenarios: ['own'] });
  expect(pathsIn(folder)).toEqual(
    ['index.html', 'embed/by-the-owner.html', ...USED.map(embedPath)].toSorted(),
  );
  expect(existsSync(join(folder, 'authors'))).toBe(false);
});

test.each([
  ['/authors/', true],
  ['/authors', true],
  ['/authors/components/do/#attributes', true],
  ['/authors/a-page-of-the-owner/', false],
  ['/archive/', false],
])('with the author guide omitted, %s is unpublished: %s', (url, expected) => {
  const root = folderWith({ 'content/site.yaml': 'omit: [author-guide]' });
  expect(unpublishedLinkMatcher({ root })(url)).toBe(expected);
});
