import { expect, test } from 'vitest';
import { analyze } from './support/analyze.ts';

const SHARED_STATUSES = {
  Failed: 'copy-failed',
  Healthy: 'copy-working',
  Initializing: 'copy-initializing',
  Resynchronizing: 'copy-resynchronizing',
  Seeding: 'copy-seeding',
  ServiceDown: 'copy-service-down',
  Suspended: 'copy-suspended',
};
/** From TechNet aa997676. The reference for Get-StorageGroupCopyStatus adds Copying. */
const EXCHANGE_2007_STATUSES = {
  ...SHARED_STATUSES,
  Copying: 'copy-working',
  Disabled: 'copy-not-configured',
  'Not Supported': 'copy-not-configured',
  NotSupported: 'copy-not-configured',
  'Service Down': 'copy-service-down',
  Stopped: 'copy-stopped',
};
/** From Microsoft Learn, "Monitor database availability groups". */
const DAG_STATUSES = {
  ...SHARED_STATUSES,
  DisconnectedAndHealthy: 'copy-disconnected',
  DisconnectedAndResynchronizing: 'copy-disconnected',
  Dismounted: 'copy-dismounted',
  Dismounting: 'copy-dismounted',
  FailedAndSuspended: 'copy-failed',
  Mounted: 'copy-working',
  Mounting: 'copy-mounting',
  SeedingSource: 'copy-seeding',
  SinglePageRestore: 'copy-page-restore',
};

const DAG_WORKING = ['Healthy', 'Mounted'];

const STORAGE_GROUP_HEADING = `Name SummaryCopyStatus CopyQueueLength ReplayQueueLength LastInspectedLogTime
---- ----------------- --------------- ----------------- --------------------
`;
const dagTable = (
  status: string,
): string => `Name     Status  CopyQueue ReplayQueue LastInspectedLogTime ContentIndex
                 Length    Length                           State
----     ------  --------- ----------- -------------------- ------------
DB2\\MBX1 Mounted 0         0                                Healthy
DB1\\MBX2 ${status} 7         0                                ${DAG_WORKING.includes(status) ? 'Healthy' : 'Failed'}
`;

test.each([
  ...Object.entries(EXCHANGE_2007_STATUSES).flatMap(([status, slug]) =>
    [
      `${STORAGE_GROUP_HEADING}First Storage Group  ${status}  ${slug === 'copy-working' ? 0 : 1135}  0  3/19/2026 4:12:30 AM`,
      `Identity : SERVER1\\SG1\nSummaryCopyStatus : ${status}\nFailed : False`,
    ].map((text) => ({ status, slug, text })),
  ),
  ...Object.entries(DAG_STATUSES).flatMap(([status, slug]) =>
    [
      dagTable(status),
      dagTable(status).slice(dagTable(status).indexOf('DB2')).replaceAll(/\s+/g, ' '),
      dagTable(status.length > 15 ? `${status.slice(0, 12)}...` : status),
      `DB1\\MBX2 ${status} 7 0`,
      `[PS] C:\\>Get-MailboxDatabaseCopyStatus | ft Name, Status\nDB1\\MBX2 ${status}`,
      `Name : DB1\\MBX2\nStatus : ${status}\nCopyQueueLength : 7`,
      `Name : DB1\\MBX2\nDatabaseName : DB1\nStatus : ${status}`,
      `Passive database copy 'DB1\\MBX2' has ${DAG_WORKING.includes(status) ? 'the' : 'an unhealthy'} status '${status}'.`,
    ].map((text) => ({ status, slug, text })),
  ),
])('the copy status $status is explained (%#)', ({ slug, text }) => {
  expect(analyze(text)).toMatchObject({ statedSlugs: [slug], eventIds: [], notes: [] });
});

test('a table reports every problem, worst first, however old its last inspected logs are', () => {
  const { statedSlugs, statedCauses } =
    analyze(`${STORAGE_GROUP_HEADING}SG1 Healthy 0 0 3/19/2026 4:12:30 AM
SG2 Suspended 40 0 3/15/2026 4:12:30 AM
SG3 Failed 900 0 3/13/2026 4:12:30 AM`);
  expect(statedSlugs).toEqual(['copy-failed', 'copy-suspended']);
  expect(statedCauses[0]?.cause.symptom).toBe('passive-copy-failed');
});

