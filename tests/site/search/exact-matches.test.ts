import { prepareSearchIndex, search, fallbackSuggestions } from '#search';
import { expect, test } from 'vitest';

const searchIndex = prepareSearchIndex({
  pages: [
    {
      address: 'articles/scc/',
      title: 'Single copy clusters (SCC) in Exchange 2007',
      sections: [
        ['', '', 'Two nodes share one array.'],
        ['events', 'Event 1135 and other event IDs', 'A late heartbeat logs event 1135.'],
      ],
    },
    { address: 'glossary/', title: 'Glossary', sections: [['scc', 'SCC', 'SCC means SCC.']] },
    { address: 'symptoms/', title: 'Troubleshoot', sections: [['event-1135', '1135', 'Removed.']] },
  ],
});
const addressesFor = (query: string) =>
  search(searchIndex, query).results.map(({ address }) => address);

test.each(['SCC', 'scc', 'SCCs'])(
  'searching for the acronym "%s" returns the article about it first',
  (query) => {
    expect(addressesFor(query).slice(0, 2)).toEqual(['articles/scc/', 'glossary/#scc']);
  },
);

test.each([
  '1135',
  'event 1135',
  'Event ID: 1135',
  'EventID 1135',
  'error #1135',
  'error message 1135',
  'error event ID 1135',
  'event1135',
  'what does event id 1135 mean?',
])('searching for "%s" returns the entry for that event ID first, as a full match', (query) => {
  expect(addressesFor(query)[0]).toBe('symptoms/#event-1135');
  expect(search(searchIndex, query)).not.toHaveProperty('isPartial');
});

test('a search without results suggests only pages that the site has', () => {
  const pages = fallbackSuggestions(searchIndex).map(({ address }) => address);
  expect(pages).toEqual(['archive/', 'symptoms/', 'glossary/']);
});

test.each([
  ['ties', 'tie'],
  ['aliases', 'alias'],
  ['copies', 'copy'],
])('searching for "%s" finds "%s" without a spelling correction', (query, word) => {
  const sections = ['type', word].map((text) => [text, '', text] as const);
  const index = prepareSearchIndex({ pages: [{ address: 'page/', title: 'Page', sections }] });
  expect(search(index, query)).toEqual(search(index, word));
});
