// Compares the failure analysis with Microsoft's documentation of quorum.
import { describe, expect, test } from 'vitest';
import type { Failure } from '../../../src/extras/playground/analysis/failures.ts';
import { FailureSimulator } from '../../../src/extras/playground/analysis/simulate.ts';
import { isLasting } from '#widgets/failure-report.ts';
import { clusterOf, DEFAULTS, rowOf } from './support.ts';

/**
 * The cluster quorum table in "Understanding quorum" (Microsoft Learn). Each row says whether the
 * cluster survives one node failure, one failure and then another, and two failures at once.
 */
function microsoftsRow(nodes: number, hasWitness: boolean): readonly string[] {
  const table: Readonly<Record<string, readonly string[]>> = {
    '2': ['50/50', 'No', 'No'],
    '2 + Witness': ['Yes', 'No', 'No'],
    '3': ['Yes', '50/50', 'No'],
    '3 + Witness': ['Yes', 'Yes', 'No'],
    '4': ['Yes', 'Yes', '50/50'],
    '4 + Witness': ['Yes', 'Yes', 'Yes'],
  };
  return table[hasWitness ? `${nodes} + Witness` : nodes] ?? ['Yes', 'Yes', 'Yes'];
}

const CELLS = { 'no-outage': 'Yes', recovers: 'Yes', 'may-stay-down': '50/50', 'stays-down': 'No' };

/** Simulates the table's three columns, with the given nodes failing. */
function simulatedRow(code: string, first: string, second: string): readonly string[] {
  const simulator = new FailureSimulator(clusterOf(code), DEFAULTS);
  const firstFailure = `power-off ${first}`;
  const secondFailure = `power-off ${second}`;
  const steps: readonly Pick<Failure, 'earlierAction' | 'actions'>[] = [
    { actions: [firstFailure] },
    { earlierAction: firstFailure, actions: [secondFailure] },
    { actions: [firstFailure, secondFailure] },
  ];
  return steps.map(
    (step) =>
      CELLS[simulator.simulate({ fault: 'two', parts: [], title: '', ...step }, false).outcome],
  );
}

describe.each([2, 3, 4, 5, 6, 7, 8])('%i nodes agree with Microsoft’s quorum table', (nodes) => {
  const split = `${Math.ceil(nodes / 2)}-${Math.floor(nodes / 2)}`;
  test.each([
    [`disks-${nodes}-none`, 'NODE'],
    [`disks-${nodes}-disk`, 'NODE'],
    [`ag-${nodes}-cloud`, 'SQL'],
    [`ag-${split}-none`, 'SQL'],
    [`dag-${split}-first`, 'MBX'],
    [`files-${split}-second`, 'NODE'],
    [`fci-${split}-third`, 'SQL'],
  ])('%s', (code, prefix) => {
    const isOddDag = prefix === 'MBX' && nodes % 2 === 1;
    const expected = microsoftsRow(nodes, !code.endsWith('none') && !isOddDag);
    expect(simulatedRow(code, `${prefix}1`, `${prefix}${nodes}`)).toEqual(expected);
  });
});

describe('sites and removed votes follow the rules in "Manage quorum" (Microsoft Learn)', () => {
  test.each([
    ['files-2-2-third', 'site site-1', 'recovers'],
    ['files-2-2-cloud', 'site site-1', 'recovers'],
    ['files-2-2-first', 'site site-1', 'stays-down'],
    ['files-2-2-first', 'site site-2', 'no-outage'],
    ['files-2-2-first', 'link', 'no-outage'],
    ['files-2-2-second', 'site site-2', 'stays-down'],
    ['files-2-2-second', 'link', 'stays-down'],
    ['files-2-2-none', 'link', 'may-stay-down'],
    ['files-2-1-third', 'site site-1', 'stays-down'],
    ['files-2-1-first', 'two NODE1 NODE3', 'stays-down'],
    ['files-2-1.novote-first', 'two NODE1 NODE3', 'recovers'],
    ['files-2-1.novote-first', 'patch-witness NODE2', 'stays-down'],
    ['files-2-1.novote-none', 'server NODE1', 'may-stay-down'],
    ['files-1-1.novote-none', 'server NODE1', 'stays-down'],
    ['files-4-first', 'witness-server NODE1', 'recovers'],
    ['files-2-none', 'patch-server NODE1 NODE2', 'stays-down'],
  ])('%s, %s: %s', (code, key, outcome) => {
    expect(rowOf(code, key).outcome).toBe(outcome);
  });

  test('Windows Server 2008 has fixed votes, so half of them are never enough', () => {
    expect(rowOf('files-2-none;windows=2008', 'server NODE2').outcome).toBe('stays-down');
    expect(rowOf('files-3-first;windows=2008', 'witness-server NODE2').outcome).toBe('stays-down');
  });
});

test('a result that depends on which node loses its vote has one run for each outcome', () => {
  const { runs } = rowOf('ag-2-none', 'server SQL1');
  expect(runs.map(({ pick, outcome }) => [pick, outcome])).toEqual([
    ['SQL2', 'stays-down'],
    ['SQL1', 'recovers'],
  ]);
});

test('a known DynamicWeight of 0 determines which node has no vote', () => {
  const code = 'ag-2-none;without-vote=SQL1';
  expect(rowOf(code, 'server SQL1').outcome).toBe('recovers');
  expect(rowOf(code, 'server SQL2').outcome).toBe('stays-down');
});

test('the highest heartbeat settings only delay a failover', () => {
  const slow =
    'SameSubnetThreshold=120;SameSubnetDelay=2000;CrossSubnetThreshold=120;CrossSubnetDelay=4000';
  const row = rowOf(`files-2-2-third;${slow}`, 'site site-1');
  expect(isLasting(row)).toBe(false);
  expect(row.runs[0].downtime).toBeGreaterThan(120 * 4_000);
});
