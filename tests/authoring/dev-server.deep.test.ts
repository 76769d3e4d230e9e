// Runs the dev server on a copy of the site to check that it follows changes to articles.
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startDevServer } from './support/dev-server.ts';
import { copyProject } from './support/project-copy.ts';

/** The timeout only stops a hung test. */
const POLLING = { timeout: 90_000, interval: 250 };

const article = (title: string, text: string): string =>
  `---\ntitle: ${title}\ndescription: A sample.\ndate: 2020-01-01\n---\n${text}\n`;

test('the dev server follows changes to articles, pages and settings', async () => {
  const root = copyProject();
  const { url, stop } = await startDevServer(root);
  onTestFinished(stop);
  const articlePath = (name: string): string => join(root, 'content/articles', name);
  const fetchArticle = async (slug: string): Promise<string> => {
    const response = await fetch(`${url}articles/${slug}/`);
    return `${response.status} ${await response.text()}`;
  };
  const waitForPage = async (slug: string, expected: string | RegExp): Promise<void> => {
    await expect.poll(() => fetchArticle(slug), POLLING).toMatch(expected);
  };

  writeFileSync(articlePath('plain.md'), article('Plain', 'First wording.'));
  writeFileSync(articlePath('rich.mdx'), article('First title', 'Text in MDX.'));
  await waitForPage('plain', 'First wording.');
  await waitForPage('rich', 'Text in MDX.');

  writeFileSync(articlePath('plain.md'), article('Plain', 'Second [wording](/missing.pdf).'));
  await waitForPage('plain', /plain\.md:\d+:\d+: there is no file.*Second /s);
  writeFileSync(articlePath('rich.mdx'), article('Second title', 'Text in MDX.'));
  await waitForPage('rich', 'Second title');

  renameSync(articlePath('rich.mdx'), articlePath('renamed.mdx'));
  await waitForPage('renamed', /^200 .*Text in MDX\./s);
  await waitForPage('rich', /^404 /);
  await waitForPage('plain', 'articles/renamed/');

  rmSync(articlePath('renamed.mdx'));
  await waitForPage('renamed', /^404 /);
  await waitForPage('plain', /^200 (?!.*articles\/renamed\/)/s);

  mkdirSync(join(root, 'content/pages'), { recursive: true });
  writeFileSync(join(root, 'content/pages/about.md'), '---\ntitle: About\n---\nA new page.\n');
  await waitForPage('../about', /^200 .*A new page\./s);
  writeFileSync(join(root, 'content/site.yaml'), 'name: Renamed\n');
  await waitForPage('../about', 'About · Renamed');
});
