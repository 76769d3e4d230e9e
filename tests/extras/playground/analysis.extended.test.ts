import { describe, expect, test } from 'vitest';
import { describeDuration, planOf } from '#model';
import {
  componentMenusOf,
  narrateRun,
  outcomeOf,
  parseShareLink,
  sentenceFor,
} from '#presentation';
import { isLasting, OUTCOMES } from '#widgets/failure-report.ts';
import {
  assumptionsOf,
  configurationWarningOf,
} from '../../../src/extras/playground/analysis/assumptions.ts';
import { describeRow } from '../../../src/extras/playground/analysis/describe.ts';
import { runLinkFor } from '../../../src/extras/playground/analysis/row-links.ts';
import { failureKey, isSingleFailure } from '../../../src/extras/playground/analysis/failures.ts';
import {
  FailureSimulator,
  type LinkedRun,
} from '../../../src/extras/playground/analysis/simulate.ts';
import { clusterReport } from '#playground';
import { clusterScenario, parsePlaygroundLink, type Cluster } from '#cluster-builder';
import { analyse, clusterOf, DEFAULTS, rowOf } from './support.ts';

const analysisOf = (code: string) => analyse(clusterOf(code));

/** Opens a run's link in the same way as the page does. */
function play(cluster: Cluster, run: LinkedRun) {
  const state = parsePlaygroundLink(runLinkFor(cluster, run).slice(1));
  if (!state || !('cluster' in state)) throw new Error('the link has no cluster');
  const plan = planOf(clusterScenario(state.cluster, DEFAULTS, state));
  const parsed = parseShareLink(plan, state.run ?? '');
  if (!parsed.actions) throw new Error(parsed.error);
  return narrateRun({ plan, actions: parsed.actions });
}

test.each([
  'ag-HQ+1,HQ+2-DR_1.async.novote-first',
  'dag-DB1-DAG1-none',
  'hyperv-Q-E-disk',
  'ag-1.manual-1.manual-cloud',
])('each row of %s links to a run with the same outcome', (code) => {
  const cluster = clusterOf(code);
  for (const run of analysisOf(code).rows.flatMap(({ runs }) => runs)) {
    const { isRestored, execution } = play(cluster, run);
    expect(execution.refusals).toEqual([]);
    expect(isRestored).toBe(run.outcome !== 'stays-down');
    expect(!run.recovery || play(cluster, run.recovery).isRestored).toBe(true);
  }
});

function descriptionsOf(code: string): ReadonlyMap<string, string> {
  const cluster = clusterOf(code);
  return new Map(analysisOf(code).rows.map((row) => [failureKey(row), describeRow(cluster, row)]));
}

test('a row for a lasting outage states the data loss from forcing quorum', () => {
  const rows = descriptionsOf('ag-2-1.async-third');
  const cluster = clusterOf('ag-2-1.async-third');
  expect(rows.get('site site-1')).toMatch(/loses quorum.*failover to SQL3\..*can be lost\.$/);
  expect(clusterReport(cluster, analyse(cluster)).singles[0]?.loss).toMatch(/^\d+ commits lost/);
  expect(rows.get('two SQL1 SQL3')).toMatch(/failover to SQL2.*loses no data/);
});

test.each([
  ['ag-1-SQL2.async-third', 'patch-witness SQL2', 'start SQL2 or bring the witness back online'],
  // The witness would restore quorum, but the asynchronous replica cannot take over.
  ['ag-1-SQL2.async-third', 'patch-witness SQL1', 'start SQL1'],
  ['ag-2-1.async-third', 'site site-1', 'start SQL1 or SQL2'],
  ['files-4-1-none', 'site site-1', 'start NODE1 and NODE2'],
])('in %s, the row “%s” advises a repair before a forced recovery', (code, key, repair) => {
  expect(descriptionsOf(code).get(key)).toContain(
    `To restore service, ${repair}. If you cannot, confirm that the missing nodes are off and cannot restart, and then force`,
  );
});

test('a synchronous replica with manual failover needs an administrator but loses no data', () => {
  const [row] = analysisOf('ag-SQL1,SQL2.manual-first').rows;
  expect(row?.outcome).toBe('stays-down');
  expect(row?.runs[0].recovery).toMatchObject({
    forcesQuorum: false,
    owner: 'SQL2',
    commitsLost: 0,
    alternatives: [],
  });
});

test('a link with more than three synchronous replicas keeps them and causes a warning', () => {
  const cluster = clusterOf('ag-4-third');
  const warning = configurationWarningOf(cluster);
  expect(warning).toContain('has 4 synchronous-commit replicas');
  expect(configurationWarningOf(clusterOf('ag-A,B,C.manual,D.manual-third'))).toBe(warning);
  expect(configurationWarningOf(clusterOf('ag-3-1.async-third'))).toBe('');
  expect(configurationWarningOf(clusterOf('dag-4-third'))).toBe('');
});

