// Pastes that combine events with the output of several commands.
import { expect, test } from 'vitest';
import pastes from './mixed-output.json' with { type: 'json' };
import { analyze } from './support/analyze.ts';

const otherRowsOf = (text: string): string =>
  analyze(text)
    .otherStates.map(({ quote }) => quote)
    .join('\n');
const mounted = (database: string, value: string): string =>
  `[PS] C:\\>Get-MailboxDatabase ${database} -Status | fl Mounted\n\nMounted : ${value}\n\n`;
const copy = (identity: string, status: string): string =>
  `[PS] C:\\>Get-StorageGroupCopyStatus ${identity}\nName SummaryCopyStatus\nSG1  ${status}\n\n`;
const nodes = (first: string, second: string): string =>
  `PS C:\\> Get-ClusterNode\nName State\nN1   ${first}\nN2   ${second}\n\n`;
const dagCopies = (first: string, second: string): string =>
  `Name    Status\nDB1\\EX1 ${first}\nDB1\\EX2 ${second}\n\n`;
const proceduresOf = (text: string): readonly { title: string; url: string }[] =>
  analyze(text).statedCauses.flatMap(({ cause }) => cause.procedures ?? []);

// TechNet aa996024: Restore-StorageGroupCopy replaces an active copy that has failed.
test.each([-1018, -1022, -510, -501, -528, -1216])(
  'error %i links to activation first',
  (error) => {
    const [finding] = analyze(`MSExchangeIS (2100) SG1: failed with error ${error}.`).statedCauses;
    expect(finding?.cause.procedures?.[0]?.url).toContain('#activating-the-passive-copy');
  },
);

test.each([
  ['active-corrupt-copy-healthy', 'exchange-corrupt', 'SG1 Healthy'],
  ['active-disk-lost-copy-healthy', 'exchange-io', 'SG1 Healthy'],
  ['disks-left-in-cluster-group', 'resource-failed', 'Disk E: Cluster Group ELM1'],
  // Tim McMichael, "The mystery of the 9223372036854775766 copy queue"
  ['queue-is-a-marker', 'copy-queue-unknown', '9223372036854775766'],
] as const)('%s leads with %s, and lists the other states', (id, slug, row) => {
  const { statedSlugs, unread, notes } = analyze(pastes[id]);
  expect([statedSlugs[0], ...unread, ...notes]).toEqual([slug]);
  expect(otherRowsOf(pastes[id])).toContain(row);
});

test.each([
  [pastes['reseed-succeeded'], /SG1 Failed.*\n.*SG1 Healthy/],
  [pastes['mount-succeeded'], /False\n.*True/],
  [
    copy('A\\SG1', 'Suspended') + copy('-Identity "a\\sg1" | ft', 'Healthy'),
    /Suspended\n.*Healthy/,
  ],
  [`On A:\n${copy('', 'Failed')}On B:\n${copy('', 'Healthy')}`, /Failed\n.*Healthy/],
  [nodes('Up', 'Down') + nodes('Down', 'Up'), /N2 Down\nN1 Down\nN1 Up\nN2 Up/],
])('a repeated command shows every state, faults first (%#)', (text, rows) => {
  const { statedCauses } = analyze(text);
  expect(statedCauses.map(({ cause }) => cause.level)).toEqual(['effect']);
  expect(`${statedCauses[0]?.quote}\n${otherRowsOf(text)}`).toMatch(rows);
});

test('two servers that each report their own copy as Mounted suggest split-brain', () => {
  const text = dagCopies('Mounted', 'ServiceDown') + dagCopies('ServiceDown', 'Mounted');
  expect(analyze(text).statedSlugs[0]).toBe('mounted-twice');
});

test.each([
  ['another database', mounted('"DB 1"', 'False') + mounted('"DB 2"', 'True')],
  ['a variable', mounted('$db', 'False') + mounted('$db', 'True')],
  ['the next object in a list', `${mounted('', 'False')}Mounted : True`],
  ['another server', copy('A\\SG1', 'Failed') + copy('B\\SG1', 'Healthy')],
  ['an SCR target', copy('SG1', 'Failed') + copy('SG1 -StandbyMachine B', 'Healthy')],
  ['an unknown state', copy('SG1', 'Failed') + copy('SG1', 'Broken')],
  ['an earlier run', copy('SG1', 'Healthy') + copy('SG1', 'Failed')],
])('the output for %s does not replace a fault', (_name, text) => {
  expect(analyze(text).statedSlugs[0]).toMatch(/^copy-(?:failed|dismounted)$/);
});

