import { cleanup, fireEvent, render, waitFor } from '@testing-library/preact';
import { expect, onTestFinished, test } from 'vitest';
import { loadScenario } from '#authoring';
import { FreezeIsland } from '#components/primary-freeze/FreezeIsland.tsx';
import { packScenario, planOf } from '#model';
import { findFreezeThresholds } from '#widgets/primary-freeze/index.ts';

test('the outcome bands are hidden while a shared run changes a timeout', async () => {
  const scenario = loadScenario('ag-three-replicas');
  const actions = '60201:set+SameSubnetThreshold+40,60202:hang+SQL1,85202:wake+SQL1';
  history.replaceState(null, '', `#freeze=ag-three-replicas@1;at=120000;do=${actions}`);
  onTestFinished(cleanup);
  const { container, getByLabelText } = render(
    <FreezeIsland
      id="freeze"
      scenario={packScenario(scenario)}
      thresholds={JSON.stringify(findFreezeThresholds(planOf(scenario)))}
    />,
  );
  await waitFor(() => expect(container.textContent).toContain('AG1 restarts on SQL1'));
  expect(container.querySelector('.outcome-row')).toBeNull();
  expect(container.textContent).toContain('You changed a setting for this run');

  fireEvent.input(getByLabelText('Freeze duration', { selector: 'input' }), {
    target: { value: 30 },
  });
  expect(container.querySelector('.outcome-row [data-here="true"]')?.textContent).toContain('SQL2');
});
