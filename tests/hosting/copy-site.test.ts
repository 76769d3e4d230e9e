import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { listFiles, RECORD_FILE } from '../../src/hosting/published-files.mjs';
import { createTempContent } from '../authoring/support/content.ts';

function projectWith(files: Record<string, string>) {
  const { root } = createTempContent({ 'dist/index.html': 'ours', ...files });
  const deploy = (...options: string[]) =>
    spawnSync(process.execPath, [resolve('hosting/copy-site.mjs'), 'www', ...options], {
      cwd: root,
      encoding: 'utf8',
    });
  return { root, www: join(root, 'www'), deploy };
}

test('a deployment deletes withdrawn pages, but keeps old assets and other files', () => {
  const { root, www, deploy } = projectWith({
    'dist/articles/withdrawn/index.html': '',
    'dist/assets/old.js': '',
    'www/articles/theirs.pdf': '',
  });
  expect(deploy().status).toBe(0);
  expect(readFileSync(join(www, RECORD_FILE), 'utf8')).not.toContain('withdrawn');
  for (const name of ['articles', 'assets']) rmSync(join(root, 'dist', name), { recursive: true });
  expect(deploy().status).toBe(0);
  expect(listFiles(www)).toEqual(['articles/theirs.pdf', 'assets/old.js', 'index.html']);
  expect(existsSync(join(www, 'articles/withdrawn'))).toBe(false);
});

test('another site’s file is replaced only with --overwrite', () => {
  const { www, deploy } = projectWith({ 'www/index.html': 'theirs', 'www/about.html': '' });
  expect(deploy()).toMatchObject({ status: 1, stderr: expect.stringContaining('index.html') });
  expect(readFileSync(join(www, 'index.html'), 'utf8')).toBe('theirs');
  expect(deploy('--overwrite').status).toBe(0);
  expect(readFileSync(join(www, 'index.html'), 'utf8')).toBe('ours');
  expect(listFiles(www)).toEqual(['about.html', 'index.html']);
});

test('a missing build does not withdraw the site', () => {
  const { root, www, deploy } = projectWith({});
  deploy();
  rmSync(join(root, 'dist/index.html'));
  expect(deploy().status).toBe(1);
  expect(listFiles(www)).toEqual(['index.html']);
});
