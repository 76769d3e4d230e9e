import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import {
  completeRemainingSteps,
  DOCUMENTED_CONFIGURATION,
  INITIAL_WIZARD_STATE,
  scenarioForConfiguration,
} from '#widgets/installation/index.ts';
import {
  FailureDiagnosis,
  RemainingRisksList,
} from '#components/widgets/installation/FailureDiagnosis.tsx';
import { InstallWizard } from '#components/widgets/installation/InstallWizard.tsx';

test.each([
  ['yes', /^Added: \w/],
  ['later', /^$/],
])('the last step announces only what it added (second node: %s)', (second, announcement) => {
  const answers = { ...INITIAL_WIZARD_STATE.answers, second };
  const { container } = render(
    <InstallWizard
      referenceScenario={loadScenario('set-up')}
      wizardState={completeRemainingSteps({ ...INITIAL_WIZARD_STATE, answers })}
      error=""
      navigate={() => undefined}
      goLive={() => undefined}
    />,
  );
  expect(container.querySelector('.visually-hidden[role="status"]')?.textContent).toMatch(
    announcement,
  );
});

// TechNet cc758783: only one node may run while the disks are on and the cluster does not exist.
test.each([
  ['networks', 0, 0],
  ['disks', 1, 1],
  ['cluster', 2, 1],
  ['active node', 3, 0],
])('on the %s page (%i), the number of nodes without power is %i', (_, page, count) => {
  const { container } = render(
    <InstallWizard
      referenceScenario={loadScenario('set-up')}
      wizardState={{ ...completeRemainingSteps(INITIAL_WIZARD_STATE), page }}
      error=""
      navigate={() => undefined}
      goLive={() => undefined}
    />,
  );
  expect(container.querySelectorAll('[data-power="false"]')).toHaveLength(count);
});

test.each([
  [{ name: 'EXMBX', roles: 'active', path: 'E' }, false],
  [{ name: 'NODE1', roles: 'active', path: 'E' }, true],
  [{ name: 'EXMBX', roles: 'active' }, true],
])('with the answers %j, Copy is disabled: %s', (answers, isDisabled) => {
  const { container } = render(
    <InstallWizard
      referenceScenario={loadScenario('set-up')}
      wizardState={{
        ...INITIAL_WIZARD_STATE,
        page: 3,
        answers: { address: '10.0.0.50', ...answers },
      }}
      error=""
      navigate={() => undefined}
      goLive={() => undefined}
    />,
  );
  const buttons = [...container.querySelectorAll<HTMLButtonElement>('.commands button')];
  expect(buttons.map(({ disabled }) => disabled)).toEqual([isDisabled, isDisabled]);
});

test('a rejection distinguishes between options that have the same label', () => {
  const answers = { ...INITIAL_WIZARD_STATE.answers, networks: '2', public: 'client' };
  const { container } = render(
    <InstallWizard
      referenceScenario={loadScenario('set-up')}
      wizardState={{ ...INITIAL_WIZARD_STATE, answers, pendingRejections: { networks: 'unused' } }}
      error=""
      navigate={() => undefined}
      goLive={() => undefined}
    />,
  );
  expect(container.textContent).toMatch(/You cannot continue with “Two \(.+tape backups\)”/);
});

test('the diagnosis describes a refused move instead of giving it as a downtime', () => {
  const scenario = loadScenario('set-up');
  const moveTest = scenario.tries.find(({ id }) => id.includes('move'));
  if (!moveTest) throw new Error('the scenario has no move test');
  const { container } = render(
    <FailureDiagnosis
      referenceScenario={scenario}
      answers={{ ...DOCUMENTED_CONFIGURATION, second: 'later' }}
      failedTest={moveTest}
      suspect={null}
      setSuspect={() => undefined}
      fix={() => undefined}
    />,
  );
  expect(container.textContent).toContain(
    'In your cluster, the mailbox server cannot be moved. When the same test runs on a correctly',
  );
});

test('the verdict links to the source of a risk, and shows no URL', () => {
  const cluster = scenarioForConfiguration(loadScenario('set-up'), DOCUMENTED_CONFIGURATION);
  const nodes = cluster.nodes.map((node) => ({ ...node, paths: 1 }));
  const { container } = render(
    <RemainingRisksList cluster={{ ...cluster, nodes }} answers={DOCUMENTED_CONFIGURATION} />,
  );
  expect(container.querySelector('li > a')?.getAttribute('href')).toMatch(/^https:\S+\/19639\//);
  expect(container.textContent).not.toContain('://');
});
