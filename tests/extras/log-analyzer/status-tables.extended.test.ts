import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLog, STATED_CAUSES } from '#log-analyzer';
import cases from './status-cases.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';
import { FORMATS, STATUS_TABLES } from './support/status-tables.ts';

const levelOf = (slug: string): string => STATED_CAUSES[slug]?.level ?? '';
const HEALTHY =
  'Name     Status  CopyQueueLength\n----     ------  ---------------\nDB1\\EX2  Healthy 0\n';

test.each(cases)(
  '$id has the right verdict and quotes its evidence',
  ({ input, causes, quotes }) => {
    const { statedSlugs, statedCauses, notes, unread } = analyze(input);
    expect(statedSlugs).toEqual(causes);
    expect(unread[0] ?? statedCauses[0]?.quote).toContain(quotes);
    expect(notes).toEqual([]);
  },
);

test.each(Object.entries(FORMATS))('every status is read in the format: %s', (_name, format) => {
  const results = STATUS_TABLES.map(({ table }) => analyze(format(table)));
  expect(
    results.map(({ statedSlugs, notes, unread, eventIds }) => [
      statedSlugs[0],
      ...notes,
      ...unread,
      ...eventIds,
    ]),
  ).toEqual(STATUS_TABLES.map(({ slug }) => [slug]));
});

test('column order, another column and healthy output nearby never change the verdict on a fault', async () => {
  const formats = fc.constantFrom(...Object.values(FORMATS));
  const healthyOutput = fc
    .tuple(
      fc.constantFrom(...STATUS_TABLES.filter(({ slug }) => levelOf(slug) === 'reading')),
      formats,
    )
    .map(([{ table }, format]) => format(table));
  // A later row about the same copy does change whether its database is mounted twice.
  const faults = STATUS_TABLES.filter(
    ({ slug }) => !['reading', 'listing'].includes(levelOf(slug)) && slug !== 'mounted-twice',
  );
  const pastes = fc
    .record({
      fault: fc.constantFrom(...faults),
      extra: fc.constantFrom(
        ['ActivationPreference', '2'],
        ['Priority', '3000'],
        ['Cluster', 'OAKCL'],
        ['ActiveCopy', 'False'],
      ),
      order: fc.shuffledSubarray([0, 1, 2, 3, 4, 5, 6], { minLength: 7 }),
      format: formats,
      before: fc.array(healthyOutput, { maxLength: 1 }),
      after: fc.array(healthyOutput, { maxLength: 1 }),
    })
    .map(({ fault: { slug, table }, extra: [heading, value], order, format, before, after }) => {
      const changed = table
        .map((row, index) => [...row, index === 0 ? heading : value])
        .map((row) => order.flatMap((column) => row[column] ?? []));
      return { slug, text: [...before, format(changed), ...after].join('\n\n') };
    });
  await fc.assert(
    fc.property(pastes, ({ slug, text }) => {
      expect(analyze(text).statedSlugs).toEqual([slug]);
    }),
    { seed: 2007, numRuns: 300 },
  );
});

test.each([
  ['an unknown status', 'DB2\\EX2  Broken  0', 'Broken'],
  ['an ambiguous status', 'DB2\\EX2  Dis...  0', 'Dis...'],
  ['an unreadable queue', 'DB2\\EX2  Healthy ...00', 'DB2'],
  ['a row that is cut off', 'DB2\\EX2  Healthy', 'DB2'],
  ['an unknown error', '\nGet-Widget : The request was denied.', 'denied'],
  ['an unknown table', '\nSet   AlertValue\n---   ----------\nStore Degraded', 'AlertValue'],
  ['an unknown list', '\nComponent : HighAvailability\nState : Inactive', 'Inactive'],
  ['other columns without headings', 'PS C:\\> $copies\nDB2\\EX2 Healthy 2 4500 0', '4500'],
  ['a single value', 'PS C:\\> Test-Path \\\\FS1\\Witness\nFalse', 'False'],
  ['a tab-separated result', '\nreplica\trole_desc\nELM1\tRESOLVING', 'RESOLVING'],
  ['a counter', '\n3 correctable checksums', '3 correctable'],
  ['a remark', '\nUsers still see no mail', 'Users'],
  ['more text in the status', 'DB2\\EX2  Healthy (stale)  0', 'stale'],
  ['an unknown column', '\nName Status CQL\nDB2\\EX2 Healthy 5200', 'CQL'],
  ['an unknown property', '\nSummaryCopyStatus : Healthy\nSuspend : True', 'Suspend'],
  ['an empty mount state', '\nMounted :', 'Mounted'],
])('%s is quoted before the statuses that were read', (_name, text, quote) => {
  const { unreadOutput, unread, statedSlugs } = analyze(HEALTHY + text);
  expect(unread.join('\n')).toContain(quote);
  expect([unreadOutput?.isFirst, statedSlugs]).toEqual([true, ['copy-working']]);
});

test('unread text in another file is quoted first too', () => {
  const { unreadOutput } = analyze([parseLog(HEALTHY), parseLog('The move failed (reason 7).')]);
  expect(unreadOutput).toMatchObject({ isFirst: true, lines: ['The move failed (reason 7).'] });
});

test('a fault comes before the unread rows and text', () => {
  const { unreadOutput } = analyze(`${HEALTHY}DB2\\EX2  Failed  0\nDB3\\EX2  Broken  0\n\nThanks`);
  expect(unreadOutput).toMatchObject({ isFirst: false, lines: ['DB3\\EX2 Broken 0', 'Thanks'] });
});

