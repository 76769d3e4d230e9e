// The server of `npm start`.
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { findFreePort } from '../../support/free-port.ts';

test('the preview serves a URL without its last slash, and Markdown as UTF-8', async () => {
  const port = String(await findFreePort());
  const args = ['src/cli/astro.mjs', 'preview', '--ignore-lock', '--port', port];
  const server = execa(process.execPath, args, { reject: false });
  onTestFinished(() => void server.kill());
  const get = (path: string) => fetch(`http://127.0.0.1:${port}/${path}`);
  await expect.poll(() => get(''), { timeout: 120_000 }).toMatchObject({ status: 200 });

  const article = 'articles/single-copy-clusters';
  expect((await get(article)).status).toBe(200);
  const markdown = await get(`${article}/index.md`);
  expect(markdown.status).toBe(200);
  expect(markdown.headers.get('Content-Type')).toBe('text/markdown; charset=utf-8');
  expect((await get('missing.md')).status).toBe(404);
});
