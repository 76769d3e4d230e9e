import { writeFileSync } from 'node:fs';
import type { AstroIntegration } from 'astro';
import { omittedPagePaths } from '#authoring';
import { homeUrlOf } from './urls.ts';
import { xmlElement, xmlDocument } from './feeds.ts';

/** Renders a sitemap, sorted for reproducible builds, without excluded, 404 and embed pages. */
export function renderSitemap(
  paths: readonly string[],
  home: URL,
  excludedPaths: readonly string[],
): string {
  const entries = [...new Set(paths)]
    .filter((path) => !excludedPaths.includes(path) && !/^\/(?:404|embed\/)/.test(path))
    .sort()
    .map((path) =>
      xmlElement('url', {}, [xmlElement('loc', {}, new URL(path.slice(1), home).href)]),
    );
  const namespace = 'http://www.sitemaps.org/schemas/sitemap/0.9';
  return xmlDocument(xmlElement('urlset', { xmlns: namespace }, entries));
}

/** Returns an Astro integration that writes `sitemap.xml` if the site URL is known. */
export function sitemapIntegration(): AstroIntegration {
  let home: URL | undefined;
  return {
    name: 'sitemap',
    hooks: {
      'astro:config:done'({ config }) {
        home = homeUrlOf(config.site);
      },
      'astro:build:done'({ pages, dir, assets }) {
        if (!home) return;
        const paths = pages.map(({ pathname }) => `/${pathname}`);
        const redirectPaths = (assets.get('/[...moved]') ?? []).map(({ href }) =>
          decodeURI(href.slice(dir.href.length - 1)).replace(/index\.html$/, ''),
        );
        const excluded = [...redirectPaths, ...omittedPagePaths()];
        writeFileSync(new URL('sitemap.xml', dir), renderSitemap(paths, home, excluded));
      },
    },
  };
}