test.each([
  [`${HEALTHY}DB2\\EX2  Healthy 0`, 'Two copies report Healthy'],
  [`${HEALTHY}\n${HEALTHY}`, 'One copy reports Healthy'],
  [`${HEALTHY}DB1\\EX1  Mounted 0`, 'One copy reports Healthy and one copy reports Mounted'],
  ['Name ID State ---- -- ----- SQL1 1 Up SQL2 2 Up', 'Two nodes report Up'],
  ['Mounted : True', 'One database reports Mounted'],
])('the title for %j says only what was read', (text, title) => {
  const { statedCauses, unread } = analyze(text);
  expect([statedCauses.map(({ cause }) => cause.title), unread]).toEqual([[title], []]);
});

test('two servers that each report their own copy as Mounted may be in split-brain', () => {
  const fromEx1 = 'DB1\\EX1 Mounted 0 0\nDB1\\EX2 Healthy 0 0\n';
  const fromEx2 = 'DB1\\EX1 Healthy 0 0\nDB1\\EX2 Mounted 0 0\n';
  expect(analyze(fromEx1 + fromEx2).statedSlugs[0]).toBe('mounted-twice');
});

test.each([
  [
    'the command identifies common columns',
    'PS C:\\> Get-ClusterGroup SALES | Get-ClusterResource | ft Name,OwnerNode,State\nName OwnerNode State\nAG1 OAK1 Failed',
    ['resource-failed'],
  ],
  [
    'headings are wrapped inside a word',
    'Name SummaryCopySt CopyQueueLeng\n     atus          th\n---- ------------- -------------\nSG1  Healthy       9',
    ['copy-above-dial'],
  ],
  [
    'the heading of a time is wrapped inside a word',
    'Name SummaryCopySt LastInspecte\n     atus          dLogTime\n---- ------------- ------------\nSG1  Healthy       12/30/2009...',
    ['copy-working'],
  ],
  [
    'a table has lost its line breaks',
    'Get-ClusterNode Name ID State ---- -- ----- OAK1 1 Down OAK2 2 Up OAK3 3 Paused',
    ['node-down', 'node-paused'],
  ],
  [
    'a name overflows its column',
    'Resource Group Node Status\n-------- ----- ---- ------\nExchange Information Store Instance (MAIL1) MAIL1 OAK1 Failed',
    ['resource-failed'],
  ],
  [
    'cluster.exe prints a heading of two words',
    'Node  Node ID Status\n----- ------- ------\nOAK2        2 Down',
    ['node-down'],
  ],
  [
    'an error message states the cause',
    'Name : DB1\\EX2\nStatus : Failed\nErrorMessage : Replay stopped with\n               error 0xc8000210.',
    ['log-missing', 'copy-failed'],
  ],
  [
    'a property is empty',
    'SummaryCopyStatus : Healthy\nFailedMessage :\nCopyQueueLength : 0',
    ['copy-working'],
  ],
  ['a table shows a mount state', 'Name Mounted\n---- -------\nDB1 False', ['copy-dismounted']],
  [
    'a table has lost its underline too',
    'Name SummaryCopyStatus CopyQueueLength SG1 Healthy 0 SG2 Suspended 40',
    ['copy-suspended'],
  ],
])('output is understood when %s', (_name, text, statedSlugs) => {
  expect(analyze(text)).toMatchObject({ statedSlugs, notes: [], unread: [] });
});

test('a log that follows a table is still read', () => {
  const { statedSlugs, eventIds } = analyze(
    'Name OwnerNode State\nSALES OAK1 Online\n2026-09-14 04:05:10.00 spid9s Error: 19407, Severity: 16, State: 1. Failed',
  );
  expect(eventIds).toEqual(['19407']);
  expect(statedSlugs).not.toContain('group-failed');
});

test('thousands of rows on one line give one short finding with the longest queue', () => {
  const rows = 'DB1\\EX2 Healthy 4500 0 '.repeat(2_000);
  const log = parseLog(`${rows}DB2\\EX2 Healthy 9000 0 ${rows}`);
  expect(analyze([log]).statedCauses[0]?.cause.title).toContain('9,000');
  expect(JSON.stringify(log).length).toBeLessThan(3_000);
});

test('a parameter of a stop error is not a database engine error', () => {
  expect(
    analyze('The bugcheck was: 0x00000050 (0xfffffdf0, 0x00000000).').statedSlugs,
  ).not.toContain('log-missing');
});

test.each(['patroni', 'postgres failover'])('%j is a search, not another product’s log', (text) => {
  expect(analyze(text)).toMatchObject({ isFromOtherProduct: false, notes: [] });
});

test('a typed phrase gets no warning that it contains no event', () => {
  expect(analyze('LCR copy failed').notes).toEqual([]);
});

// TechNet aa998632: State describes the clustered mailbox server, not its nodes.
test('an online mailbox server with a missing node is not reported as healthy', () => {
  const { statedSlugs, statedCauses } = analyze(
    'Identity : MAIL1\nState : Online\nOperationalMachines : {OAK2 <Active>}\nFailedResources : {}',
  );
  expect(statedSlugs).toEqual(['mailbox-server-listing']);
  expect(statedCauses[0]?.quote).toContain('OAK2');
});
