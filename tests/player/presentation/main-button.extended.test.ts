import * as fc from 'fast-check';
import { describe, test } from 'vitest';
import { formatAction } from '#model';
import { everyAction } from '../../model/support/random-runs.ts';
import { runCount, sampleOf } from '../../model/support/run-count.ts';
import { ALL_DESIGNS, restOf } from './support/designs.ts';
import {
  CORE_SCENARIOS,
  expectRandomRunsToRecover,
  expectWayBackToHealth,
} from './support/ending-properties.ts';
import { menuActionsAt } from './support/frames.ts';
import { act, startOf } from './support/playthrough.ts';

describe.each(CORE_SCENARIOS)('in %s, the main button keeps its promises and repairs', (id) => {
  const rest = startOf(id);
  const menu = menuActionsAt(rest.run.execution, rest.at);

  test.each(menu)('$action', ({ action }) => {
    expectWayBackToHealth(act(rest, action));
  });

  test('the actions that only a script can perform', () => {
    const actions = everyAction(rest.run.plan)
      .map((action) => formatAction(action))
      .filter((text) => !menu.some(({ action }) => action === text));
    for (const action of sampleOf(actions, 3)) expectWayBackToHealth(act(rest, action));
  });

  test('random runs of two or three actions', async () => {
    await expectRandomRunsToRecover(rest, runCount(750, 15));
  });
});

const OTHER_DESIGNS = ALL_DESIGNS.filter((id) => !CORE_SCENARIOS.includes(id));

test.each(OTHER_DESIGNS)(
  'in %s, the main button keeps its promises after a menu action',
  async (id) => {
    const rest = restOf(id);
    const menu = menuActionsAt(rest.run.execution, rest.at);
    const seed = OTHER_DESIGNS.indexOf(id);
    const sample = process.env['DEEP']
      ? menu
      : await fc.sample(fc.noBias(fc.constantFrom(...menu)), { numRuns: 1, seed });
    for (const { action } of sample) expectWayBackToHealth(act(rest, action));
  },
);
