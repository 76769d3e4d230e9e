import { createLinkResolver, relativeUrl } from './urls.ts';
import { lastModifiedOf, type ArticleSummary } from './articles.ts';
import { siteConfiguration } from './settings.ts';

/** XML markup that is already escaped. */
interface Xml {
  readonly markup: string;
}

const ESCAPES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

/** Matches characters that XML 1.0 does not allow, even when escaped. */
// oxlint-disable-next-line no-control-regex
const INVALID_XML_CHARACTERS = /[\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]/g;

function escape(text: string): string {
  return text
    .replace(INVALID_XML_CHARACTERS, '')
    .replace(/[&<>"]/g, (character) => ESCAPES[character] ?? '');
}

/** Builds an XML element that contains text or child elements. Attributes keep their order. */
export function xmlElement(
  name: string,
  attributes: Readonly<Record<string, string>>,
  content: string | readonly (Xml | undefined)[] = [],
): Xml {
  const attributeMarkup = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${escape(value)}"`,
  );
  const innerMarkup =
    typeof content === 'string'
      ? escape(content)
      : content.flatMap((child) => (child ? `\n${child.markup}` : [])).join('');
  if (innerMarkup === '') return { markup: `<${name}${attributeMarkup.join('')}/>` };
  const closingNewline = typeof content === 'string' ? '' : '\n';
  return {
    markup: `<${name}${attributeMarkup.join('')}>${innerMarkup}${closingNewline}</${name}>`,
  };
}

export function xmlDocument(root: Xml): string {
  return `<?xml version="1.0" encoding="utf-8"?>\n${root.markup}\n`;
}

/** A feed for the whole site, a tag or a category. */
export interface Feed {
  readonly title: string;
  readonly description: string;
  /** The path of the page that lists these articles. */
  readonly page: string;
  /** The articles, newest first. The feed includes only the first `articlesPerFeed`. */
  readonly articles: readonly ArticleSummary[];
}

/** Returns the path of a page's Atom feed. */
export function feedPath(page: string): string {
  return `${page}feed.xml`;
}

/** Returns a permanent ID for a path that does not depend on the host (RFC 4151). */
function tagUri(path: string): string {
  return `tag:${siteConfiguration.feedAuthority}:${path}`;
}

function includedArticles({ articles }: Feed): readonly ArticleSummary[] {
  return articles.slice(0, siteConfiguration.articlesPerFeed);
}

/**
 * Returns the latest modification date of the feed's articles, or the Unix epoch if there are none.
 * The current time is not used, so that builds are reproducible.
 */
function feedLastModified(feed: Feed): Date {
  const times = includedArticles(feed).map((article) => lastModifiedOf(article).getTime());
  return new Date(Math.max(0, ...times));
}

const toIsoSeconds = (date: Date): string => date.toISOString().replace(/\.\d+Z$/, 'Z');

function atomEntry(article: ArticleSummary, resolveUrl: (path: string) => string): Xml {
  const { path, title, authors, date, description, tags, category } = article;
  const link = resolveUrl(path);
  return xmlElement('entry', {}, [
    xmlElement('id', {}, tagUri(path)),
    xmlElement('title', {}, title),
    xmlElement('link', { rel: 'alternate', type: 'text/html', href: link }),
    xmlElement('link', { rel: 'alternate', type: 'text/markdown', href: `${link}index.md` }),
    xmlElement('published', {}, toIsoSeconds(date)),
    xmlElement('updated', {}, toIsoSeconds(lastModifiedOf(article))),
    ...authors.map((name) => xmlElement('author', {}, [xmlElement('name', {}, name)])),
    ...[category ?? [], tags]
      .flat()
      .map(({ slug, title: label, kind }) =>
        xmlElement('category', { term: slug, scheme: tagUri(`/${kind}/`), label }),
      ),
    xmlElement('summary', { type: 'text' }, description),
  ]);
}

/**
 * Renders an Atom feed (RFC 4287). Links are absolute if the site URL is known, because many feed
 * readers ignore `xml:base`. Otherwise they are relative to `xml:base`, which works on any host.
 */
export function renderAtomFeed(feed: Feed, home: URL | undefined): string {
  const { title, description, page } = feed;
  const self = feedPath(page);
  const resolveUrl = createLinkResolver('/', home);
  const base = home?.href ?? relativeUrl(self, '/');
  return xmlDocument(
    xmlElement(
      'feed',
      {
        xmlns: 'http://www.w3.org/2005/Atom',
        'xml:lang': siteConfiguration.language,
        'xml:base': base,
      },
      [
        xmlElement('id', {}, tagUri(self)),
        xmlElement('title', {}, title),
        xmlElement('subtitle', {}, description),
        xmlElement('link', { rel: 'self', type: 'application/atom+xml', href: resolveUrl(self) }),
        xmlElement('link', { rel: 'alternate', type: 'text/html', href: resolveUrl(page) }),
        xmlElement('updated', {}, toIsoSeconds(feedLastModified(feed))),
        xmlElement('author', {}, [xmlElement('name', {}, siteConfiguration.author)]),
        ...includedArticles(feed).map((article) => atomEntry(article, resolveUrl)),
      ],
    ),
  );
}

/** Feed readers treat an RSS description as HTML once they have decoded the XML. */
const escapeAsHtml = (text: string): string => text.replace(/<|&(?=#?\w+;)/g, escape);

function rssItem(article: ArticleSummary, resolveUrl: (path: string) => string): Xml {
  const { path, title, authors, date, description, tags, category } = article;
  return xmlElement('item', {}, [
    xmlElement('title', {}, title),
    xmlElement('link', {}, resolveUrl(path)),
    xmlElement('guid', { isPermaLink: 'false' }, tagUri(path)),
    xmlElement('pubDate', {}, date.toUTCString()),
    ...authors.map((name) => xmlElement('dc:creator', {}, name)),
    ...[category ?? [], tags].flat().map((topic) => xmlElement('category', {}, topic.title)),
    xmlElement('description', {}, escapeAsHtml(description)),
  ]);
}

/** Renders an RSS 2.0 feed. RSS requires absolute URLs, so the home page URL must be known. */
export function renderRssFeed(feed: Feed, path: string, home: URL): string {
  const resolveUrl = (target: string): string => new URL(target.slice(1), home).href;
  const channel = xmlElement('channel', {}, [
    xmlElement('title', {}, feed.title),
    xmlElement('link', {}, resolveUrl(feed.page)),
    xmlElement('description', {}, escapeAsHtml(feed.description)),
    xmlElement('language', {}, siteConfiguration.language),
    xmlElement('lastBuildDate', {}, feedLastModified(feed).toUTCString()),
    xmlElement('atom:link', { rel: 'self', type: 'application/rss+xml', href: resolveUrl(path) }),
    ...includedArticles(feed).map((article) => rssItem(article, resolveUrl)),
  ]);
  const namespaces = {
    'xmlns:atom': 'http://www.w3.org/2005/Atom',
    'xmlns:dc': 'http://purl.org/dc/elements/1.1/',
  };
  return xmlDocument(xmlElement('rss', { version: '2.0', ...namespaces }, [channel]));
}
