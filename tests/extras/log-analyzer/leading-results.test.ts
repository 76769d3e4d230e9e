import { expect, test } from 'vitest';
import { STATED_CAUSES } from '#log-analyzer';
import cases from './leading-results.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';

test.each(cases)('the first result for $id is $first', ({ input, first, quotes }) => {
  const { unreadOutput, unread, statedSlugs, notes, slugs } = analyze(input);
  expect(unreadOutput?.isFirst ? 'unread' : statedSlugs[0]).toBe(first);
  expect(unread.join('\n')).toContain(quotes);
  expect(notes).toEqual([]);
  expect(slugs.includes('database-is-corrupt') && first !== 'exchange-corrupt').toBe(false);
});

// Microsoft KB 2531163, and TechNet bb124343
test.each([-1018, -1206, -501, -528, -515])('the advice for error %i suits the file', (error) => {
  const causesFor = (process: string): string[] =>
    analyze(`${process} (2140) Database recovery/restore failed with unexpected error ${error}.`)
      .statedSlugs;
  expect(causesFor('Microsoft.Exchange.Cluster.ReplayService')).toEqual(['passive-copy-damaged']);
  expect(causesFor('edgetransport')).toEqual(['transport-database']);
  expect(causesFor('MSExchangeIS')).toEqual([expect.stringMatching(/^(?:exchange|log)-/)]);
});

const checksumEvent = (process: string, file: string): string =>
  `Log Name: Application\nSource: ESE\nDate: 12/30/2016 9:14:02 AM\nEvent ID: 474\nLevel: Error\nDescription:\n${process} (2412) SG1: The database page read from the file "${file}" failed verification due to a page checksum mismatch. The read operation will fail with error -1018 (0xfffffc06).`;

test.each([
  ['passive-copy-damaged', 'Microsoft.Exchange.Cluster.ReplayService', 'F:\\SG1\\DB1.edb'],
  ['transport-database', 'edgetransport', 'C:\\Queue\\mail.que'],
])('a damaged or dismounted active copy comes before %s', (slug, process, file) => {
  const other = checksumEvent(process, file);
  const active = checksumEvent('MSExchangeIS', 'E:\\SG1\\DB1.edb');
  expect(analyze(`${other}\n\n${active}`).statedSlugs).toEqual(['exchange-corrupt', slug]);
  expect(analyze(`${active}\n\n${other}`).statedSlugs).toEqual(['exchange-corrupt', slug]);
  const dismounted = analyze(`Name : DB1\nMounted : False\n\n${other}`);
  expect(dismounted.statedSlugs).toEqual(['copy-dismounted', slug]);
  expect(dismounted.slugs).not.toContain('database-is-corrupt');
});

test.each([
  ['Name : DB1\\MBX1\nStatus : Failed\nActiveCopy : True', /ActiveCopy : True.*For an active copy/],
  ['Name : RDB1\nRecovery : True\nMounted : False', /If the database serves users.*recovery/],
])('the explanation of %j covers that kind of database copy', (text, expected) => {
  const { meaning, nextStep } = analyze(text).statedCauses[0]?.cause ?? {};
  expect(`${meaning} ${nextStep}`).toMatch(expected);
});

test('if the damaged file is unknown, the advice covers a passive and an active copy', () => {
  expect(STATED_CAUSES['exchange-corrupt']?.nextStep).toMatch(/passive.*reseed.*active.*restore/);
});

test.each([
  [0, 0, 'checksums-listing'],
  [10, 0, 'exchange-corrupt'],
  [0, 2, 'exchange-corrupt'],
])('%i bad checksums and %i wrong page numbers give %s', (bad, wrong, slug) => {
  const counts = `51200 pages seen\n${bad} bad checksums\n0 correctable checksums\n310 uninitialized pages\n${wrong} wrong page numbers`;
  expect(analyze(counts)).toMatchObject({ statedSlugs: [slug], unread: [], notes: [] });
});

test('event 2095 can be looked up', () => {
  expect(analyze('2095').statedSlugs).toEqual(['reseed-required']);
});

test.each([
  ['first-site-lost', /quorum.*Mount-Database/],
  ['eseutil-on-mounted-database', /^If Eseutil.*mounted/],
])('the advice for %s checks the usual cause first', (id, expected) => {
  const [finding] = analyze(cases.find((testCase) => testCase.id === id)?.input ?? '').statedCauses;
  expect(finding?.cause.nextStep).toMatch(expected);
});
