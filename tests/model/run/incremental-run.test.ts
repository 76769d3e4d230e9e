import { expect, test } from 'vitest';
import { IncrementalRun, execute, parseAction } from '#model';
import { clusterPlan, START } from '../support/scenario.ts';

const plan = clusterPlan();
const lines = [
  [0, 'power-off NODE1'],
  [300_000, 'power-on NODE1'],
  [301_000, 'cut NODE2.public'],
  [900_000, 'fail array'],
  [4_500_000, 'repair array'],
] as const;
const actions = lines.map(([at, text]) => ({ at: START + at, action: parseAction(plan, text) }));
const END = START + 8_000_000;

test('an incremental run records the same events as a run with all actions given in advance', () => {
  const incremental = IncrementalRun.of(plan);
  for (const { at, action } of actions) expect(incremental.perform(action, at)).toBeNull();
  incremental.advanceTo(END);
  expect(incremental.nextTaskAt).toBeUndefined();
  expect(incremental.events).toEqual(execute({ plan, actions }, END).occurrences);
});

test('a copy of an incremental run advances independently', () => {
  const incremental = IncrementalRun.of(plan);
  incremental.perform(parseAction(plan, 'power-off NODE1'), START);
  const copy = incremental.copy();
  copy.perform(parseAction(plan, 'power-off NODE2'), START + 1);
  copy.advanceTo(END);
  incremental.advanceTo(END);
  expect(copy.world.service.value).toBe('down');
  expect(incremental.world.service.value).toBe('online');
  expect(incremental.events).toEqual(
    execute({ plan, actions: actions.slice(0, 1) }, END).occurrences,
  );
});

test('a refused action returns its reason and records no events', () => {
  const incremental = IncrementalRun.of(plan);
  expect(incremental.perform(parseAction(plan, 'power-on NODE1'), START)?.text).toContain('NODE1');
  expect(incremental.events).toEqual([]);
});

test('dropping the recorded events does not change later events, even in a copy', () => {
  let incremental = IncrementalRun.of(plan);
  const recorded = [];
  for (const { at, action } of actions) {
    incremental.perform(action, at);
    recorded.push(...incremental.events);
    incremental.dropEvents();
    expect(incremental.events).toEqual([]);
    incremental = incremental.copy();
  }
  incremental.advanceTo(END);
  recorded.push(...incremental.events);
  expect(recorded).toEqual(execute({ plan, actions }, END).occurrences);
});
