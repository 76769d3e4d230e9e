import { fireEvent } from '@testing-library/preact';
import { expect, onTestFinished, test } from 'vitest';
import { openRunOnUrlChange } from '#components/simulation/page/open-run-from-url.ts';
import { buildShareLinkFragment } from '#presentation';
import { createTestSimulation } from './support/test-simulation.ts';

test('a link to the run that is already in the URL opens the run again', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE1');
  const { run } = simulation.$view.get().narratedRun.execution;
  const at = simulation.plan.scenario.start + 5_000;
  const href = buildShareLinkFragment(run, at).replace('#run=', '#player=');
  history.replaceState(null, '', href);
  const link = Object.assign(document.createElement('a'), { href });
  document.body.append(link);
  onTestFinished(openRunOnUrlChange('player', simulation));

  simulation.seek(at + 9_000);
  fireEvent.click(link, { ctrlKey: true });
  expect(simulation.$view.get().cursor).toBe(at + 9_000);
  fireEvent.click(link);
  expect(simulation.$view.get().cursor).toBe(at);
});
