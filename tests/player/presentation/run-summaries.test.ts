import { expect, test } from 'vitest';
import { loadScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';
import {
  compareRunOutages,
  describeOutcome,
  describeResultBriefly,
  findLeastCostlyRecovery,
  measureRun,
} from '#presentation';

const runOf = (id: string, ...lines: readonly string[]) =>
  runTimedActions(planOf(loadScenario(id)), lines);

test('the summaries of a DAG run give the number of lost logs', () => {
  const run = runOf('dag', '0s power-off MBX3', '5m fail DB4.MBX1', '10m accept-loss DB4.MBX2');
  expect(describeResultBriefly(run)).toMatch(/; 8 logs lost$/);
  expect(describeOutcome(run)).toMatch(/ Data lost: 8 logs\.$/);
});

test('the brief result of a forced failover gives the number of lost commits', () => {
  const run = runOf(
    'ag-three-replicas',
    '0s power-off SQL1',
    '0s power-off SQL2',
    '10m force-quorum SQL3',
    '11m force-failover SQL3.sql',
  );
  expect(describeResultBriefly(run)).toMatch(/; fails over to SQL3; \d+ commits lost$/);
});

test('the summary of a DAG that ends in split-brain says so', () => {
  const run = runOf('dag-two-sites', '0s cut link', '10m force-quorum MBX3 MBX4');
  expect(describeOutcome(run)).toMatch(/^Split-brain/);
  expect(describeResultBriefly(run)).toBe('ends in split-brain');
});

test('a partial outage that does not end is summarised without a duration', () => {
  const scenario = loadScenario('scc-two-nodes');
  const groups = scenario.groups.map((group) => {
    const database = group.resources.find(({ type }) => type === 'mailbox-database');
    return database
      ? { ...group, resources: [...group.resources, { ...database, id: 'db2', name: 'DB2' }] }
      : group;
  });
  const run = runTimedActions(planOf({ ...scenario, groups }), ['0s take-offline db2']);
  expect(describeOutcome(run)).toContain('Downtime: until an administrator acts.');
});

test('a reading after the end of the timeline is measured at the requested time', () => {
  const run = runOf('lcr', '0s suspend-copy SG1');
  expect(measureRun(run, { metric: 'copy-queue', at: '1h' })).toMatchObject({
    text: '240',
    instant: run.end,
  });
});

test('a suspended DAG copy does not hide the failover steps of other databases', () => {
  const { steps } = runOf('dag', '0s suspend-copy DB2.MBX3', '10s power-off MBX1').timeline;
  expect(steps.map(({ key }) => key)).toEqual(expect.arrayContaining(['apart', 'silence']));
});

test('a comparison distinguishes a forced activation from an unforced one', () => {
  const unforced = runOf('scr-force', '0s fail E', '10m activate-copy SG1');
  const forced = runOf('scr-force', '0s fail E', '10m activate-copy SG1 force');
  expect(compareRunOutages([unforced, forced], forced.plan)).toMatchObject({
    names: [
      expect.stringMatching(/copy of SG1$/),
      expect.stringMatching(/copy of SG1 with -Force$/),
    ],
  });
});

test('a comparison states the data loss of each run that has any', () => {
  const lossless = runOf('lcr', '0s fail E', '10m activate-copy SG1');
  const lossy = runOf('lcr', '0s fail L', '10m activate-copy SG1');
  const { plan } = lossy;
  expect(compareRunOutages([lossless, lossy], plan).dataLoss).toBe('Run B lost 1 draft.');
  expect(compareRunOutages([lossy, lossy], plan).dataLoss).toMatch(/^Run A lost .+\. Run B lost /);
  expect(compareRunOutages([lossless, lossless], plan).dataLoss).toBe('');
});

test('a comparison does not deny an outage that rounds to 0 s', () => {
  const brief = runOf('ag-two-replicas', '0s firewall public');
  const { headline } = compareRunOutages([brief, runOf('ag-two-replicas')], brief.plan);
  expect(headline).toMatch(/^Neither run had more than 1 s of /);
});

test.each([
  ['lcr', '0s cut SERVER1.path-1'],
  ['ccr', '0s cut NODE1.path-1'],
])('the recovery of %s after "%s" loses no mailbox changes', (id, line) => {
  expect(findLeastCostlyRecovery(runOf(id, line).execution)?.loss.edits).toBe(0);
});

test('filling a log disk names the server if two servers use the same drive letter', () => {
  expect(runOf('ccr', '0s fill L-2 160kB').timeline.captions[0]?.text).toContain('disk L on NODE2');
});
