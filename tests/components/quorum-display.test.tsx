import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { QuorumOverview } from '#components/playground/QuorumOverview.tsx';
import { VoteBar } from '#components/quorum-votes/VoteBar.tsx';
import { createSimulation } from '#stores';
import { clusterScenario } from '#widgets/playground/index.ts';
import { evenlySplitDesign, initialQuorumState } from '#widgets/quorum-votes/index.ts';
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

test('the vote bar uses the singular for one vote', () => {
  const quorumState = initialQuorumState(evenlySplitDesign(1, null));
  const { container } = render(<VoteBar quorumState={quorumState} />);
  expect(container.querySelector('.partition-votes')?.textContent).toBe('1 of 1 vote');
});
