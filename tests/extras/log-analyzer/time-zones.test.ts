import { expect, test } from 'vitest';
import { parseLog } from '#log-analyzer';
import { analyze } from './support/analyze.ts';

const lostConnectionLine = (time: string): string =>
  `0a.0b::${time}.000 WARN  [NETWORK] Lost connection to node N2\n`;
const lostQuorumLine = (time: string): string =>
  `0a.0b::${time}.000 WARN  [QUORUM] Node 1: Lost quorum (1)\n`;
const leaseExpiredLine = (time: string): string =>
  `${time}.00 Server      Error: 19407, Severity: 16, State: 1.\n`;
const utcAdjustmentLine = (time: string, offset: string): string =>
  `${time}.00 Server      UTC adjustment: ${offset}\n`;
const clusterLogHeader = (zone: string): string => `[=== Cluster ===]
UTC = localtime + time zone offset;the time zone offset of this machine is -120 minutes, or -2 hours
The logs were generated using ${zone}\n`;

test('an offset is inferred from two matching events, and a note reports it', () => {
  const clusterLog =
    lostConnectionLine('2026/09/14-02:05:11') + lostQuorumLine('2026/09/14-02:05:40');
  const { times, timeNotes } = analyze(
    clusterLog + leaseExpiredLine('2026-09-14 07:35:12') + leaseExpiredLine('2026-09-14 07:35:41'),
  );
  expect(times[0]).toBe('1135 07:35:11 N2');
  expect(timeNotes).toContain('UTC+5:30, because this offset aligns 2 events with the other logs');
});

test('events that recur every hour are not enough to infer the offset', () => {
  const hours = ['10', '11', '12'];
  const text = hours.map(
    (hour) =>
      lostConnectionLine(`2026/09/14-${hour}:05:11`) +
      leaseExpiredLine(`2026-09-14 ${Number(hour) + 3}:05:11`),
  );
  expect(analyze(text.join('')).warnings).toContain(
    'cannot be reliably ordered relative to the UTC entries',
  );
});

test('a cluster log whose header says local time is not shifted', () => {
  const { times } = analyze(
    clusterLogHeader('local time') +
      lostConnectionLine('2026/09/14-04:05:11') +
      leaseExpiredLine('2026-09-14 04:09:00'),
  );
  expect(times).toEqual(['1135 04:05:11 N2', '19407 04:09:00']);
});

test('a cluster log header gives the time zone of the other logs', () => {
  const { times, timeNotes } = analyze(
    clusterLogHeader('Coordinated Universal Time (UTC)') +
      lostConnectionLine('2026/09/14-02:05:11') +
      leaseExpiredLine('2026-09-14 04:09:00'),
  );
  expect(times).toEqual(['1135 04:05:11 N2', '19407 04:09:00']);
  expect(timeNotes).toContain('assumed to be in UTC+2');
});

test.each(['', utcAdjustmentLine('2026-09-14 01:00:00', '2:00')])(
  'a cluster log without a header is taken as local time if it coincides with a local log',
  (adjustmentLine) => {
    const { times, timeNotes } = analyze(
      adjustmentLine +
        leaseExpiredLine('2026-09-14 04:05:12') +
        lostConnectionLine('2026/09/14-04:05:11'),
    );
    expect(times).toEqual(['1135 04:05:11 N2', '19407 04:05:12']);
    expect(timeNotes).toContain('-UseLocalTime');
  },
);

test('an offset from before a daylight saving change is used only if a matching event confirms it', () => {
  const errorLog =
    utcAdjustmentLine('2026-09-14 01:00:00', '2:00') + leaseExpiredLine('2026-11-20 04:05:12');
  const unmatched = analyze(errorLog + lostConnectionLine('2026/11/20-03:00:00'));
  expect(unmatched.times).toContain('1135 03:00:00 UTC N2');
  expect(unmatched.warnings).toContain('may have changed the offset to UTC+1');
  expect(analyze(errorLog + lostConnectionLine('2026/11/20-03:05:11')).times[0]).toBe(
    '1135 04:05:11 N2',
  );
});

test('an event that is copied with its XML states its own offset and date order', () => {
  const { times, warnings } = analyze(`Date: 03/04/2026 04:05:11
Event ID: 1177
Description:
The Cluster service is shutting down.

Run the wizard.
Event Xml:
<Event xmlns="x">
<EventID>1177</EventID>
<TimeCreated SystemTime="2026-04-03T02:05:11.5Z" />
</Event>
${lostConnectionLine('2026/04/03-02:00:00')}`);
  expect(times).toEqual(['1135 04:00:00 N2', '1177 04:05:11']);
  expect(warnings).toBe('');
});