test('a healthy copy is not the answer to a log that also shows a failure', () => {
  expect(analyze(`${dagTable('Healthy')}\nEvent ID: 1069`).statedSlugs).toEqual([]);
});

test.each([
  'Name : Spooler\nStatus : Stopped',
  'Name State CPUUsage Memory\nVM1 Suspended 0 0',
  'login status reads writes\nCORP\\alex suspended 10 0',
  '[PS] C:\\>Get-StorageGroupCopyStatus\n[PS] C:\\>Get-Queue\nSubmission Suspended 4 0',
  'DB1\\MBX2 Unknown 0 0 Healthy',
])('the status of something else is not a copy status: %j', (text) => {
  expect(analyze(text).statedSlugs).toEqual([]);
});

// TechNet bb629521: a copy can report Healthy while its queues grow. The limits are Active Manager's.
test.each([
  [`${STORAGE_GROUP_HEADING}Accounts Healthy 5200 0 4/2/2009 8:05:11 AM`, ['copy-behind']],
  ['DB1\\MBX2 Healthy 9 49', ['copy-working']],
  ['DB1\\MBX2 Healthy 10 50', ['copy-behind', 'replay-behind']],
  ['Name Status ReplayQueueLength CopyQueueLength\nDB1\\MBX2 Healthy 900 0', ['replay-behind']],
  ['Name SummaryCopyStatus CopyQueueLength\nSG1 Healthy 900', ['copy-behind']],
  ['SummaryCopyStatus : Healthy\nFailed : False\nCopyQueueLength : 900', ['copy-behind']],
  ['DB3\\ELM2 Healthy 0 0 4/2/2018 8:05:11 AM  FailedAndSuspended', ['content-index']],
  [
    'DatabaseName : DB1\nStatus : Healthy\nContentIndexState : FailedAndSuspended',
    ['content-index'],
  ],
  ['DB1\\MBX1 Mounted 0 0 Failed\nDB1\\MBX2 Failed 90 0 Failed', ['copy-failed', 'content-index']],
])('the queues and content index of a working copy are read: %j', (text, slugs) => {
  expect(analyze(text).statedSlugs).toEqual(slugs);
});

test('the title gives the longest copy queue', () => {
  const [finding] = analyze('DB1\\MBX2 Healthy 12 0\nDB2\\MBX2 Healthy 5200 0').statedCauses;
  expect(finding?.cause.title).toContain('5,200');
});

const healthyCopiesOf = (...databases: readonly string[]): string =>
  databases.map((name) => `${name}\\MBX1 Healthy 0\n${name}\\MBX2 Healthy 0\n`).join('');
const DAG_HEADING = 'Name Status CopyQueueLength\n';

test.each([
  [['DB2'], 'of DB2 reports'],
  [['DB2', 'DB3', 'DB4', 'DB5', 'DB6'], 'of DB2, DB3, DB4 or 2 other databases reports'],
])('the databases %j, which have no mounted copy, are named', (databases, title) => {
  const { statedSlugs, statedCauses } = analyze(
    `${DAG_HEADING}DB1\\MBX1 Mounted 0\nDB1\\MBX2 Healthy 0\n${healthyCopiesOf(...databases)}`,
  );
  expect(statedSlugs).toEqual(['none-mounted']);
  expect(statedCauses[0]?.cause.title).toContain(title);
});

test.each([
  'Identity SummaryCopyStatus\nSERVER1\\SG1 Healthy\nSERVER1\\SG2 Healthy',
  'SERVER1\\SG1 Healthy 0 0\nSERVER1\\SG2 Healthy 0 0',
  `${DAG_HEADING}DB1\\MBX1 Dismounted 0\nDB1\\MBX2 Healthy 0`,
])('no active copy is reported as missing from %j', (text) => {
  expect(analyze(text).statedSlugs).toEqual([expect.stringMatching(/^copy-/)]);
});