test.each(['', pastes['event-2059'].repeat(20)])(
  'a single value is quoted with its command beside a fault (%#)',
  (log) => {
    expect(analyze(log + pastes['database-file-missing']).unread).toEqual([
      expect.stringMatching(/Test-Path.*False/),
    ]);
  },
);

// LogFileGapFound in the scripts of later Exchange versions, and KB 2531163
test.each([
  ['2059', 'copy-log-missing'],
  ['2095', 'reseed-required'],
])('event %s is %s, and does not suggest a failover', (id, slug) => {
  expect(analyze(pastes['event-2059'].replace('2059', id))).toMatchObject({
    statedCauses: [{ slug, cause: { symptom: 'passive-copy-failed' } }],
    notes: [],
  });
});

test.each([
  ['Name OwnerNode State\nSALES N1 Online\nTEST-ADConnect N2 Failed', 'group-failed'],
  ['Name Mounted\nTest-Health False', 'copy-dismounted'],
  ['TEST-HEALTH\\EX2 Suspended 0 0', 'copy-suspended'],
  ['Name State\nALPHA Down\nName State\n---- -----\nBETA Up', 'node-down'],
  ['Name State\nN1 Up\nName Mounted\n---- -------\nDB1 False', 'copy-dismounted'],
  ['db synchronization_state_desc\nPayroll NOT SYNCHRONIZING', 'not-synchronizing'],
  [
    'replica_server_name role_desc connected_state_desc\nS2 SECONDARY DISCONNECTED',
    'replica-disconnected',
  ],
])('the fault in %j is read', (text, slug) => {
  expect(analyze(text).statedSlugs).toEqual([slug]);
});

test('a number that could belong to either queue is reported, not guessed', () => {
  const { statedSlugs, unread } = analyze(
    'Name Status CopyQueueLength ReplayQueueLength\nDB1\\EX2 Healthy 4500',
  );
  expect([statedSlugs, unread]).toEqual([['copy-working'], ['DB1\\EX2 Healthy 4500']]);
});

// TechNet aa998823: activation replaces a damaged active copy.
test('a Failed copy links to resuming and reseeding, but not to activation', () => {
  const procedures = proceduresOf(copy('SG1', 'Failed') + mounted('DB1', 'True'));
  expect(procedures.map(({ url }) => /#(\w+)/.exec(url)?.[1])).toEqual([
    'suspend',
    'suspend',
    'reseed',
    'reseed',
    'seed',
  ]);
});

test('each link to an activation or a reseed states its condition', () => {
  const procedures = proceduresOf('MSExchangeIS (2100) SG1: failed with error -1018.');
  expect(procedures).toHaveLength(6);
  for (const { title } of procedures) expect(title).toContain('only if the active copy');
});

test.each([
  dagCopies('Mounted', 'Failed'),
  'DB1\\EX2 Suspended 80 0',
  'Name : DB1\\EX2\nStatus : Failed\nCopyQueueLength : 80',
  '[PS] C:\\>get-mailboxdatabasecopystatus\nDB1 Failed 80 0',
  'Server Check Result\nEX2 DBCopyFailed *FAILED*',
  `${dagCopies('Mounted', 'Healthy')}MSExchangeIS (2100) DB1: failed with error -1018.`,
])('a fault in a DAG links to no Exchange 2007 procedure (%#)', (text) => {
  expect(analyze(text).statedSlugs[0]).toMatch(/failed|suspended|corrupt/);
  expect(proceduresOf(text)).toEqual([]);
});

// TechNet aa996024: Restore-StorageGroupCopy replaces an active copy that has failed.
test.each(['Failed', 'Suspended', 'Healthy'])(
  'a dismounted database with a %s copy links to activation first',
  (status) => {
    const procedures = proceduresOf(copy('SG1', status) + mounted('DB1', 'False'));
    expect(procedures[0]?.url).toContain('#activating-the-passive-copy');
    expect(procedures.filter(({ url }) => url.includes('availability-groups'))).toEqual([]);
  },
);

// Microsoft, "Datacenter switchovers"
test.each([
  ['ServiceDown', 'Dismounted'],
  ['ServiceDown', 'DisconnectedAndHealthy'],
  ['DisconnectedAndHealthy', 'DisconnectedAndHealthy'],
])('DAG copies that are %s and %s link to the datacentre switchover', (first, second) => {
  const [procedure] = proceduresOf(dagCopies(first, second));
  expect(procedure?.url).toContain('#perform-a-datacentre-switchover');
  expect(procedure?.title).toContain('only if');
});
