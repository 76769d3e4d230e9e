import { expect, test } from 'vitest';
import { STATED_CAUSES } from '#log-analyzer';
import messages from './stated-cause-messages.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';

const causesOf = (message: string): string[] =>
  analyze(`2026-09-14 04:05:10.00 spid9s      ${message}`).statedSlugs;

test.each([
  ['Server is in script upgrade mode.', ['administrator-only']],
  ['Server is in single user mode.', ['administrator-only']],
  ["Failed to open the database 'A' configured in the login object.", []],
])('a failed SYSTEM login is not blamed on permissions if the reason is: %s', (reason, slugs) => {
  const message = String.raw`Login failed for user 'NT AUTHORITY\SYSTEM'. Reason: ${reason}`;
  expect(causesOf(message)).toEqual(slugs);
  expect(causesOf(`[hadrag] ODBC Error: ${message}`)).toEqual(slugs);
});

const event = (source: string, id: number, message: string): string =>
  `Log Name: Application\nSource: ${source}\nDate: 9/14/2026 4:05:10 AM\nEvent ID: ${id}\nLevel: Error\nDescription:\n${message}\n\n`;
const ESE_MESSAGES = Object.entries({
  ...messages,
  'log-mismatch': 'Database recovery failed with error -1216',
}).filter(([slug]) => STATED_CAUSES[slug]?.source?.title.includes('Extensible Storage Engine'));

test.each(ESE_MESSAGES)('%s is a cause only if Exchange’s ESE logs it', (slug, message) => {
  for (const text of [
    event('ESENT', 454, message),
    event('NTDS ISAM', 454, message),
    `svchost (1234,R,98) ${message}`,
    `lsass (500) ${message}`,
  ])
    expect(analyze(text)).toMatchObject({ statedSlugs: [], eventIds: [], slugs: [] });
  const exchangeEvent = event('ESE', 454, `Information Store - DB1 (1234) ${message}`);
  expect(analyze(exchangeEvent).statedSlugs).toContain(slug);
  expect(causesOf(`Microsoft.Isam.Esent.Interop: ${message}`)).toContain(slug);
});

test('an ESE error from SQL Server does not outrank an expired lease (KB 2811566)', () => {
  const denied =
    'sqlservr (1472) An attempt to open the file "Api.chk" failed with system error 5. The open file operation will fail with error -1032 (0xfffffbf8).';
  const log = event('ESENT', 490, denied) + event('MSSQLSERVER', 19_407, messages.lease);
  expect(analyze(log).statedSlugs).toEqual(['lease']);
});

test('a full disk is reported as a cause, whichever program logs it', () => {
  const message = 'svchost (12) An attempt to write to the file failed with system error 112.';
  expect(analyze(event('ESENT', 482, message)).statedSlugs).toEqual(['disk-full']);
});

test('granting access to the endpoint is not advised for an anonymous login', () => {
  expect(causesOf(messages['endpoint-anonymous'])).toEqual(['endpoint-anonymous']);
});

test.each([
  messages['endpoint-anonymous'],
  messages['endpoint-permission'],
  messages['endpoint-certificate'],
  messages['endpoint-settings'],
  'Connection handshake failed. An OS call failed: (8009030c)',
])('a Service Broker login is not taken for a replica: %s', (reason) => {
  const failure = `login attempt failed with error: '${reason}'`;
  expect(analyze(`Service Broker ${failure}`)).toMatchObject({ statedSlugs: [], slugs: [] });
  expect(causesOf(`Database Mirroring ${failure}`)).not.toEqual([]);
});

test.each([
  [1658, 'Die Cloudzeugenressource konnte Azure nicht erreichen.', ['cloud-witness']],
  [1659, 'Die Cloudzeugenressource wurde nicht authentifiziert.', ['cloud-witness-key']],
  [1568, "Cluster disk resource 'Disk 1' found the disk identifier to be stale.", []],
  [1568, messages['cloud-witness'], ['cloud-witness']],
  [1569, messages['cloud-witness-key'], ['cloud-witness-key']],
])('event %i is a cloud witness fault only if its ID or message says so: %s', (id, text, slugs) => {
  const log = event('Microsoft-Windows-FailoverClustering', id, text);
  expect(analyze(log).statedSlugs).toEqual(slugs);
});

test.each(['1568', '1569', '1658', '1659'])('event %s can be looked up', (id) => {
  expect(analyze(id).eventIds).toEqual([id]);
});

test.each([665, 1450])('operating system error %i suggests fragmentation (KB 2002606)', (error) => {
  const message = messages['io-error'].replace('170', String(error));
  expect(causesOf(message)).toEqual(['file-fragmented']);
});

test('a forced failover that was refused is not reported as having happened', () => {
  const { statedCauses } = analyze(
    `${messages['forced-failover-requested']};\nMsg 41122, Level 16, State 12, Line 1`,
  );
  expect(statedCauses).toMatchObject([{ slug: 'forced-failover-requested', isCause: false }]);
});

test.each([
  ["The log for database 'Sales v1.2' is not available.", 'database-offline'],
  [
    "An error occurred while processing the log for database 'A'. If possible, restore from backup. If a backup is not available, it might be necessary to rebuild the log.",
    'page-corrupt',
  ],
])('errors 9001 and 9004 are distinguished by their messages: %s', (message, slug) => {
  expect(causesOf(message)).toEqual([slug]);
});