describe('recommended changes', () => {
  test.each([
    ['ag-2-none', 'Add a file share witness'],
    ['dag-2-2-second', 'Move the witness to a third site'],
    ['dag-3-1-third', 'Move MBX3 to the second site'],
    ['ag-SQL1,SQL2.manual-first', 'Use automatic failover on SQL2'],
  ])('%s: %s', (code, title) => {
    const { rows, recommendations } = analysisOf(code);
    expect(recommendations?.[0]?.title).toBe(title);
    expect(recommendations?.length).toBeLessThanOrEqual(2);
    const before = new Map(rows.map((row) => [failureKey(row), OUTCOMES.indexOf(row.outcome)]));
    for (const { cluster, worsened } of recommendations ?? []) {
      const worse = analyse(cluster).rows.filter(
        (row) => OUTCOMES.indexOf(row.outcome) > (before.get(failureKey(row)) ?? Infinity),
      );
      expect(new Set(worsened.map((row) => row.title)), 'every worse result is stated').toEqual(
        new Set(worse.map((row) => row.title)),
      );
      expect(worse.filter(isSingleFailure).filter(isLasting)).toEqual([]);
    }
  });

  test('a third node is not recommended if the cluster would no longer survive the loss of a site', () => {
    expect(analysisOf('files-1-1-third').recommendations).toEqual([]);
  });
});

test.each([
  ['files', 'the file server'],
  ['hyperv', 'Virtual machine'],
  ['fci', 'SQL Server'],
  ['disks', 'Application'],
])('the %s workload has its own labels and never mentions mail', (workload, label) => {
  const cluster = clusterOf(`${workload}-1-1-disk`);
  const texts = analyse(cluster).rows.flatMap((row) => {
    const run = play(cluster, row.runs[0].recovery ?? row.runs[0]);
    const menus = componentMenusOf(run.plan, run.worldAt(run.end), run.end);
    return [
      describeRow(cluster, row),
      menus,
      ...run.execution.occurrences.map((event) => sentenceFor(run.plan, event)),
    ];
  });
  expect(JSON.stringify(texts)).toContain(label);
  expect(JSON.stringify(texts).match(/.{0,40}(?:mail|Exchange|Outlook).{0,40}/g)).toBeNull();
});

test('a result during patching states the planned interruption, which its run also shows', () => {
  const cluster = clusterOf('ag-3.manual-first');
  const row = rowOf('ag-3.manual-first', 'patch-server SQL1 SQL3');
  const [run] = row.runs;
  expect(outcomeOf(play(cluster, run).execution).downtimeMs).toBe(
    run.earlierDowntime + run.downtime,
  );
  expect(describeRow(cluster, row)).toContain(describeDuration(run.earlierDowntime));
});

test.each([
  ['dag-2-2-third', 'link'],
  ['dag-2-2-third', 'server MBX1'],
  ['ag-2-1-third', 'server SQL1'],
])('%s, %s: the explanation calls its time the downtime', (code, key) => {
  const row = rowOf(code, key);
  const downtime = describeDuration(row.runs[0].downtime);
  expect(describeRow(clusterOf(code), row)).toContain(`${downtime} of downtime`);
});

test('an outage that starts when the witness fails is not attributed to patching', () => {
  const cluster = clusterOf('fci-SQL1,SQL2.novote-third;windows=2008');
  const row = analyse(cluster).rows.find(({ fault }) => fault === 'witness-server');
  expect(row && describeRow(cluster, row)).toContain('stops as soon as the witness fails');
});

test('a lasting outage says if quorum depends on the node without a vote', () => {
  const firstRowOf = (code: string) => [...descriptionsOf(code).values()][0];
  expect(firstRowOf('ag-1-1.async-none')).toMatch(
    /If SQL1 has no vote, the cluster keeps quorum.*If SQL2 has no vote, the cluster loses quorum.*force quorum/,
  );
  expect(firstRowOf('ag-1-1.async-none;without-vote=SQL1')).toMatch(/^The cluster keeps quorum/);
});

test('an asynchronous primary does not wait for a synchronous secondary', () => {
  const [primaryFails, secondaryFails] = analysisOf('ag-1.async,1-first').rows;
  expect(primaryFails?.runs[0].recovery?.failover).toBe('forced');
  expect(primaryFails?.runs[0].recovery?.commitsLost).toBeGreaterThan(0);
  expect(secondaryFails?.outcome).toBe('no-outage');
});

test('recovery uses an asynchronous primary that is still running', () => {
  const row = analysisOf('ag-1.async-1,1.novote-cloud').rows.find(
    ({ title }) => title === 'SQL2 fails while the witness is down',
  );
  expect(row?.runs[0].recovery).toMatchObject({ owner: 'SQL1', commitsLost: 0 });
});

test.each(['hyperv-1-1-second', 'hyperv-1-2-none'])(
  'the virtual machine in %s stays down if it moves to a site that users cannot reach',
  (code) => {
    const row = new FailureSimulator(clusterOf(code), DEFAULTS).simulate({
      fault: 'link',
      parts: [],
      title: '',
      actions: ['cut link'],
    });
    expect(row).toMatchObject({ outcome: 'stays-down', runs: [{ cause: 'unreachable' }] });
  },
);

test('the assumptions of a DAG agree that users can reach the second site without the link', () => {
  const assumptions = assumptionsOf(clusterOf('dag-1-1-second'));
  expect(assumptions.join(' ')).toContain('Users can reach both sites');
});
