import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { missingSourcesOfPage } from '../../src/hosting/blocked-resources.ts';
import { parseHtmlPage } from '../../src/hosting/html-page.ts';
import {
  contentSecurityPolicyOf,
  addContentSecurityPolicy,
  serialisePolicy,
  type Policy,
} from '../../src/hosting/content-security-policy.ts';
import { transformHtml } from './support/transform-html.ts';

const policy = (html: string, added?: Policy): string =>
  serialisePolicy(contentSecurityPolicyOf(parseHtmlPage(html), added));
const hash = (text: string): string =>
  `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

test('the policy blocks all scripts and styles on a page that has none', () => {
  expect(policy('<!doctype html><p>x')).toBe(
    "default-src 'none';img-src 'self';font-src 'self';media-src 'self';connect-src 'self';worker-src 'self';" +
      "manifest-src 'self';base-uri 'none';form-action 'none'",
  );
});

test('each inline script and style is allowed by its hash, without duplicates', () => {
  const allowed = policy(
    '<style>a{}</style><script>one()</script><script type="module">two()</script>' +
      '<script>one()</script><script type="application/ld+json">{}</script>',
  );
  expect(allowed).toContain(`script-src ${hash('one()')} ${hash('two()')};`);
  expect(allowed).toContain(`style-src ${hash('a{}')};`);
});

// HTML Standard, "Preprocessing the input stream": newlines are normalised before tokenisation.
test.each(['\r\n', '\r'])('the line ending %j is hashed as a line feed', (ending) => {
  const allowed = policy(`<style>a{}${ending}b{}</style><script>a()${ending}b()${ending}</script>`);
  expect(allowed).toContain(`script-src ${hash('a()\nb()\n')};`);
  expect(allowed).toContain(`style-src ${hash('a{}\nb{}')};`);
});

test('same-origin files and data URLs are allowed when the page uses them', () => {
  expect(policy('<script type="module" src="x.js"></script>')).toContain("script-src 'self';");
  expect(policy('<astro-island component-url="./x.js">')).toContain("script-src 'self';");
  expect(policy('<link rel="stylesheet" href="x.css">')).toContain("style-src 'self';");
  expect(policy('<link rel="icon" href="data:,">')).toContain("img-src 'self' data:;");
});

test('the policy is inserted before any script or style in the page', () => {
  const page =
    '<!doctype html><html><head><meta charset="utf-8"><script>a()</script></head></html>';
  expect(transformHtml(page, addContentSecurityPolicy)).toMatch(
    /<meta charset="utf-8"><meta http-equiv="Content-Security-Policy"/,
  );
  expect(transformHtml('<!doctype html><title>x</title>', addContentSecurityPolicy)).toMatch(
    /^<!doctype html><meta http-equiv/,
  );
});

test('the owner’s sources join the hashes, and replace "none"', () => {
  const sources = ['https://a.example'];
  const allowed = policy('<script>one()</script>', {
    'script-src': sources,
    'form-action': sources,
  });
  expect(allowed).toContain(`script-src ${hash('one()')} https://a.example;`);
  expect(allowed).toContain('form-action https://a.example');
});

// CSP Level 3, "Does a source list allow all inline behavior for type?": not if it has a hash.
test('unsafe-inline replaces the hashes of its own directive only', () => {
  const html = '<script>one()</script><style>a{}</style><p style="top:0">';
  expect(policy(html, { 'style-src': ["'unsafe-inline'"] })).toContain(
    `script-src ${hash('one()')};style-src 'unsafe-inline';img-src`,
  );
});

// CSP Level 3, 'Usage of "strict-dynamic"': browsers then ignore URLs and 'unsafe-inline'.
test('an embedded page trusts its loader by hash, whatever the owner allows', () => {
  const html = '<p data-embed-script="a.js"></p><script>load()</script>';
  for (const sources of [[], ["'unsafe-inline'", 'https://a.example']])
    expect(policy(html, { 'script-src': sources })).toContain(
      `script-src 'strict-dynamic' ${hash('load()')};`,
    );
});

test.each([
  ['<iframe src="https://a.example/embed/1"></iframe>', 'frame-src', 'https://a.example'],
  ['<iframe src="../slides.html"></iframe>', 'frame-src', "'self'"],
  ['<script src="//a.example/a.js"></script>', 'script-src', 'https://a.example'],
  ['<script>import a from "https://a.example/a.js"</script>', 'script-src', 'https://a.example'],
  ['<script>fetch("https://a.example:8443/")</script>', 'connect-src', 'https://a.example:8443'],
  ['<script>document.createElement("style")</script>', 'style-src', "'unsafe-inline'"],
  ['<style>@font-face{src:url(https://a.example/a)}</style>', 'font-src', 'https://a.example'],
  ['<script>svg += `<style>`</script>', 'style-src', "'unsafe-inline'"],
  [
    '<p style="background-image: url(&quot;https://a.example/a.jpg&quot;)"></p>',
    'img-src',
    'https://a.example',
  ],
  ['<img srcset="a.png 1x, https://a.example/a.png 2x">', 'img-src', 'https://a.example'],
  [
    "<script>s = document.createElement('script');\ns.async = true;\ns.src = 'https://a.example/a.js'</script>",
    'script-src',
    'https://a.example',
  ],
  ['<form action="https://a.example/"></form>', 'form-action', 'https://a.example'],
  ['<b onclick="a()">a</b>', 'script-src', "'unsafe-inline'"],
])('%s is reported until %s has %s', (html, directive, source) => {
  const page = parseHtmlPage(html);
  const missingWith = (added: Policy) =>
    missingSourcesOfPage(page, contentSecurityPolicyOf(page, added));
  expect(missingWith({})).toMatchObject([{ directive, source }]);
  expect(missingWith({ [directive]: [source] })).toEqual([]);
});
