// Checks that a frame shows the facts that the articles state beside it.
import { expect, test } from 'vitest';
import { parseDuration } from '#model';
import { runCostAt, partsNamed, type Frame } from '#presentation';
import { startOf } from './support/playthrough.ts';

function frameAfter(when: string, ...script: Parameters<typeof startOf>): Frame {
  const { run, at } = startOf(...script);
  return run.frameAt(at + parseDuration(when));
}

test('the panel and the disk give the same percentage for a reseed', () => {
  const frame = frameAfter('14m', 'lcr', '0s suspend-copy SG1', '0s seed-copy SG1');
  expect(JSON.stringify(frame).match(/(?<=seeding:? )\d+%/gi)).toEqual(['46%', '46%']);
});

test('a node without a working storage path does not look like a healthy spare', () => {
  const tonesAfter = (scenario: string) =>
    frameAfter('5m', scenario, '0s cut NODE1.path-1').nodes.map(({ tone }) => tone);
  expect(tonesAfter('scc-storage')).toEqual(['pending', 'online']);
  expect(tonesAfter('two-of-each')).toEqual(['online', 'online']);
});

// The witness's sequence number keeps an outdated node out (KB 947713).
test('a node that loses quorum keeps its own vote while the witness’s claimant restarts', () => {
  const { quorum, witness } = frameAfter(
    '25s',
    'two-replicas-and-witness',
    '0s cut SQL2.public',
    '1s mend SQL2.public',
    '8s restart SQL2',
  );
  expect(quorum?.tallies).toMatchObject([{ counted: 1, total: 3, tone: 'failed' }]);
  expect(witness).toMatchObject({ statusText: 'claimed by SQL2', outdatedNodes: ['SQL1'] });
});

test('commits that only powered-off replicas have are at risk', () => {
  const atRiskAfter = (...lines: string[]): number => {
    const { run, at } = startOf('ag-three-replicas', ...lines);
    return runCostAt(run, at + parseDuration('5m')).atRisk.commits;
  };
  expect(atRiskAfter('0s power-off SQL1', '0s power-off SQL2')).toBe(50);
  expect(atRiskAfter('0s power-off SQL3')).toBe(0);
});

test.each(['1h', '53h'])('"lagged copy" names the same copy %s after a deletion', (when) => {
  const frame = frameAfter(when, 'dag-late', '0s purge-mailbox DB1', '24h suspend-copy DB1.MBX2');
  expect(partsNamed(frame, 'lagged copy')).toEqual(['DB1.MBX4']);
});
