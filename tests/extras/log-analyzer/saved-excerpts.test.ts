import { expect, test } from 'vitest';
import saved from './saved-excerpts.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';

const errorsIn = (text: string): string[] =>
  analyze(text).unexplainedErrors.listed.map(({ quote }) => quote);
const clusterError = (message: string): string =>
  `00000b10.00000c24::2026/02/17-03:10:05.250 ERR   [RES] ${message}\n`;
const sqlLine = (message: string): string => `2026-02-17 03:10:05.25 spid9s      ${message}\n`;

test.each(['<time>', '[redacted]', 'xxxx/xx/xx-xx:xx:xx'])(
  'an error is quoted if its time is %s',
  (mask) => {
    const [note] = analyze(saved['time-masked'].replaceAll('<time>', mask)).notes;
    expect(note).toContain('5893');
    expect(note).not.toContain('INFO');
  },
);

test('an unrecognised error is listed beside a stated cause', () => {
  const text = saved['denied-file-before-chkdsk'];
  expect(analyze(text).statedSlugs).toHaveLength(1);
  expect(errorsIn(text)).toEqual([expect.stringContaining('notes.txt')]);
});

test('every error in a long log is listed or counted', () => {
  const text = Array.from({ length: 80 }, (_, index) =>
    clusterError(`Fault ${index}`).repeat(2),
  ).join('');
  const { listed, omittedCount } = analyze(text).unexplainedErrors;
  expect([listed.length, omittedCount]).toEqual([50, 60]);
  expect([listed[0], listed.at(-1)]).toEqual([
    { quote: 'ERR [RES] Fault 0', count: 2 },
    { quote: 'ERR [RES] Fault 79', count: 2 },
  ]);
});

test('a SQL Server error is listed with its message, unless the message is recognised', () => {
  const number = sqlLine('Error: 50001, Severity: 16, State: 1.');
  expect(errorsIn(number + sqlLine('Import failed.'))).toEqual([
    expect.stringMatching(/50001.*Import failed/),
  ]);
  expect(errorsIn(number + sqlLine('There is not enough space on the disk.'))).toEqual([]);
});

test.each([
  'Level,Date and Time,Source,Event ID,Message\nError,2/17/2026 3:10:05 AM,Acme,77,Fan stopped',
  'Source: Acme\nEvent ID: 77\nLevel: Error\nDescription: Fan stopped',
])('an event from an unknown source is listed only if it is an error: %j', (text) => {
  expect(errorsIn(text)).toEqual(['Acme (event 77) Fan stopped']);
  expect(errorsIn(text.replace('Error', 'Information'))).toEqual([]);
});

test('a Windows Server 2003 cluster.log names the node that became unreachable', () => {
  expect(analyze(saved['communication-lost']).times).toEqual([
    expect.stringMatching(/^1123 03:10:05.*OAK2/),
  ]);
});

// Microsoft: "Troubleshoot the event ID 50 error message", and "ESE 455 -1811" (bb266899).
test.each([
  ['delayed-write', 'delayed-write'],
  ['log-file-missing', 'log-missing'],
] as const)('the record "%s" states the cause %s', (id, slug) => {
  expect(analyze(saved[id]).statedSlugs).toEqual([slug]);
});

test.each(['26180', '1135'])('a description that mentions event %s is not that event', (id) => {
  expect(analyze(saved['id-inside-message'].replace('26180', id))).toMatchObject({
    eventIds: ['1066'],
    notes: [],
  });
});

test.each([
  saved['two-column-record'],
  saved['two-column-record'].replaceAll(/ +/g, ' '),
  'Source: FailoverClustering\tLogged: 2/17/2026 3:10:05 AM\nEvent ID: 1069\tTask Category: None',
  'TimeCreated,Id\n46070.13200,1069',
  'TimeCreated;Id\n46070,1320023148;1069',
  'Date\tTime\tEvent ID\n46070\t0.132002315\t1069',
])('the time is read from two-column records and serial dates: %j', (text) => {
  expect(analyze(text).timeline.entries).toMatchObject([
    { at: Date.UTC(2026, 1, 17, 3, 10, 5), evidence: expect.arrayContaining(['1069']) },
  ]);
});
