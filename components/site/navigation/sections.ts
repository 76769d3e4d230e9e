import { hasContent, hasProductComparison } from '#authoring';
import {
  isOffered,
  isUnpublishedLink,
  PRODUCTS_PATH,
  siteConfiguration,
  withBasePath,
} from '#site';

/** A main section of the site, as the header lists it. */
interface SiteSection {
  readonly title: string;
  readonly path: string;
  /** The URL path prefixes of other pages that belong to this section. */
  readonly includes?: readonly string[];
}

interface ComparePage extends SiteSection {
  /** The page's label among the tabs beside the heading. */
  readonly tab: string;
}

/** Returns the published pages of the Compare section. The header links to the first. */
export function comparePages(): readonly ComparePage[] {
  return [
    { title: 'Compare designs', tab: 'Designs', path: '/which-one/' },
    ...(hasProductComparison()
      ? [{ title: 'Compare products', tab: 'Products', path: PRODUCTS_PATH }]
      : []),
  ].filter(({ path }) => !isUnpublishedLink(path));
}

/** Returns the site's own links that are offered, and then the owner's links that are published. */
export function menuLinks(
  links: readonly SiteSection[],
  ownersLinks: typeof siteConfiguration.headerLinks,
): readonly SiteSection[] {
  return [
    ...links.filter(({ path }) => isOffered(path)),
    ...ownersLinks.flatMap(({ title, url }) =>
      isUnpublishedLink(url) ? [] : { title, path: url },
    ),
  ];
}

/** Returns the site's main sections, leaving out those that are hidden or have no content. */
export function siteSections(): readonly SiteSection[] {
  const compare = comparePages().map(({ path }) => path);
  const sections = [
    {
      title: 'Learn',
      path: '/archive/',
      includes: ['/archive/', '/articles/', '/series/', '/tags/', '/categories/'],
    },
    { title: 'Playground', path: '/playground/' },
    ...(compare[0] ? [{ title: 'Compare', path: compare[0], includes: compare }] : []),
    { title: 'Troubleshoot', path: '/symptoms/' },
    ...(hasContent('glossary') ? [{ title: 'Glossary', path: '/glossary/' }] : []),
  ];
  return menuLinks(sections, siteConfiguration.headerLinks);
}

/** Returns the target of a header or footer link. The owner's links can lead to other sites. */
export function navigationHref(pathOrUrl: string): string {
  return /^\/(?!\/)/.test(pathOrUrl) ? withBasePath(pathOrUrl) : pathOrUrl;
}
