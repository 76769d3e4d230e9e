// Every date format is either parsed or reported with the expected format.
import { expect, test } from 'vitest';
import { today } from '#authoring';
import { importFixture } from '../support/import.ts';

const post = (...lines: readonly string[]): string =>
  `---\ntitle: One\n${lines.join('\n')}\n---\nText.\n`;

/** Imports one post for each date into the same folder, and returns the dates and the report. */
function importPostsWithDates(...dates: readonly string[]) {
  const files = dates.map(
    (date, index) => [`posts/${index + 1}.md`, post(`date: ${date}`)] as const,
  );
  const { read, report } = importFixture(Object.fromEntries(files));
  const days = dates.map((_, index) => /^date: (.*)$/m.exec(read(`${index + 1}.md`))?.[1]);
  return { days, report };
}

const AMBIGUOUS_DATE_MESSAGE = 'The date is ambiguous';
const INVALID_DATE_MESSAGE =
  'The date could not be read; use the format YYYY-MM-DD, such as 2009-07-14 (1)\n';

test('dates with a month name in any supported language, or with the year first, are parsed', () => {
  const { days, report } = importPostsWithDates(
    'July 14, 2009',
    '14th July 2009',
    'Tue, 14 Jul 2009 23:30:00 -0800',
    'Tue Jul 14 2009 10:22:00 GMT+0200 (Central European Summer Time)',
    '14. Juli 2009',
    '14 de julio de 2009',
    '14 июля 2009 г.',
    '2009年7月14日',
    '2009.07.14',
    '20090714',
  );
  expect(days).toEqual(days.map(() => '2009-07-14'));
  expect(report).not.toMatch(/The date|date is missing or invalid/);
});

test('one unambiguous date, with a day above 12, sets the day and month order for its whole folder', () => {
  const european = importPostsWithDates('07/12/2009', '13/12/2009');
  expect(european.days).toEqual(['2009-12-07', '2009-12-13']);
  const american = importPostsWithDates('07/12/2009', '12/13/2009');
  expect(american.days).toEqual(['2009-07-12', '2009-12-13']);
  expect(european.report + american.report).not.toContain(AMBIGUOUS_DATE_MESSAGE);
});

test('an ambiguous date is read as day-first or month-first according to the nearest folder with an unambiguous date', () => {
  const { read, report } = importFixture({
    'home/a.md': post('date: 13/12/2009'),
    'home/b/index.md': post('date: 07/12/2009'),
    'office/c.md': post('date: 12/13/2009'),
    'office/d/index.md': post('date: 07/12/2009'),
  });
  expect(read('b.md')).toContain('date: 2009-12-07\n');
  expect(read('d.md')).toContain('date: 2009-07-12\n');
  expect(report).not.toContain(AMBIGUOUS_DATE_MESSAGE);
});

test('dates written with dots are parsed with the day first', () => {
  const { days, report } = importPostsWithDates('07.12.2009', '08/12/2009');
  expect(days).toEqual(['2009-12-07', '2009-12-08']);
  expect(report).not.toContain(AMBIGUOUS_DATE_MESSAGE);
});

test('a date that stays ambiguous is reported with its post and the interpretation used', () => {
  const { days, report } = importPostsWithDates('07/12/2009', '12/12/2009');
  expect(days).toEqual(['2009-12-07', '2009-12-12']);
  expect(report).toContain(
    `${AMBIGUOUS_DATE_MESSAGE}; check that the day and month are in the correct order (1)\n    old/posts/1.md:3  date: 07/12/2009, read as 7 December 2009\n`,
  );
  expect(importPostsWithDates('07/12/2009', '13/12/2009', '12/13/2009').report).toContain(
    `${AMBIGUOUS_DATE_MESSAGE}`,
  );
});

test.each(['sometime in July', 'July 2009', '7/14/09', '31/02/2009', '2009-02-30'])(
  'the invalid date "%s" is reported with the expected format',
  (date) => {
    const { days, report } = importPostsWithDates(date);
    expect(days).toEqual([today()]);
    expect(report).toContain(`${INVALID_DATE_MESSAGE}    old/posts/1.md:3  date: ${date}\n`);
    expect(report).toContain(
      'The post’s date is missing or invalid, so it was set to today’s date (1)\n',
    );
  },
);

test('a post with an empty or placeholder date is imported with today’s date', () => {
  const { days, report } = importPostsWithDates(
    '',
    '0001-01-01T00:00:00Z',
    'Mon, 30 Nov -0001 00:00:00 +0000',
  );
  expect(days).toEqual([today(), today(), today()]);
  expect(report).toContain(
    'The post’s date is missing or invalid, so it was set to today’s date (3)\n',
  );
  expect(report).not.toContain('The date could not');
});

test('update and expiry dates are parsed in the same way as publication dates', () => {
  const updated = importFixture({ 'one.md': post('date: 13/12/2009', 'updated: 07/01/2010') });
  expect(updated.read('one.md')).toContain('date: 2009-12-13\nupdated: 2010-01-07\n');
  const nestedUpdate = importFixture({
    'one.md': post('date: 2009-12-13', 'last_update:', '  date: January 7, 2010'),
  });
  expect(nestedUpdate.read('one.md')).toContain('updated: 2010-01-07\n');
  const expired = importFixture({ 'one.md': post('date: 2009-12-13', 'expiryDate: 13/01/2010') });
  expect(expired.read('one.md')).toContain('draft: true\n');
  const invalidExpiry = importFixture({
    'one.md': post('date: 2009-12-13', 'expiryDate: next year'),
  });
  expect(invalidExpiry.read('one.md')).toContain('draft: true\n');
  expect(invalidExpiry.report).toContain(
    `${INVALID_DATE_MESSAGE}    old/one.md:4  expiryDate: next year\n`,
  );
});

test('posts on the same date are ordered by time, including 12-hour times', () => {
  const { read } = importFixture({
    'a.md': post('date: July 14, 2009 9:30 PM'),
    'b.md': post('date: July 14, 2009 10:00 AM'),
    'c.md': post('date: 2009-07-14 9:00:00'),
    'd.md': post('date: 2009-07-15 9:00:00'),
  });
  const orders = ['a', 'b', 'c', 'd'].map((name) => /^order: (.*)$/m.exec(read(`${name}.md`))?.[1]);
  expect(orders).toEqual(['3', '2', '1', undefined]);
});

test.each([
  '_posts/2009-07-14-a.md',
  '_posts/2009-07-14-outage-of-2009-07-01.md',
  'posts/2009/07/14/a.md',
])('the date in %s takes precedence over a date in a parent folder', (path) => {
  const { read, names } = importFixture({ [`backup-2024-05-01/${path}`]: post() });
  expect(read(names[0] ?? '')).toContain('\ndate: 2009-07-14\n');
});
