import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { get, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { cacheControlHeaderFor, SECURITY_HEADERS } from '#hosting/headers';
import { ARTICLE } from './support/article.ts';
import { expect, test, type HostingSetup } from './support/site.ts';

const setups: readonly HostingSetup[] = [
  { server: 'ours', path: '/' },
  { server: 'nginx', path: '/' },
  { server: 'nginx', path: '/a/b/' },
  { server: 'apache', path: '/' },
  { server: 'apache', path: '/a/b/' },
];

for (const setup of setups) {
  test.describe(`${setup.server} at ${setup.path} @desktop`, () => {
    test.use({ setup });
    // `no-transform` stops proxies from compressing, so only a server that compresses should send
    // it.
    const cacheSuffix = setup.server === 'nginx' ? ', no-transform' : '';

    test('the web server sends the configured headers with pages, scripts and 404s', async ({
      request,
      site,
    }) => {
      const [script = ''] = readdirSync(join(site.folder, 'assets')).filter((name) =>
        name.endsWith('.js'),
      );
      for (const path of ['', ARTICLE, `assets/${script}`, 'sw.js', 'no']) {
        const headers = (await request.get(site.address + path)).headers();
        for (const [name, value] of Object.entries(SECURITY_HEADERS)) {
          expect(headers[name.toLowerCase()], `${name} of /${path}`).toBe(value);
        }
        expect(headers['cache-control'], path).toBe(
          cacheControlHeaderFor(`/${path}`) + cacheSuffix,
        );
      }
      // A 404 response must not be cached for a year, as assets are.
      const missing = await request.get(`${site.address}assets/missing.js`);
      expect([missing.status(), missing.headers()['cache-control']]).toEqual([
        404,
        `no-cache${cacheSuffix}`,
      ]);
    });

    test('the web server adds missing trailing slashes, serves text with its charset and does not list directories', async ({
      request,
      site,
    }) => {
      const redirect = await request.get(`${site.address}archive`, { maxRedirects: 0 });
      expect(redirect.status()).toBe(301);
      // Apache always redirects to an absolute URL.
      const root = setup.server === 'apache' ? site.address : setup.path;
      expect(redirect.headers()['location']).toBe(`${root}archive/`);
      const markdown = await request.get(`${site.address}${ARTICLE}index.md`);
      expect(markdown.headers()['content-type']).toBe('text/markdown; charset=utf-8');
      const plain = await request.get(`${site.address}llms.txt`);
      expect(plain.headers()['content-type']).toBe('text/plain; charset=utf-8');
      const folder = await request.get(`${site.address}assets/`);
      expect(folder.status()).toBe(404);
    });
  });
}

for (const setup of setups.filter(({ server }) => server !== 'ours')) {
  test.describe(`the example for ${setup.server} at ${setup.path} @desktop`, () => {
    test.use({ setup });

    test('text is compressed and revalidated, and errors show the site’s 404 page', async ({
      request,
      site,
    }) => {
      for (const path of [ARTICLE, `${ARTICLE}index.md`, 'search.json', 'sw.js', 'feed.xml']) {
        const headers = (await request.get(site.address + path)).headers();
        expect(headers['content-encoding'], path).toBe('gzip');
        const repeated = await request.get(site.address + path, {
          headers: { 'if-none-match': headers['etag'] ?? '' },
        });
        expect(repeated.status(), path).toBe(304);
      }
      const notFoundPage = readFileSync(join(site.folder, '404.html'), 'utf8');
      mkdirSync(join(site.folder, 'downloads'));
      for (const path of ['no/such/page/', 'assets/', 'downloads/']) {
        const response = await request.get(site.address + path);
        expect([response.status(), await response.text()], path).toEqual([404, notFoundPage]);
      }
    });
  });
}

test.describe("nginx alongside Debian's default site @desktop", () => {
  test.use({ setup: { server: 'nginx', path: '/' } });

  test('the web server serves the site for any Host header', async ({ site }) => {
    for (const host of ['127.0.0.1', 'example.org', 'mail']) {
      const response = await requestWithHeaders(site.address, { host });
      expect(response.body, host).toContain('<title>Fixtures');
    }
  });

  test('the web server compresses a response that is requested through a proxy', async ({
    site,
  }) => {
    const { headers } = await requestWithHeaders(site.address, {
      via: '1.1 cdn',
      'accept-encoding': 'gzip',
    });
    expect(headers['content-encoding']).toBe('gzip');
  });
});

/** Sends a request with headers that a browser cannot set, such as Host and Via. */
async function requestWithHeaders(url: string, requestHeaders: OutgoingHttpHeaders) {
  const [response] = (await once(get(url, { headers: requestHeaders }), 'response')) as [
    IncomingMessage,
  ];
  return { headers: response.headers, body: await text(response) };
}
