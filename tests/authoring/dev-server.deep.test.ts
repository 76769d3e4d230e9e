// Runs the dev server on a copy of the site to check that it follows changes to articles.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { copyProject } from './support/project-copy.ts';

/** The timeout only stops a hung test. */
const POLLING = { timeout: 90_000, interval: 250 };

/** Starts the dev server on a free port and returns its URL. */
async function startDevServer(root: string): Promise<string> {
  const options = ['--host', '127.0.0.1', '--port', '0'];
  const server = spawn(process.execPath, ['src/cli/astro.mjs', 'dev', ...options], {
    cwd: root,
    env: {
      ...process.env,
      ASTRO_DISABLE_UPDATE_CHECK: 'true',
      NO_COLOR: '1',
      NODE_ENV: 'development',
      VITEST: '',
    },
  });
  const closed = once(server, 'close');
  onTestFinished(async () => {
    server.kill();
    await closed;
    rmSync(root, { recursive: true, force: true });
  });
  let output = '';
  for (const stream of [server.stdout, server.stderr])
    stream.on('data', (chunk) => (output += String(chunk)));
  await expect.poll(() => output, POLLING).toContain('watching for file changes');
  return /http:\/\/127\.0\.0\.1:\d+/.exec(output)?.[0] ?? '';
}

const article = (title: string, text: string): string =>
  `---\ntitle: ${title}\ndescription: A sample.\ndate: 2020-01-01\n---\n${text}\n`;

test('the dev server shows added, edited, renamed and deleted articles without a restart', async () => {
  const root = copyProject();
  const url = await startDevServer(root);
  const articlePath = (name: string): string => join(root, 'content/articles', name);
  const fetchArticle = async (slug: string): Promise<string> => {
    const response = await fetch(`${url}/articles/${slug}/`);
    return `${response.status} ${await response.text()}`;
  };
  const waitForPage = async (slug: string, expected: string | RegExp): Promise<void> => {
    await expect.poll(() => fetchArticle(slug), POLLING).toMatch(expected);
  };

  writeFileSync(articlePath('plain.md'), article('Plain', 'First wording.'));
  writeFileSync(articlePath('rich.mdx'), article('First title', 'Text in MDX.'));
  await waitForPage('plain', 'First wording.');
  await waitForPage('rich', 'Text in MDX.');

  writeFileSync(articlePath('plain.md'), article('Plain', 'Second wording.'));
  await waitForPage('plain', 'Second wording.');
  writeFileSync(articlePath('rich.mdx'), article('Second title', 'Text in MDX.'));
  await waitForPage('rich', 'Second title');

  renameSync(articlePath('rich.mdx'), articlePath('renamed.mdx'));
  await waitForPage('renamed', /^200 .*Text in MDX\./s);
  await waitForPage('rich', /^404 /);
  await waitForPage('plain', 'articles/renamed/');

  rmSync(articlePath('renamed.mdx'));
  await waitForPage('renamed', /^404 /);
  await waitForPage('plain', /^200 (?!.*articles\/renamed\/)/s);
});
