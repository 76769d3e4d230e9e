/** Full-text search of the site. Has no side effects, and runs in Node and in the browser. */
export { prepareSearchIndex } from './prepare.ts';
export type { PreparedSearchIndex } from './prepare.ts';
export { search } from './search.ts';
export { describeSearchResponse, describeUnknownNumbers } from './status.ts';
export { fallbackSuggestions } from './suggestions.ts';
export type { SearchResponse, SearchResult } from './search.ts';
export type { IndexedPage, SearchIndex, IndexedSection } from './types.ts';
