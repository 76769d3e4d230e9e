// The findings behind the endings of several failures. ending-wording.txt has their sentences.
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { outageBreakdownOf, runCostAt, runCostsAt } from '#presentation';
import { afterPresses, diagnosisOf, idsOf } from './support/diagnosis.ts';
import { followButton, play, take } from './support/playthrough.ts';

const diagnose = (scenario: string, presses: string): ReturnType<typeof diagnosisOf> =>
  diagnosisOf(afterPresses(scenario, presses));

test('the diagnosis imports no wording, and has no phrases of its own', () => {
  const files = globSync('src/player/presentation/ending/diagnosis/*.ts');
  expect(files).not.toEqual([]);
  for (const file of files) {
    const code = readFileSync(file, 'utf8').replaceAll(/\/\*.*?\*\/|\/\/[^\n]*/gs, '');
    const literals = code.match(/'[^']*'|`[^`]*`/g) ?? [];
    expect(
      literals.filter((text) => /\w \w|\/wording\//.test(text)),
      file,
    ).toEqual([]);
  }
});

test('a failover after the owner loses both cables is traced to the quorum disk (TechNet cc780365)', () => {
  const diagnosis = diagnose('scc-two-nodes', 'cut private; cut NODE1.public');
  expect(JSON.stringify(diagnosis)).toContain('"id":"gave-up-quorum","node":"NODE1"');
});

// Seeding deletes the target's database and logs (Update-StorageGroupCopy -DeleteExistingFiles).
test.each([
  ['scr', '0s power-off SERVER1; 10m activate-copy SG1', 'E L'],
  ['lcr', '0s cut SERVER1.path-1; 10m activate-copy SG1', 'E L'],
  ['lcr', '0s suspend-copy SG1; 3h fail L', 'E'],
  ['ccr', '0s suspend-copy SG1; 1h power-off NODE1; 70m activate-copy SG1', 'E L'],
  ['lcr', '0s fail L; 1m fail E-copy', 'L-copy'],
  ['lcr', '0s fail L; 1m fail L-copy', 'E-copy'],
  ['scr', '0s purge-mailbox SG1; 1h fail L-2', 'E-2'],
  [
    'lcr',
    '0s fail E; 4h repair E; 4h restore-backup mailbox-database; 6h suspend-copy SG1; 7h fail L',
    'E',
  ],
  ['dag', '0s suspend-copy DB1.MBX3; 1m power-off MBX1; 5m remove-copy DB1.MBX1', 'DB1.MBX1'],
  ['dag-late', '0s purge-mailbox DB1; 1h remove-copy DB1.MBX4', 'DB1.MBX4'],
  // Lost log resilience holds back 10 logs in CCR, and otherwise 1 (TechNet bb288910).
  ['lcr', '0s fail L', undefined],
  ['scr', '0s fail L; 10m activate-copy SG1', undefined],
  ['ccr', '0s fail L', undefined],
  ['lcr', '0s suspend-copy SG1; 1m fail L', 'E'],
  ['ccr', '0s suspend-copy SG1; 1m fail L; 10m activate-copy SG1', undefined],
  ['ccr', '0s suspend-copy SG1; 1h fail L; 70m activate-copy SG1', 'E'],
  ['lcr', '0s fail E', undefined],
  ['ccr', '0s power-off NODE1; 5m power-on NODE1; 1h fail L', undefined],
  ['scr', '0s purge-mailbox SG1; 1h fail E-2', undefined],
  ['dag', '0s fail DB1.MBX1', undefined],
  ['dag', '0s remove-copy DB1.MBX2', undefined],
])('in %s after %s, the files to save before seeding are on: %s', (scenario, script, disks) => {
  const offer = followButton(play(scenario, script)).find(({ ending }) =>
    ending.next?.action.startsWith('seed-copy'),
  );
  expect(offer && idsOf(diagnosisOf(offer).precautions)).toEqual(
    disks ? [`save-old-copy ${disks}`] : [],
  );
});

test.each([
  // Resuming rolls back any replica that is ahead ("Perform a forced manual failover").
  [
    'ag-silent-secondary',
    '0s power-off SQL1; 0s power-off SQL2; 10m force-quorum SQL3; 11m force-failover SQL3.sql',
    'save-commits SQL1 SQL2',
  ],
  // A member that is still running can cause split-brain ("Datacenter switchovers").
  [
    'dag-dac',
    '0s cut MBX4.network; 10m restart MBX1; 10m restart MBX2; 10m restart MBX3',
    'member-off-first',
  ],
])('in %s after %s, a precaution is %s', (scenario, script, precaution) => {
  expect(idsOf(diagnosisOf(play(scenario, script)).precautions)).toContain(precaution);
});

test('one precaution does not hide another', () => {
  const { precautions } = diagnose('lcr', 'fill L-copy 160kB; fail E-copy; fail L');
  expect(idsOf(precautions)).toEqual(['save-before-restore L-copy', 'keep-logs']);
});

describe('a restore', () => {
  test.each([
    ['lcr', 'fail E-copy; purge-mailbox SG1; fail L; next; next'],
    ['scr', 'fail E-2; purge-mailbox SG1; fail L; next; next'],
  ])('in %s, without the logs, brings back a deleted mailbox', (scenario, presses) => {
    const stop = afterPresses(scenario, presses);
    expect(runCostAt(stop.run, stop.at).lost.mailboxes).toBe(0);
    expect(idsOf(diagnosisOf(stop).data)).toContain('mailbox-restored');
  });

  test('in a DAG brings back a deleted mailbox', () => {
    const failures = 'fail DB1.MBX1; fail DB1.MBX2; fail DB1.MBX3';
    const stop = afterPresses('dag', `purge-mailbox DB1; ${failures}; next; next`);
    expect(runCostAt(stop.run, stop.at).lost.mailboxes).toBe(0);
    expect(idsOf(diagnosisOf(stop).data)).toContain('mailbox-restored');
  });

  test.each([
    '0s fail E-copy; 1m purge-mailbox SG1; 2m fail E',
    '0s fail E-copy; 1m purge-mailbox SG1; 2m back-up mailbox-database; 2h fail L',
  ])('after %s keeps the deletion', (script) => {
    const { run, at } = take(take(play('lcr', script)));
    expect(run.worldAt(at).service.value).toBe('online');
    expect(runCostAt(run, at).lost.mailboxes).toBe(1);
  });
});

test('LCR’s copy could not help if its disk failed after the server came back', () => {
  const presses = 'power-off SERVER1; fail L; power-on SERVER1; fail E-copy; next; next';
  expect(idsOf(diagnose('lcr', presses).copyBenefit)).toEqual(['copy-failed']);
});

describe('SCR with a deleted mailbox', () => {
  const outage = 'purge-mailbox SG1; power-off STANDBY; fail E';

  test('offers to power on the standby server instead of a restore', () => {
    const stop = afterPresses('scr', outage);
    const { causes, precautions, alternative } = diagnosisOf(stop);
    expect(idsOf(causes)).toEqual(['needs-activation SG1']);
    expect(idsOf(precautions)).toEqual(['save-mailbox']);
    expect(alternative?.button.action).toBe('power-on STANDBY');
    const end = afterPresses('scr', `${outage}; alternative; alternative`);
    const takenMs = end.run.worldAt(end.at).serviceSince - stop.at;
    expect(takenMs).toBeCloseTo(alternative?.forecast?.timeMs ?? 0, -3);
  });

  test('attributes its loss to the standby’s disk, and not to log copying', () => {
    const { data, otherFaults } = diagnose('scr', `${outage}; fail E-2; next; next`);
    expect(idsOf(data)).toEqual(['lost', 'mailbox-destroyed']);
    expect(idsOf(otherFaults)).toEqual(['also STANDBY']);
  });

  test('shows both the mailbox and the changes at risk', () => {
    const { run, at } = afterPresses('scr', 'purge-mailbox SG1; power-off SERVER1');
    expect(runCostsAt(run, run.frameAt(at)).data).toMatchObject({
      amount: '1 mailbox',
      additionalLoss: `${runCostAt(run, at).atRisk.changes} changes`,
    });
  });
});

describe('quorum', () => {
  test.each([
    ['fail L; move EXMBX NODE2', 'L'],
    ['cut private', 'private'],
  ])('after %s, its loss is caused only by the lost votes', (presses, other) => {
    const { result, causes, otherFaults } = diagnose(
      'ccr',
      `${presses}; fail share; power-off NODE2`,
    );
    expect([result, causes, otherFaults].flatMap(idsOf)).toEqual([
      'no-quorum',
      'faults share NODE2',
      `also ${other}`,
    ]);
  });

  test('its return names both failures, and the end of the freeze', () => {
    const { causes } = diagnose('scc-two-nodes', 'hang NODE1; power-off NODE2; wake NODE1');
    expect(idsOf(causes)).toEqual([
      'failures NODE1 NODE2',
      'cluster-formed NODE1',
      'unfroze NODE1',
    ]);
  });

  test.each([
    ['power-off NODE1', 1],
    ['power-off NODE2', 1],
    ['power-off NODE1; power-off NODE2', 0],
  ])('after the witness and %s, the votes are: %i', (presses, votes) => {
    const { run, at } = afterPresses('ccr', `fail share; ${presses}`);
    expect(run.frameAt(at).votes).toMatchObject({ counted: votes, tone: 'failed' });
  });

  test('without the witness, it needs both nodes', () => {
    expect(idsOf(diagnose('ccr', 'fail share').risks)).toEqual(['next-failure NODE1 NODE2']);
  });
});

test('a server that is powered off is the obstacle, once the outage’s first cause is repaired', () => {
  const presses = 'damage-log SG1; isolate public; power-off SERVER1; mend public';
  expect(idsOf(diagnose('scr', presses).result)).toEqual(['faults SERVER1']);
});

test('a start-up fault does not hide that its server is powered off', () => {
  const { otherFaults } = diagnose('ccr', 'power-off NODE2; refuse NODE2; purge-mailbox SG1');
  expect(otherFaults).toMatchObject([{ faults: [{ kind: 'startup' }, { kind: 'server' }] }]);
});

test('a node does not wait for the logs that the other node lacked', () => {
  const { causes } = diagnose('ccr-dial', 'hang NODE1; fail E-2; power-off NODE2; wake NODE1');
  expect(idsOf(causes)).not.toContain('database-waits NODE1');
});

test.each([
  ['power-off NODE2; fail array; power-on NODE2; next', false],
  ['power-off NODE1\npower-off NODE2; next', true],
])('after %j, a boot counts as downtime: %s', (presses, counts) => {
  const { run, at } = afterPresses('scc-two-nodes', presses);
  expect(outageBreakdownOf(run.timeline, at)?.some(({ key }) => key === 'booting')).toBe(counts);
});

test('two servers that are off outrank the cable that first stopped mail', () => {
  const presses = 'cut SERVER1.public; power-off STANDBY; fail E-2; power-off SERVER1';
  expect(idsOf(diagnose('scr', presses).result)).toEqual(['all-off']);
});

test('a second repair does not hide that a restore must follow', () => {
  const { causes } = diagnose('ccr', 'fail E-2; fail E; power-off NODE1; next');
  expect(causes).toMatchObject([{ button: { action: 'restore-backup mailbox-database' } }]);
});

test('a missing copy does not hide that the cluster needs both votes', () => {
  const { risks } = diagnose('ccr', 'fail L; next; fail share');
  expect(idsOf(risks)).toEqual(['no-second-copy', 'next-failure NODE1 NODE2']);
});

// Microsoft, Datacenter switchovers: the second site uses an alternate witness, which the model lacks.
test('the ending of a datacentre switchover does not claim that the second site has no vote to spare', () => {
  const { risks } = diagnose(
    'dag-two-sites',
    'cut link\npower-off MBX1\npower-off MBX2\nfail share; force-quorum MBX3 MBX4',
  );
  expect(idsOf(risks)).toEqual(['outside MBX1 MBX2']);
});

test('a backup is not the only hope while an old database file has the deleted mailbox', () => {
  const { precautions } = diagnose('ccr', 'power-off NODE1; fail L; purge-mailbox SG1');
  expect(idsOf(precautions)).not.toContain('mailbox-in-backup');
  const replayed = diagnose('ccr', 'purge-mailbox SG1');
  expect(idsOf(replayed.precautions)).toContain('mailbox-in-backup');
});

// The network name checks its computer object each time that it comes online (KB 950805).
test('a group that cannot start is not said to need only bringing online', () => {
  const stop = play('computer-object-deleted', '0s refuse network-name; 1m move EXMBX NODE2');
  expect(idsOf(diagnosisOf(stop).result)).toEqual(['faults network-name']);
});

test.each([
  ['NODE1', ['failures NODE1', 'prolonged'], '2s'],
  ['NODE2', ['failures NODE2', 'prolonged'], '15s'],
  ['NODE1', ['planned-move NODE2'], '15s'],
])(
  'a power failure of %s during a planned move has the causes %j, after %s',
  (node, causes, at) => {
    const stop = play('scc-two-nodes', `0s move EXMBX NODE2; ${at} power-off ${node}`);
    expect(idsOf(diagnosisOf(stop).causes)).toEqual(causes);
  },
);
