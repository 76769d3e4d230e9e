import { expect, test } from 'vitest';
import { analyze } from './support/analyze.ts';

const event = (time: string, loggedBy: string, id: number, message: string): string =>
  `TimeCreated : ${time}\nMachineName : ${loggedBy}\nId : ${id}\nMessage : ${message}\n\n`;
const RESTART =
  'The process C:\\Windows\\system32\\shutdown.exe (N2) has initiated the restart of computer N2 on behalf of user CONTOSO\\ann for the following reason: Other (Planned)';
const restart = (time: string, loggedBy = 'N2'): string => event(time, loggedBy, 1074, RESTART);
const removal = event('9/14/2026 4:05:11 AM', 'N1', 1135, "Cluster node 'N2' was removed …");

test('a restart just before a node is removed is reported with its requester, not as a failure', () => {
  const { slugs, plannedStops } = analyze(restart('9/14/2026 4:04:30 AM') + removal);
  expect(slugs).toEqual([]);
  expect(plannedStops[0]).toBe(
    'A restart or shutdown of Windows was requested on N2 (14 Sept 2026, 04:04:30). The request was made by shutdown.exe on behalf of CONTOSO\\ann.',
  );
});

test.each([
  ['days earlier', restart('9/11/2026 4:04:30 AM')],
  ['an hour earlier', restart('9/14/2026 3:04:30 AM')],
  ['afterwards', restart('9/14/2026 4:07:00 AM')],
  ['on another node', restart('9/14/2026 4:04:30 AM', 'N3')],
  ['without a time', `${RESTART}\n\n`],
])('a restart %s does not explain the removal of a node', { tags: 'content' }, (_when, text) => {
  expect(analyze(text + removal).slugs).toContain('failed-over-by-itself');
});

test.each([
  'Der Prozess C:\\Program Files\\Tool\\a.exe (N2) hat … für den Benutzer NT-AUTORITÄT\\SYSTEM …',
  'ユーザー NT-AUTORITÄT\\SYSTEM の代わりに、プロセス C:\\Windows\\a.exe (N2) …',
])('the requester is found whatever the language and word order: %s', (message) => {
  const { plannedStops } = analyze(event('2026/09/14 4:04:30', 'N2', 1074, message));
  expect(plannedStops[0]).toContain('by a.exe on behalf of NT-AUTORITÄT\\SYSTEM.');
});

test('a requested stop of SQL Server explains the lost connection, and names no requester', () => {
  const { slugs, plannedStops } =
    analyze(`2026-09-14 04:05:10.00 spid9s      SQL Server is terminating in response to a 'stop' request from Service Control Manager.
2026-09-14 04:05:11.00 spid20s     Always On Availability Groups connection with secondary database terminated for primary database 'A'.`);
  expect(slugs).toEqual([]);
  expect(plannedStops).toContain(
    'These log entries do not show who requested the shutdown or failover.',
  );
});

test('quorum loss after a planned restart is still diagnosed', { tags: 'content' }, () => {
  const quorum = event('9/14/2026 4:05:12 AM', 'N1', 1177, '…');
  const { slugs } = analyze(restart('9/14/2026 4:04:30 AM') + removal + quorum);
  expect(slugs[0]).toBe('witness-gone-then-a-node');
});

test(
  'incidents on different days are diagnosed separately, the latest first',
  { tags: 'content' },
  () => {
    const text = `2026-09-01 04:05:21.00 Server      Error: 19407, Severity: 16, State: 1.\n\n${removal}`;
    expect(analyze(text).slugs[0]).toBe('failed-over-by-itself');
    expect(analyze(text, { incidentIndex: 0 }).slugs[0]).toBe('lease-expired');
  },
);

test.each(['NT AUTHORITY\\NETWORK SERVICE', 'CONTOSO\\John Smith'])(
  'the requester %s is named in full',
  (account) => {
    const text = restart('9/14/2026 4:04:30 AM').replace('CONTOSO\\ann', account);
    expect(analyze(text).plannedStops[0]).toContain(`by shutdown.exe on behalf of ${account}.`);
  },
);

test.each([' of user', 'user', 'CONTOSO\\John', 'Smith', 'Smith for'])(
  'the requester is read in full if the message wraps after %j',
  (words) => {
    const message = RESTART.replace('ann', 'John Smith').replace(
      `${words} `,
      `${words}\n          `,
    );
    const { plannedStops } = analyze(event('9/14/2026 4:04:30 AM', 'N2', 1074, message));
    expect(plannedStops[0]).toContain('by shutdown.exe on behalf of CONTOSO\\John Smith.');
  },
);

const SLOW_DISK = 'The IO operation at logical block address 0x1 for Disk 2 was retried.';

test.each([
  ['1:00:00', false],
  ['4:08:00', true],
])('a fault at %s is a cause only if it is not long before a requested restart', (at, isCause) => {
  const fault = event(`9/14/2026 ${at} AM`, 'N2', 153, SLOW_DISK);
  const { statedCauses } = analyze(fault + restart('9/14/2026 4:05:00 AM') + removal);
  expect(statedCauses).toMatchObject([{ isCause }]);
});

test.each([
  ['4:04:30', true],
  ['5:05:00', false],
])('a restart at %s is shown first only if it precedes the outage', (at, isStopFirst) => {
  const quorum = event('9/14/2026 4:05:12 AM', 'N1', 1177, '…');
  expect(analyze(removal + quorum + restart(`9/14/2026 ${at} AM`))).toMatchObject({ isStopFirst });
});
