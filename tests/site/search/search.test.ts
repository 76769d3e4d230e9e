import { describeSearchResponse, prepareSearchIndex, search } from '#search';
import { expect, test } from 'vitest';
import { excerptOf } from '../../../src/site/search/excerpt.ts';
import { differsByTypo, tokenize } from '../../../src/site/search/tokenize.ts';

const searchIndex = prepareSearchIndex({
  pages: [
    {
      address: 'articles/scc/',
      title: 'Single copy clusters',
      sections: [
        ['', '', 'NODE1 runs the mailbox server; the other node stands by.'],
        [
          'seconds',
          'Where the seconds went',
          'Detection, regroup, arbitration for the quorum disk.',
        ],
        ['quorum-talk', 'Quorum: who may act', 'The owner of the quorum disk. The quorum decides.'],
      ],
    },
    {
      address: 'glossary/',
      title: 'Glossary',
      sections: [
        ['quorum', 'Quorum', 'The rule that says who may act.'],
        ['failover', 'Failover', 'The move of a group to another node.'],
        ['policy', 'Policy', 'A café full of policies.'],
      ],
    },
  ],
});
const addressesFor = (query: string): string[] =>
  search(searchIndex, query).results.map(({ address }) => address);

test('a section with the word in its heading ranks above sections that only mention it', () => {
  expect(addressesFor('quorum')).toEqual([
    'glossary/#quorum',
    'articles/scc/#quorum-talk',
    'articles/scc/#seconds',
  ]);
});

test('every query word must match a whole word or the start of one', () => {
  expect(addressesFor('quorum regroup')).toEqual(['articles/scc/#seconds']);
  expect(addressesFor('quor regr')).toEqual(['articles/scc/#seconds']);
});

test('if no section has every word, partial matches are returned and flagged', () => {
  expect(search(searchIndex, 'quorum nonsense')).toMatchObject({
    isPartial: true,
    results: [
      { address: 'glossary/#quorum' },
      { address: 'articles/scc/#quorum-talk' },
      { address: 'articles/scc/#seconds' },
    ],
  });
  expect(search(searchIndex, 'quorum regroup')).not.toHaveProperty('isPartial');
});

test('a heading typed verbatim ranks first', () => {
  expect(addressesFor('who may act')[0]).toBe('articles/scc/#quorum-talk');
  expect(addressesFor('where the seconds went')).toEqual(['articles/scc/#seconds']);
});

test('case, accents and plurals are ignored', () => {
  expect(addressesFor('FAILOVERS')).toEqual(['glossary/#failover']);
  expect(addressesFor('cafe policies')).toEqual(['glossary/#policy']);
});

test.each([
  ['database', 'databases'],
  ['lease', 'leases'],
  ['cause', 'causes'],
  ['cache', 'caches'],
  ['switch', 'switches'],
  ['witness', 'witnesses'],
  ['mailbox', 'mailboxes'],
  ['status', 'statuses'],
  ['copy', 'copies'],
])('"%s" and "%s" are the same search term', (singular, plural) => {
  expect(tokenize(`${singular} ${plural}`).map(({ form }) => form)).toEqual([singular, singular]);
});

test('searching for a page’s title returns the page itself before its sections', () => {
  expect(addressesFor('single copy cluster')[0]).toBe('articles/scc/');
});

test('a typo is corrected, and the corrected query is returned', () => {
  expect(search(searchIndex, 'quorumm')).toMatchObject({ count: 3, correctedQuery: 'quorum' });
  expect(search(searchIndex, 'fialover')).toMatchObject({ count: 1, correctedQuery: 'failover' });
  expect(search(searchIndex, 'Clusters quorumm').correctedQuery).toBe('Clusters quorum');
  expect(search(searchIndex, 'zebra')).toEqual({ count: 0, results: [] });
});

test('a real word that is not in the index is not corrected to a different word', () => {
  const text = 'A faster server was logged, sending what it has to a flagged seed.';
  const onePageIndex = prepareSearchIndex({
    pages: [{ address: 'a/', title: 'A', sections: [['', '', text]] }],
  });
  for (const word of ['master', 'lagged']) expect(search(onePageIndex, word).count).toBe(0);
  expect(search(onePageIndex, 'seeding')).toEqual(search(onePageIndex, 'seed'));
});

test('a query without words returns no results', () => {
  expect(search(searchIndex, ' ?! ')).toEqual({ count: 0, results: [] });
});

test('the total count is returned even if the results are limited', () => {
  const { count, results } = search(searchIndex, 'quorum', 1);
  expect([count, results.length]).toEqual([3, 1]);
});

test('an excerpt shows the first match and highlights it', () => {
  const text = `${'word '.repeat(40)}then the quorum decides${' more'.repeat(60)}`;
  const onePageIndex = prepareSearchIndex({
    pages: [{ address: 'a/', title: 'A', sections: [['', '', text]] }],
  });
  const [result] = search(onePageIndex, 'quorum').results;
  const excerpt = result?.excerpt ?? [];
  expect(excerpt.filter(({ marked }) => marked).map((piece) => piece.text)).toEqual(['quorum']);
  const excerptText = excerpt.map((piece) => piece.text).join('');
  expect(excerptText).toMatch(/^… word .*then the quorum decides more.* …$/);
  expect(excerptText.length).toBeLessThan(260);
});

