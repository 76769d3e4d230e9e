import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { QuorumOverview } from '#components/playground/QuorumOverview.tsx';
import { VoteBar } from '#components/quorum-votes/VoteBar.tsx';
import { createSimulation } from '#stores';
import { clusterScenario } from '#widgets/playground/index.ts';
import {
  evenlySplitDesign,
  initialQuorumState,
  runQuorumActionSequence,
} from '#widgets/quorum-votes/index.ts';
import { clusterOf, DEFAULTS } from '../widgets/playground/support.ts';

test('the playground shows a disk witness as failed while its storage array has failed', () => {
  const idleScheduler = { request: () => 0, cancel: () => undefined };
  const scenario = clusterScenario(clusterOf('ag-2-disk'), DEFAULTS);
  const simulation = createSimulation(scenario, idleScheduler);
  simulation.act('fail array');
  simulation.seek(simulation.$view.get().narratedRun.end);
  const { container } = render(<QuorumOverview simulation={simulation} />);
  expect(container.textContent).toContain('Disk witnessfailed');
});

test('the playground does not list an unclaimed witness as a counted vote', () => {
  const scenario = clusterScenario(clusterOf('ag-2-third'), DEFAULTS);
  const simulation = createSimulation(scenario, { request: () => 0, cancel: () => undefined });
  simulation.act('power-off SQL1');
  simulation.seek((simulation.$view.get().narratedRun.firstActionAt ?? 0) + 5_000);
  const { container } = render(<QuorumOverview simulation={simulation} />);
  expect(container.textContent).toContain('SQL2 (Witness and SQL1 are not counted)');
});

test('the vote bar uses the singular for one vote', () => {
  const quorumState = initialQuorumState(evenlySplitDesign(1, null));
  const { container } = render(<VoteBar quorumState={quorumState} />);
  expect(container.querySelector('.partition-votes')?.textContent).toBe('1 of 1 vote');
});

test.each([
  ['4 second windows-today nothing', 'Quorum: 3 of 5'],
  ['4 second windows-today cut-the-link', 'Quorum: 3 of 5 (before recalculation)'],
  ['4 second windows-2008 cut-the-link', 'Quorum: 3 of 5'],
  ['2 none windows-today lose-one-server', 'Quorum: 1 of 1 (one node has no vote)'],
  [
    '4 none windows-today lose-one-server',
    'Quorum: 2 of 3 (before recalculation, when one node had no vote)',
  ],
])('the vote bar says when its boxes are not the current votes: %s', (sequence, label) => {
  const { container } = render(<VoteBar quorumState={runQuorumActionSequence(sequence)} />);
  expect(container.querySelector('.needed')?.textContent?.trim()).toBe(label);
});

test('the vote bar keeps the votes of both sites when forced quorum causes split-brain', () => {
  const quorumState = runQuorumActionSequence(
    '4 second windows-today cut-and-force-the-first-site',
  );
  const { container } = render(<VoteBar quorumState={quorumState} />);
  expect(container.querySelector('.partition-votes')?.textContent).toBe('2 of 5 votes3 of 5 votes');
});

test.each([
  '4 third windows-today lose-the-witness',
  '5 none etcd lose-one-server',
  '4 third windows-today lose-the-first-site',
])('the quorum marker points to a counted vote while the cluster has quorum: %s', (sequence) => {
  const { container } = render(<VoteBar quorumState={runQuorumActionSequence(sequence)} />);
  expect(container.querySelector('[data-middle="true"]')?.getAttribute('data-tone')).toBe('online');
});
