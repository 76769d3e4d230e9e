import { hasContent, hasProductComparison } from '#authoring';
import { PRODUCTS_PATH, siteConfiguration, withBasePath } from '#site';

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

const COMPARE_DESIGNS = { title: 'Compare designs', tab: 'Designs', path: '/which-one/' };

/** Returns the pages of the Compare section. The header links to the first. */
export function comparePages(): readonly [ComparePage, ...ComparePage[]] {
  return hasProductComparison()
    ? [COMPARE_DESIGNS, { title: 'Compare products', tab: 'Products', path: PRODUCTS_PATH }]
    : [COMPARE_DESIGNS];
}

/** False if the owner has hidden the section's links in the header, footer and home page. */
export function isLinked(section: (typeof siteConfiguration.hiddenLinks)[number]): boolean {
  return !siteConfiguration.hiddenLinks.includes(section);
}

/** Returns the site's main sections, leaving out those that are hidden or have no content. */
export function siteSections(): readonly SiteSection[] {
  const compare = comparePages();
  return [
    {
      title: 'Learn',
      path: '/archive/',
      includes: ['/archive/', '/articles/', '/series/', '/tags/', '/categories/'],
    },
    ...(isLinked('playground') ? [{ title: 'Playground', path: '/playground/' }] : []),
    ...(isLinked('compare')
      ? [{ title: 'Compare', path: compare[0].path, includes: compare.map(({ path }) => path) }]
      : []),
    ...(isLinked('troubleshoot') ? [{ title: 'Troubleshoot', path: '/symptoms/' }] : []),
    ...(hasContent('glossary') ? [{ title: 'Glossary', path: '/glossary/' }] : []),
    ...siteConfiguration.headerLinks.map(({ title, url }) => ({ title, path: url })),
  ];
}

/** Returns the target of a header or footer link. The owner's links can lead to other sites. */
export function navigationHref(pathOrUrl: string): string {
  return /^\/(?!\/)/.test(pathOrUrl) ? withBasePath(pathOrUrl) : pathOrUrl;
}