test('an excerpt starts at the top of a section whose heading matches the query', () => {
  const text = `${'word '.repeat(60)}quorum`;
  const pages = [{ address: 'a/', title: 'A', sections: [['q', 'Quorum', text] as const] }];
  const [result] = search(prepareSearchIndex({ pages }), 'quorum').results;
  expect(result?.excerpt[0]?.text).toMatch(/^word /);
});

test('the tokeniser returns the position and singular form of each word', () => {
  const text = 'NODE1’s disks (Q:)';
  expect(tokenize(text).map(({ start, end }) => text.slice(start, end))).toEqual([
    'NODE1',
    's',
    'disks',
    'Q',
  ]);
  expect(tokenize('buses classes status').map(({ form }) => form)).toEqual([
    'bus',
    'class',
    'status',
  ]);
});

test.each([
  ['quorum', 'quorumm', true],
  ['quorum', 'qourum', true],
  ['quorum', 'quorun', true],
  ['quorum', 'uorum', true],
  ['quorum', 'quorum', true],
  ['quorum', 'quoru', true],
  ['quorum', 'forum', false],
  ['faster', 'master', false],
  ['logged', 'lagged', false],
  ['sending', 'seeding', false],
  ['arbitration', 'arbitretion', true],
  ['quorum', 'qorumm', false],
])('%s and %s differ by at most one typo: %s', (a, b, expected) => {
  expect(differsByTypo(a, b)).toBe(expected);
  expect(differsByTypo(b, a)).toBe(expected);
});

test.each([
  ['quorum', '3 results'],
  ['fialover', '1 result for “failover”'],
  ['failover zebra', '1 partial match'],
  ['fialover zebra', '1 partial match for “failover zebra”'],
  ['zebra', 'No results. Try a different word, or start from one of these pages:'],
  [
    'error 823 failover',
    'No event ID or error number matches 823. The search found 1 result for your other search terms.',
  ],
  [
    'error 823',
    'No event ID or error number matches 823. Search for words from the message, or start from one of these pages:',
  ],
  ['zebra stripes', 'No results. Try fewer words, or start from one of these pages:'],
])('the status line for “%s” is “%s”', (query, status) => {
  expect(describeSearchResponse(search(searchIndex, query), query)).toBe(status);
});

const errorIndex = prepareSearchIndex({
  pages: [
    {
      address: 'a/',
      title: 'A',
      sections: [
        ['lease', 'Error 19407', 'This event lasts 5 s and lowers uptime to 99.9999%.'],
        ['disk', 'Disks', 'The call fails with error 21, or returns 1460.'],
      ],
    },
  ],
});

test.each([
  ['823', '823'],
  ['error 823', '823'],
  ['error 5', '5'],
  ['error 194', '194'],
  ['error 0x80070005', '0x80070005'],
  ['EventID 9999', '9999'],
  ['Error: 18456, Severity: 19, State: 5.', '18456'],
  ['Msg 208, Level 16, State 1, Line 5', '208'],
  ['what does event 9999 mean?', '9999'],
])('“%s” reports the unknown number instead of returning a different error', (query, number) => {
  expect(search(errorIndex, query)).toEqual({ count: 0, results: [], unknownNumbers: [number] });
});

test.each(['error 21', 'error 1460'])(
  '“%s” returns the section that mentions it first',
  (query) => {
    expect(search(errorIndex, query).results[0]?.address).toBe('a/#disk');
    expect(search(errorIndex, query)).not.toHaveProperty('unknownNumbers');
  },
);

test('the first digits of an error number find it while the reader is still typing', () => {
  expect(search(errorIndex, '19').count).toBeGreaterThan(0);
});

test('text without spaces still has an excerpt', () => {
  const [first] = excerptOf('仲裁'.repeat(200), ['quorum'], true);
  expect(first?.text).toBe('仲裁'.repeat(85));
});

test.each([
  ['Move-ClusteredMailboxServer', 'A handoff is a planned move.'],
  ['Restore-StorageGroupCopy', 'To restore it, run Get-StorageGroupCopyStatus.'],
  ['Get-MailboxDatabase', 'Run Get-MailboxDatabaseCopyStatus.'],
  ['Mount-Database', 'The heading has both words.'],
  ['Start-Cluster', 'The cluster does not start.'],
])('the excerpt for %s shows that name instead of an earlier, weaker match', (name, opening) => {
  const text = `${opening} ${'word '.repeat(60)}Run ${name} now.${' more'.repeat(60)}`;
  const pages = [
    { address: 'a/', title: 'A', sections: [['m', 'Mount a database', text] as const] },
  ];
  const [result] = search(prepareSearchIndex({ pages }), name).results;
  expect(result?.excerpt.map((piece) => piece.text).join('')).toContain(`Run ${name} now.`);
});

test.each([
  ['widnows', 'windows'],
  ['widnow', 'window'],
  ['reddis', 'redis'],
  ['anaylsis', 'analysis'],
  ['heart beat', 'heartbeat'],
  ['Windows heart-beat', 'Windows heartbeat'],
])('“%s” is corrected to “%s”, as the site spells it', (typed, correctedQuery) => {
  const text = 'A maintenance window is best. Windows and Redis send a heartbeat.';
  const index = prepareSearchIndex({
    pages: [{ address: 'a/', title: 'A', sections: [['', '', text, 'analysis']] }],
  });
  expect(search(index, typed)).toMatchObject({ count: 1, correctedQuery });
});
