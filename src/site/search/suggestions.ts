import type { PreparedSearchIndex } from './prepare.ts';
import type { SearchResult } from './search.ts';

const STARTING_POINTS = [
  ['archive/', 'All articles', 'Browse all articles by date.'],
  ['symptoms/', 'Troubleshoot', 'Look up an event ID or symptom, or analyse a log.'],
  ['glossary/', 'Glossary', 'Look up a term or acronym.'],
  ['products/', 'Compare products', 'See how current products handle failover.'],
  ['which-one/', 'Compare designs', 'See which failures each design survives.'],
] as const;

/** Lists the overview pages to offer when a search finds nothing, if the site has them. */
export function fallbackSuggestions({ sections }: PreparedSearchIndex): SearchResult[] {
  // The archive always exists, but it is not indexed.
  const exists = (page: string): boolean =>
    page === 'archive/' || sections.some(({ address }) => address.startsWith(page));
  return STARTING_POINTS.filter(([address]) => exists(address)).map(([address, heading, text]) => ({
    address,
    heading,
    page: '',
    excerpt: [{ text, marked: false }],
  }));
}
