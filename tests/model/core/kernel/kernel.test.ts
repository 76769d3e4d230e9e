import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  peek,
  enqueue,
  removeFromQueue,
  type EventQueue,
  type QueueEntry,
} from '../../../../src/model/core/kernel/event-queue.ts';
import { seededRandom, seededRandomStartOffset } from '../../../../src/model/core/kernel/random.ts';
import {
  initialValueWithoutCause,
  INITIAL_EVENT_ID,
} from '../../../../src/model/core/kernel/value-with-cause.ts';
import {
  firstTickAtOrAfter,
  lastTickBeforeTime,
  countTicksInInterval,
} from '../../../../src/model/core/kernel/instant.ts';
import {
  causeIdsOf,
  every,
  checkConditionForEveryItem,
  conditionResult,
  checkStateHasValue,
  evaluateRule,
  not,
  type ConditionResult,
} from '../../../../src/model/core/kernel/rule.ts';

const entries = fc.uniqueArray(fc.record({ at: fc.nat(3), order: fc.nat(30) }), {
  selector: ({ order }) => order,
  maxLength: 20,
});

function drain(queue: EventQueue<QueueEntry>): QueueEntry[] {
  const drained: QueueEntry[] = [];
  for (let next = peek(queue); next; next = peek(queue)) {
    drained.push(next);
    removeFromQueue(queue, next.order);
  }
  return drained;
}

function queueOf(list: readonly QueueEntry[]): EventQueue<QueueEntry> {
  const queue: EventQueue<QueueEntry> = [];
  for (const entry of list) enqueue(queue, entry);
  return queue;
}

test('the order of the event queue does not depend on insertion order', async () => {
  const lists = entries.chain((list) =>
    fc.tuple(fc.constant(list), fc.shuffledSubarray(list, { minLength: list.length })),
  );
  await fc.assert(
    fc.property(lists, ([list, shuffled]) => {
      expect(drain(queueOf(shuffled))).toEqual(drain(queueOf(list)));
    }),
  );
});

test('the event queue sorts by time and then by order key', async () => {
  await fc.assert(
    fc.property(entries, (list) => {
      const sorted = list.toSorted((a, b) => a.at - b.at || a.order - b.order);
      expect(drain(queueOf(list))).toEqual(sorted);
    }),
  );
});

test('a queue entry replaces an existing entry with the same order key', () => {
  const queue = queueOf([
    { at: 5, order: 7 },
    { at: 3, order: 7 },
  ]);
  expect(queue).toEqual([{ at: 3, order: 7 }]);
});

test('seeded random values are deterministic and evenly distributed', () => {
  expect(seededRandom(1, 'a', 0)).toBe(seededRandom(1, 'a', 0));
  const values = Array.from({ length: 1_000 }, (_, index) => seededRandom(7, 'stream', index) % 10);
  for (let digit = 0; digit < 10; digit += 1) {
    const count = values.filter((value) => value === digit).length;
    expect(count).toBeGreaterThan(60);
    expect(count).toBeLessThan(150);
  }
});

test('seeded random values never change, because share links depend on them', () => {
  expect([
    seededRandom(1, 'heartbeat', 0),
    seededRandom(1, 'client', 239),
    seededRandom(42, '', 0),
  ]).toEqual([518524800, 675858725, 2434483295]);
});

test('the random offset of a periodic task is always less than its period', async () => {
  await fc.assert(
    fc.property(
      fc.integer(),
      fc.string(),
      fc.integer({ min: 1, max: 100_000 }),
      (seed, id, period) => {
        const offset = seededRandomStartOffset(seed, 'process', id, period);
        expect(offset).toBeGreaterThanOrEqual(0);
        expect(offset).toBeLessThan(period);
      },
    ),
  );
});

test('the first tick, last tick and tick count of a periodic schedule are consistent with each other', async () => {
  const times = fc.integer({ min: -10_000, max: 10_000 });
  const schedules = fc.record({ base: times, period: fc.integer({ min: 1, max: 500 }) });
  await fc.assert(
    fc.property(schedules, times, fc.nat(5_000), (schedule, from, length) => {
      const first = firstTickAtOrAfter(schedule, from);
      const last = lastTickBeforeTime(schedule, from);
      expect(first).toBeGreaterThanOrEqual(from);
      expect(last).toBeLessThan(from);
      expect(first - last).toBe(schedule.period);
      let count = 0;
      for (let at = first; at < from + length; at += schedule.period) count += 1;
      expect(countTicksInInterval(schedule, from, from + length)).toBe(count);
    }),
  );
});

test('causeIdsOf returns sorted, unique event IDs, without the placeholder ID of the initial state', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: INITIAL_EVENT_ID, max: 9 })), (ids) => {
      const expected = [...new Set(ids)]
        .filter((id) => id !== INITIAL_EVENT_ID)
        .toSorted((a, b) => a - b);
      expect(causeIdsOf(ids)).toEqual(expected);
    }),
  );
});

test('a rule evaluates to the events that made it true, or else to its first false condition', () => {
  const rule = {
    name: 'example',
    conditions: {
      first: (x: number) => checkStateHasValue({ value: x > 1, cause: 4 }, true),
      second: (x: number) => checkStateHasValue({ value: x > 2, cause: 2 }, true),
    },
  };
  expect(evaluateRule(rule, 3)).toEqual({ holds: true, because: [2, 4] });
  expect(evaluateRule(rule, 2)).toMatchObject({ holds: false, condition: 'second' });
  expect(evaluateRule(rule, 1)).toMatchObject({ holds: false, condition: 'first' });
});

test('a combination of conditions is true if all are true, and otherwise returns the first false one', () => {
  const met = checkStateHasValue({ value: 'on', cause: 3 }, 'on');
  const unmet = checkStateHasValue({ value: 'off', cause: 5 }, 'on');
  expect(every(met, checkStateHasValue(initialValueWithoutCause('on'), 'on'))).toEqual(
    conditionResult(true, [3]),
  );
  expect(every(met, unmet, unmet)).toBe(unmet);
  expect(checkConditionForEveryItem([], () => unmet).holds).toBe(true);
});

test('every() merges the events that made its conditions true, without the placeholder ID of the initial state', () => {
  const metBy = (id: number): ConditionResult =>
    checkStateHasValue({ value: 'on', cause: id }, 'on');
  const unmet = checkStateHasValue({ value: 'off', cause: 5 }, 'on');
  expect(every(metBy(7), metBy(3)).causes).toEqual([7, 3]);
  expect(every(metBy(INITIAL_EVENT_ID), metBy(3))).toEqual(conditionResult(true, [3]));
  expect(every(metBy(3), metBy(INITIAL_EVENT_ID))).toEqual(conditionResult(true, [3]));
  expect(every(unmet, metBy(3))).toBe(unmet);
  expect(every(metBy(3), unmet)).toBe(unmet);
});

test('negating a condition keeps the events recorded as its causes', () => {
  for (const ids of [[], [4], [4, 9]])
    for (const holds of [true, false])
      expect(not(conditionResult(holds, ids))).toEqual(conditionResult(!holds, ids));
});
