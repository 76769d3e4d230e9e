// All product pages have the same headings, so their sections would fill the results for a query
// such as "quorum". These rules decide which of them to show.

/** The number of sections shown for each product that the query names. */
const SECTIONS_PER_PRODUCT = 2;
/** A query that matches no more than this many sections in full does not have to name a product. */
const MAX_SPECIFIC_MATCHES = 3;

/** The names of a product, each as a list of normalised words. */
export type ProductNames = readonly (readonly string[])[];

interface ProductSection {
  /** Set for every section of a product's page. */
  readonly productNames: ProductNames | undefined;
  /** The title of the section's page, or empty for the top of the page. */
  readonly page: string;
}

/** True if the query contains every word of one of the product's names. */
export function isProductNamed(
  { productNames = [] }: ProductSection,
  words: readonly string[],
): boolean {
  return productNames.some((name) => name.every((word) => words.includes(word)));
}

/**
 * Keeps the best sections of each product that the query names. Sections of other products are kept
 * only if few of them contain every query word, as when the query is a setting or a log message.
 * @param matches sorted by relevance, best first
 */
export function limitResultsPerProduct<
  Match extends {
    readonly section: ProductSection;
    readonly hasAll: boolean;
    readonly isVerbatim: boolean;
  },
>(matches: readonly Match[], words: readonly string[]): Match[] {
  const isProductSubsection = ({ section }: Match): boolean =>
    section.productNames !== undefined && section.page !== '';
  const sections = matches.filter(isProductSubsection);
  const named = sections.filter(({ section }) => isProductNamed(section, words));
  const bestOf = (page: string): Match[] =>
    named.filter(({ section }) => section.page === page).slice(0, SECTIONS_PER_PRODUCT);
  const ifFew = (found: Match[]): Match[] => (found.length <= MAX_SPECIFIC_MATCHES ? found : []);
  const kept = new Set([
    ...named.flatMap(({ section }) => bestOf(section.page)),
    ...ifFew(sections.filter(({ hasAll }) => hasAll)),
    ...ifFew(sections.filter(({ isVerbatim }) => isVerbatim)),
  ]);
  return matches.filter((match) => !isProductSubsection(match) || kept.has(match));
}
