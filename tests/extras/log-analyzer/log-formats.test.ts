// Tests that the same two events are read from every form in which administrators save them.
import { expect, test } from 'vitest';
import { parseLog } from '#log-analyzer';
import { analyze } from './support/analyze.ts';

const PROVIDER = 'Microsoft-Windows-FailoverClustering';
const REMOVED = "Cluster node 'N2' was removed from the active failover cluster membership.";
const QUORUM = 'The Cluster service is shutting down because quorum was lost.';
const EVENTS = [
  { id: 1177, time24h: '16:25:19', time12h: '4:25:19 PM', message: QUORUM },
  { id: 1135, time24h: '16:05:11', time12h: '4:05:11 PM', message: REMOVED },
];
const formatEvents = (
  format: (event: (typeof EVENTS)[number]) => string,
  separator = '\r\n',
): string => EVENTS.map(format).join(separator);

/** Lists each timeline entry with its full date, in the form `2026-09-14T16:05:11 1135`. */
const entriesOf = (text: string): string[] =>
  analyze(text).timeline.entries.map(
    ({ at, evidence }) => `${new Date(at).toISOString().slice(0, 19)} ${evidence.join(' ')}`,
  );

const viewerCsv = (header: string, date: string): string =>
  `${header}\r\n${formatEvents(({ id, time24h }) => `X,${date} ${time24h},${PROVIDER},${id},Y,"1, 2\r\n\r\n1069"`)}`;
const viewerText = (fieldNames: string, date: string): string => {
  const [source, time, eventId, description] = fieldNames.split(',');
  return formatEvents(
    ({ id, time24h }) =>
      `${source}: ${PROVIDER}\n${time}: ${date} ${time24h}\n${eventId}: ${id}\n${description}:\n…`,
  );
};
const formatList = formatEvents(
  ({ id, time12h, message }) =>
    `TimeCreated : 9/14/2026 ${time12h}\nId : ${id}\nMessage : ${message}`,
  '\n\n',
);

test.each(
  Object.entries({
    'English CSV': viewerCsv('Level,Date and Time,Source,Event ID,Task Category', '9/14/2026'),
    'German CSV': viewerCsv(
      'Ebene,Datum und Uhrzeit,Quelle,Ereignis-ID,Aufgabenkategorie',
      '14.09.2026',
    ),
    'French CSV': viewerCsv(
      'Niveau,Date et heure,Source,ID de l’événement,Catégorie de la tâche',
      '14/09/2026',
    ),
    'Spanish CSV': viewerCsv(
      'Nivel,Fecha y hora,Origen,Id. del evento,Categoría de la tarea',
      '14/09/2026',
    ),
    'Japanese CSV': viewerCsv(
      'レベル,日付と時刻,ソース,イベント ID,タスクのカテゴリ',
      '2026/09/14',
    ),
    'German text': viewerText('Quelle,Datum,Ereignis-ID,Beschreibung', '14.09.2026'),
    'French text': viewerText('Source ,Date ,ID de l’événement ,Description ', '14 sept. 2026'),
    'Spanish text': viewerText(
      'Origen,Fecha,Id. del evento,Descripción',
      '14 de septiembre de 2026',
    ),
    'Japanese text': viewerText('ソース,日付,イベント ID,説明', '2026年9月14日'),
    'a quoted mail': `From: Ann\nSent: Tuesday, September 15, 2026 9:12:44 AM\nSubject: Outage\n\n${formatList.replaceAll(/^/gm, '> > ')}`,
    'Format-List with the message first': formatEvents(
      ({ id, time12h, message }) =>
        `Message     : ${message}\n              \n              Source: see above\nId          : ${id}\nLevel       : 1\nTimeCreated : 9/14/2026 ${time12h}`,
      '\n\n',
    ),
    'Format-Table': `   ProviderName: ${PROVIDER}\n\nTimeCreated              Id LevelDisplayName Message\n-----------              -- ---------------- -------\n${formatEvents(({ id, time12h }) => `9/14/2026 ${time12h}   ${id} Critical         The ...`)}`,
    'Export-Csv': `#TYPE System.Diagnostics.Eventing.Reader.EventLogRecord\n"Message","Id","RecordId","ProviderName","TimeCreated"\n${formatEvents(({ id, time12h, message }) => `"${message}\nRun the ""wizard"".","${id}","1069","${PROVIDER}","9/14/2026 ${time12h}"`)}`,
    'ConvertTo-Html': `<tr><th>TimeCreated</th><th>Id</th><th>Message</th></tr>\n${formatEvents(({ id, time12h, message }) => `<tr><td>9/14/2026 ${time12h}</td><td>${id}</td><td>${message}</td></tr>`)}`,
    'ConvertTo-Xml': formatEvents(
      ({ id, time12h, message }) =>
        `<Object>\n<Property Name="Message">${message}</Property>\n<Property Name="Id">${id}</Property>\n<Property Name="TimeCreated">9/14/2026 ${time12h}</Property>\n</Object>`,
    ),
    'Export-Clixml': formatEvents(
      ({ id, time24h, message }) =>
        `<Obj RefId="0">\n<Props>\n<I32 N="Id">${id}</I32>\n<DT N="TimeCreated">2026-09-14T${time24h}.1+02:00</DT>\n</Props>\n<MS>\n<S N="Message">${message}</S>\n</MS>\n</Obj>`,
    ),
    'indented XML': formatEvents(
      ({ id, time24h }) =>
        `- <Event xmlns="x">\n- <System>\n  <Provider Name="${PROVIDER}" />\n  <EventID>${id}</EventID>\n  <TimeCreated SystemTime="2026-09-14T${time24h}.000000000Z" />\n  </System>\n  </Event>`,
    ),
    'Select-String': formatEvents(
      ({ time24h, message }) =>
        `C:\\logs\\cluster.log:1069:0a.0b::2026/09/14-${time24h}.000 ERR   ${message}`,
    ),
    'cluster.log without line breaks': formatEvents(
      ({ time24h, message }) => `000005e4.00001d98::2026/09/14-${time24h}.000 ERR   ${message}`,
      ' ',
    ),
    'Event Viewer text without line breaks': formatEvents(
      ({ id, time12h, message }) =>
        `Log Name: System Source: ${PROVIDER} Date: 9/14/2026 ${time12h} Event ID: ${id} Description: ${message}`,
      ' ',
    ),
    'syslog with a year': formatEvents(
      ({ time24h, message }) => `Mon Sep 14 ${time24h} 2026 N1 ${message}`,
    ),
  }),
)('two events, newest first, get their own times in %s', (_form, text) => {
  expect(entriesOf(text)).toEqual(['2026-09-14T16:05:11 1135', '2026-09-14T16:25:19 1177']);
});

