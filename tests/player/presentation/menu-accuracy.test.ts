import { describe, expect, test } from 'vitest';
import { builtInScenarioIds } from '#authoring';
import { availableActions } from '#model';
import { componentMenuOf } from '#presentation';
import { runScenario } from '../../model/support/run-scenario.ts';

const ONE_MINUTE_IN_HOURS = 1 / 60;

describe.each(builtInScenarioIds())('the menus of %s', (scenario) => {
  const { end } = runScenario(scenario, [], 0);
  const { plan, world, at } = end;
  const parts = Object.keys(plan.parts);

  test('list a fault as having no immediate symptoms only if the service keeps running', () => {
    const outages = parts
      .flatMap((part) => availableActions(end, part))
      .filter(({ isLatent }) => isLatent)
      .filter(
        ({ action }) =>
          runScenario(plan.scenario, [`0s ${action}`], ONE_MINUTE_IN_HOURS).all('service-lost')
            .length > 0,
      );
    expect(outages).toEqual([]);
  });

  test('show no IDs such as array-2 or NODE1.public', () => {
    const texts = parts
      .map((part) => componentMenuOf(plan, world, at, part))
      .flatMap(({ name, statusText, buttons }) => [
        name,
        statusText,
        ...buttons.map(({ label }) => label),
      ]);
    expect(texts.filter((text) => /[a-z]-\d|\w\.[a-z]/i.test(text))).toEqual([]);
  });
});

test.each([
  [[], true],
  [['0s cut NODE2.public'], undefined],
  [['0s firewall public'], undefined],
])(
  'blocking the private network is harmless only with a healthy public network: %j',
  (actions, isQuiet) => {
    const buttons = availableActions(runScenario('scc-two-nodes', actions).end, 'private');
    expect(
      buttons.filter(({ action }) => action === 'isolate private').map((button) => button.isLatent),
    ).toEqual([isQuiet]);
  },
);