test('a newest-first export applies each UTC adjustment to the entries above it', () => {
  const { times } = analyze(`Date,Source,Severity,Message
09/14/2026 04:05:21,Server,Unknown,Error: 19407<c/> Severity: 16<c/> State: 1.
09/14/2026 01:00:00,Server,Unknown,UTC adjustment: 2:00
${lostConnectionLine('2026/09/14-02:00:00')}`);
  expect(times).toEqual(['1135 04:00:00 N2', '19407 04:05:21']);
});

test('each file has its own day/month order', () => {
  const event = (date: string, id: number): string => `Date: ${date} 10:00:00\nEvent ID: ${id}\n`;
  const { times } = analyze([
    parseLog(event('04/13/2026', 1201) + event('04/05/2026', 1135), [], 'us.txt'),
    parseLog(event('14/04/2026', 1201) + event('06/04/2026', 1177), [], 'uk.txt'),
  ]);
  expect(times.slice(0, 2)).toEqual(['1135 5 Apr, 10:00:00', '1177 6 Apr, 10:00:00']);
});

test('the reader can correct an ambiguous date order', () => {
  const text = 'Date: 03/04/2026 10:00:00\nEvent ID: 1135';
  const key = analyze(text).timeline.notes.find(({ isWarning }) => isWarning)?.setting?.key ?? '';
  const { timeline, warnings } = analyze(text, { timeSettings: { [key]: 0 } });
  expect(timeline.entries[0]?.at).toBe(Date.UTC(2026, 2, 4, 10));
  expect(warnings).toBe('');
});

test('dates without a year stay in order across New Year', () => {
  const { times } =
    analyze(`Jan  1 00:00:05 N1 The Cluster service is shutting down because quorum was lost.
Dec 31 23:59:58 N1 Cluster node 'N2' was removed from the active failover cluster membership.`);
  expect(times).toEqual(['1135 31 Dec, 23:59:58 N2', '1177 1 Jan, 00:00:05']);
});

const BANNER = 'Microsoft SQL Server 2019 (RTM) - 15.0.2000.5 (X64)';
const errorLogHeader = (time: string, offset: string, server: string): string =>
  `${time}.00 Server      ${BANNER}\n${utcAdjustmentLine(time, offset)}${time}.50 spid9s      Server name is '${server}'.\n`;
const offsetsIn = (text: string) => parseLog(text).sections.map(({ serverOffset }) => serverOffset);

test('the version banner of an ERRORLOG is in the time zone that the next entry states', () => {
  const first = errorLogHeader('2026-12-01 01:00:00', '-5:00', 'SQL2');
  expect(offsetsIn(first)).toEqual([-300]);
  expect(analyze(first).warnings).toBe('');
  const second = errorLogHeader('2026-11-30 01:00:00', '1:00', 'SQL1');
  expect(offsetsIn(first + second)).toEqual([-300, 60]);
  expect(offsetsIn(leaseExpiredLine('2026-11-01 01:00:00') + first)).toEqual([undefined, -300]);
});

test('in a newest-first export, a UTC adjustment also applies to the version banner below it', () => {
  const log = `Date,Source,Severity,Message
09/14/2026 04:05:21,Server,Unknown,Error: 19407<c/> Severity: 16<c/> State: 1.
09/14/2026 01:00:00,Server,Unknown,UTC adjustment: 2:00
09/14/2026 01:00:00,Server,Unknown,${BANNER}\n`;
  expect(offsetsIn(log)).toEqual([120]);
  expect(offsetsIn(`${log}09/13/2026 23:00:00,Server,Unknown,Error: 19407`)).toEqual([
    120,
    undefined,
  ]);
});

test('the time zone selectors keep their order when the reader changes one', () => {
  const text = leaseExpiredLine('2026-09-14 04:05:12') + lostConnectionLine('2026/09/14-02:05:11');
  const keysWith = (timeSettings: Record<string, number>) =>
    analyze(text, { timeSettings }).timeline.notes.flatMap(({ setting }) => setting?.key ?? []);
  const keys = keysWith({});
  expect(keys).toHaveLength(2);
  for (const key of keys) expect(keysWith({ [key]: 120 })).toEqual(keys);
});
