import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findInSources } from '#authoring';
import { postProcessSite } from '../../src/hosting/integration.ts';
import { createTempContent } from '../authoring/support/content.ts';

const SCRIPT = "// Counts visits.\nfetch('https://stats.example/visit');";

function buildPageWith(body: string): void {
  const content = createTempContent({
    'public/stats.js': SCRIPT,
    'site/stats.js': SCRIPT,
    'site/about/index.html': `<html><head><meta charset="utf-8"></head><body>${body}</body></html>`,
  });
  postProcessSite(join(content.root, 'site'), '/', {
    findInSources: (text) => findInSources(content, text),
  });
}

test('a blocked request stops the build with its file, its line and the setting', () => {
  expect(() => buildPageWith('<script src="/stats.js"></script>')).toThrow(
    /^public\/stats\.js:2: .*"connect-src: \[https:\/\/stats\.example\]"/,
  );
});

test('a script that is only a download may name other sites', () => {
  expect(() => buildPageWith('<a href="/stats.js">Download</a>')).not.toThrow();
});
