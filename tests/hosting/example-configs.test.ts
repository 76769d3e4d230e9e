// The examples in the `hosting` folder must send the same headers as the project's own server.
import { readdirSync, readFileSync } from 'node:fs';
import { parse as parseToml } from 'smol-toml';
import { expect, test } from 'vitest';
import { parse as parseYaml } from 'yaml';
import { cacheRules, SECURITY_HEADERS, TEXT_CONTENT_TYPES } from '../../src/hosting/headers.ts';

const securityHeaderTexts = Object.entries(SECURITY_HEADERS).flat();
const contentTypes = Object.values(TEXT_CONTENT_TYPES);
const read = (name: string): string => readFileSync(`hosting/${name}`, 'utf8');

test.each([
  ['nginx.conf', [...securityHeaderTexts, cacheRules.immutable, cacheRules.revalidate]],
  ['apache.htaccess', [...securityHeaderTexts, ...Object.values(cacheRules)]],
  ['vercel.json', [...securityHeaderTexts, ...contentTypes, cacheRules.immutable]],
  ['web.config', [...securityHeaderTexts, ...contentTypes, ...Object.values(cacheRules)]],
  ['s3.sh', [...contentTypes, cacheRules.immutable, cacheRules.revalidate]],
])('%s contains the expected header values', (name, values) => {
  for (const value of values) expect(read(name)).toContain(value);
});

// https://github.com/actions/upload-pages-artifact/issues/147
test('the GitHub Pages workflow uploads dotfiles such as .well-known', () => {
  const { jobs } = parseYaml(read('github-pages.yml')) as {
    jobs: { publish: { steps: { uses?: string; with?: object }[] } };
  };
  const upload = jobs.publish.steps.find(({ uses }) => uses?.includes('upload-pages-artifact'));
  expect(upload?.with).toEqual({ path: 'dist', 'include-hidden-files': true });
});

test('the Netlify configuration enables trailing-slash redirects and no other post-processing', () => {
  expect(parseToml(read('netlify.toml'))).toHaveProperty('build.processing', {
    html: { pretty_urls: true },
  });
});

// https://docs.aws.amazon.com/AmazonCloudFront/latest/DeveloperGuide/ServingCompressedFiles.html
test('the CloudFront configuration enables HTTPS redirects and compression', () => {
  const cachingOptimized = '658327ea-f89d-4fab-a63d-7e88639e58f6';
  expect(JSON.parse(read('cloudfront-behaviour.json'))).toEqual({
    ViewerProtocolPolicy: 'redirect-to-https',
    Compress: true,
    CachePolicyId: cachingOptimized,
  });
});

test.each(['json', 'md', 'ps1', 'webp', 'woff2'])(
  'IIS serves .%s files, whether or not the server already knows the type',
  (type) => {
    const attribute = `fileExtension="\\.${type}"`;
    expect(read('web.config')).toMatch(
      new RegExp(`<remove ${attribute} />\\s*<mimeMap ${attribute}`),
    );
  },
);

// https://developers.cloudflare.com/workers/static-assets/routing/advanced/html-handling
test('Cloudflare adds a slash only to folders, so the relative URLs in /slides.html still work', () => {
  expect(read('wrangler.jsonc')).toContain('"html_handling": "auto-trailing-slash"');
});

test('no example or instruction mirrors dist, which would delete other files', () => {
  for (const name of [
    ...readdirSync('hosting'),
    '../docs/site/hosts.md',
    '../docs/site/deploying.md',
  ])
    expect(read(name), name).not.toMatch(/--delete|\/MIR|\/PURGE/i);
});

test('no example sets or removes the Content-Security-Policy header of the server’s owner', () => {
  for (const name of readdirSync('hosting'))
    expect(read(name), name).not.toMatch(/Content-?Security-?Policy/i);
});
