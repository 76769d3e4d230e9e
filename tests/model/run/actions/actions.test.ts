import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  ActionError,
  DurationError,
  formatAction,
  formatDuration,
  parseAction,
  parseDuration,
  parseTimedAction,
  planOf,
  actionVerbs,
} from '#model';
import { parseActionWithHints } from '#model/schema';
import { loadScenario } from '#authoring';
import { everyAction } from '../../support/random-runs.ts';
import { lcrScenario } from '../../support/lcr-scenario.ts';
import { clusterPlan } from '../../support/scenario.ts';

const plan = clusterPlan();
const lcrPlan = planOf(lcrScenario());
const availabilityGroupPlan = planOf(loadScenario('ag-three-replicas'));
const dagPlan = planOf(loadScenario('dag'));

test('parseDuration is exact to the millisecond', () => {
  const parsed = ['500ms', '1.2s', '0.001s', '5m', '2h', '1d', '1.005s'].map(parseDuration);
  expect(parsed).toEqual([500, 1_200, 1, 300_000, 7_200_000, 86_400_000, 1_005]);
});

test('parseDuration rejects a missing unit, compound values and fractions of a millisecond', () => {
  for (const text of ['5', '', 's', '-1s', '1.2345s', '1h5m', '0.5ms', '1 s', '1e3s', '１s']) {
    expect(() => parseDuration(text)).toThrow(DurationError);
  }
  expect(() => parseDuration('5')).toThrow('use a number and a unit');
});

test('every duration round-trips through formatDuration and parseDuration', async () => {
  await fc.assert(
    fc.property(fc.nat(1_000_000_000), (milliseconds) => {
      expect(parseDuration(formatDuration(milliseconds))).toBe(milliseconds);
    }),
  );
});

test.each([plan, lcrPlan, availabilityGroupPlan, dagPlan])(
  'every action round-trips through formatAction and parseAction',
  (plan) => {
    for (const action of everyAction(plan)) {
      expect(parseAction(plan, formatAction(action))).toEqual(action);
      const [verb = '', ...rest] = formatAction(action).split(' ');
      expect(parseAction(plan, [verb, ...rest.map((id) => id.toLowerCase())].join('  '))).toEqual(
        action,
      );
    }
  },
);

test('the generated test actions cover every verb', () => {
  const actions = [plan, lcrPlan, availabilityGroupPlan, dagPlan].flatMap(everyAction);
  expect(new Set(actions.map(({ verb }) => verb))).toEqual(new Set(actionVerbs()));
});

test('a misspelt verb or component ID is rejected, and the closest valid name is suggested', () => {
  const errorMessageFor = (text: string): string => {
    try {
      parseActionWithHints(plan, text);
    } catch (error) {
      if (error instanceof ActionError) return error.message;
    }
    return 'accepted';
  };
  expect(errorMessageFor('power-of NODE1')).toContain('"power-off"');
  expect(errorMessageFor('power-off NOD2')).toContain('"NODE2"');
  expect(errorMessageFor('cut NODE1')).toContain('is a node');
  expect(errorMessageFor('power-off')).toContain('power-off NODE');
  expect(errorMessageFor('power-off NODE1 NODE2')).toContain('does not match the syntax');
  expect(errorMessageFor('move EXMBX NODE2 now')).toContain('does not match the syntax');
  expect(errorMessageFor('move EXMBX private')).toContain('NODE');
});

test('parseTimedAction requires a duration followed by an action', () => {
  expect(parseTimedAction(plan, ' 1.5s  power-off node1 ')).toEqual({
    after: 1_500,
    action: { verb: 'power-off', part: 'NODE1' },
  });
  for (const text of ['power-off NODE1', '5 power-off NODE1', '5s', '']) {
    expect(() => parseTimedAction(plan, text)).toThrow(ActionError);
  }
});