test.each([
  ['3. Mrz 2026 16:05:11', '2026-03-03T16:05:11'],
  ['3 déc. 2026 16:05:11', '2026-12-03T16:05:11'],
  ['03-ene-2026 04:05:11 p. m.', '2026-01-03T16:05:11'],
  ['September 14, 2026 12:05:11 AM', '2026-09-14T00:05:11'],
  ['2026/09/14 午後 4:05:11', '2026-09-14T16:05:11'],
  ['14.9.2026 16.05.11', '2026-09-14T16:05:11'],
  ['\u200E9/\u200E14/\u200E2026 4:05:11\u202FPM', '2026-09-14T16:05:11'],
])('the timestamp %s is read', (timestamp, expected) => {
  expect(entriesOf(`Date: ${timestamp}\nEvent ID: 1135`)).toEqual([`${expected} 1135`]);
});

test.each([
  `On 9/14/2026 4:05:11 AM we saw this: ${REMOVED}`,
  `Monday, September 14, 2026 9:12 AM\n${REMOVED}`,
  `From: Ann\nDate: Mon, 14 Sep 2026 09:12:00 +0200\nSubject: Outage\n\n${REMOVED}`,
  `2026-09-14 04:00:00.10 Server      SQL Server is starting.\nLater we got: ${REMOVED}`,
  `2026-09-14 04:00:00.10 Server      Starting\n31/31/2026 04:05:11 ${REMOVED}`,
  `Date: 9/14/2026 4:00:00 AM\nEvent ID: 1201\nA cluster role is online.\n\nAn hour later: ${REMOVED}`,
  `TimeCreated         Id Message\n9/14/2026 4:05:1... 1135 ${REMOVED}`,
  `Event ID: 1135\nThe node was removed.\nDate: 9/14/2026 4:25:19 AM\nEvent ID: 1177`,
])('an event does not take a time that is not its own: %s', (text) => {
  expect(analyze(text).times).toContain('1135');
});

test('cluster.log gives the type of a failed resource in the error line before the failure', () => {
  const { events } = parseLog(`2026/09/14-02:05:11.000 ERR   [RES] Physical Disk <Data>: status 170
2026/09/14-02:05:11.100 ERR   [RCM] rcm::RcmResource::HandleFailure: (Data)`);
  expect(events.map(({ evidence }) => evidence)).toEqual([['1069', 'physical-disk']]);
});

test('an event ID from another source is not taken for a cluster event', () => {
  const { eventIds } = analyze(`Level,Date and Time,Source,Event ID,Task Category
Information,9/14/2026 4:05:11 AM,Microsoft-Windows-Kernel-Boot,153,None
Error,9/14/2026 4:05:12 AM,Microsoft-Windows-GroupPolicy,1129,None
Error,9/14/2026 4:05:13 AM,Service Control Manager,7034,None,The Print Spooler service terminated unexpectedly.
Warning,9/14/2026 4:05:14 AM,storahci,129,None`);
  expect(eventIds).toEqual(['129']);
});

test.each([
  ['Fehler in der Clusterressource "Clusterdatenträger 1".', 'physical-disk'],
  ['La ressource de cluster « A » de type « Adresse IP » a échoué.', 'ip-address'],
  ["Error en el recurso de clúster 'A' de tipo 'Nombre de red'.", 'network-name'],
  ["クラスター リソース 'ファイル共有監視' が失敗しました。", 'file-share-witness'],
  ["Cluster resource 'Network Name backup' of type 'Physical Disk' failed.", 'physical-disk'],
])('the resource type is read from %s', (message, type) => {
  expect(parseLog(`Id : 1069\nMessage : ${message}`).events[0]?.evidence).toEqual(['1069', type]);
});

test.each([
  [
    'MapiExceptionCallFailed: Unable to mount database. (hr=0x80004005, ec=-1018)',
    'database-is-corrupt',
  ],
  ['Operation terminated with error -529 (JET_errLogDiskFull)', 'log-disk-full'],
  [
    'To perform this operation, the database availability group must have quorum.',
    'cluster-does-not-start',
  ],
  [
    'The number of lost logs is greater than the AutoDatabaseMountDial allows.',
    'moved-and-not-mounted',
  ],
  [
    '[10/24/2008 2:17:15 PM] [1] [ERROR] Failed to bring cluster resource Network name (A) in cluster group A online.',
    'no-rights-to-the-name',
  ],
])(
  'an Exchange error without an event ID leads to its symptom: %s',
  { tags: 'content' },
  (text, slug) => {
    expect(analyze(text).slugs[0]).toBe(slug);
  },
);
