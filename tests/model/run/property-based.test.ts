import fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { execute, worldAt } from '#model';
import type { Action, Execution, Plan } from '#model';
import { everyAction, randomRuns } from '../support/random-runs.ts';
import { runCount } from '../support/run-count.ts';
import { findStuckStates } from '../support/stuck-states.ts';
import { firstInvariantViolation } from '../support/invariants.ts';
import { clusterPlan, START } from '../support/scenario.ts';

// These tests execute many runs, so allow extra time on a busy machine.
vi.setConfig({ testTimeout: 300_000 });

const text = ({ occurrences, refusals, steadyAt }: Execution): string =>
  JSON.stringify({ occurrences, refusals, steadyAt });

test('executing the same run twice produces byte-identical events', () => {
  fc.assert(
    fc.property(randomRuns(), (run) => {
      expect(text(execute(run))).toBe(text(execute(structuredClone(run))));
    }),
  );
});

test('every invariant holds after each time step of a random run', () => {
  fc.assert(
    fc.property(randomRuns(everyAction, 12), (run) => {
      expect(firstInvariantViolation(execute(run))).toBeNull();
    }),
    { numRuns: runCount(1_500) },
  );
});

/**
 * Returns the actions that target a node itself, which are the likeliest to cause membership
 * conflicts.
 */
const nodeActionsOf = (plan: Plan): readonly Action[] =>
  everyAction(plan).filter(({ verb, part }) => plan.nodes.includes(part ?? '') && verb !== 'set');

test.each([
  ['node actions', nodeActionsOf],
  ['actions of any kind', everyAction],
])('no node, resource or group is stuck in a pending state after random %s', (_, choose) => {
  fc.assert(
    fc.property(randomRuns(choose, 6), (run) => {
      const whole = execute(run);
      fc.pre(!whole.unfinished);
      expect(findStuckStates(run.plan, worldAt(whole, whole.steadyAt))).toEqual([]);
    }),
    { numRuns: runCount(1_000) },
  );
});

test('the causes of each event are sorted and precede it in both ID and time', () => {
  fc.assert(
    fc.property(randomRuns(), (run) => {
      const { occurrences } = execute(run);
      for (const [index, { id, at, because, rule }] of occurrences.entries()) {
        expect(id).toBe(index);
        expect(because).toEqual([...new Set(because)].toSorted((one, other) => one - other));
        for (const cause of because) {
          expect(cause).toBeLessThan(id);
          expect(occurrences[cause]?.at).toBeLessThanOrEqual(at);
        }
        expect(rule === null || because.length > 0).toBe(true);
      }
    }),
  );
});

test('event times never decrease', () => {
  fc.assert(
    fc.property(randomRuns(everyAction, 12), (run) => {
      const instants = execute(run).occurrences.map(({ at }) => at);
      expect(instants).toEqual(instants.toSorted((one, other) => one - other));
    }),
    { numRuns: runCount(500) },
  );
});

test('the state that worldAt returns for a time equals the final state of a run that stops at that time', () => {
  fc.assert(
    fc.property(
      randomRuns(everyAction, 12),
      fc.double({ min: 0, max: 1, noNaN: true }),
      (run, part) => {
        const whole = execute(run);
        const span = whole.steadyAt + 1_000 - START;
        const instants = [START + Math.floor(part * span)];
        const near = whole.occurrences[Math.floor(part * whole.occurrences.length)];
        if (near) instants.push(near.at - 1, near.at, near.at + 1);
        for (const at of instants) {
          const cut = execute(run, at);
          expect(worldAt(whole, at)).toEqual(worldAt(cut, at));
          expect(cut.occurrences).toEqual(whole.occurrences.filter((one) => one.at <= at));
        }
      },
    ),
    { numRuns: 60 },
  );
});

test('reading the simulation state at an earlier time (worldAt) is repeatable and does not modify the run', () => {
  fc.assert(
    fc.property(randomRuns(), fc.array(fc.nat(600_000), { maxLength: 4 }), (run, instants) => {
      const whole = execute(run);
      const before = text(whole);
      const worlds = instants.map((after) => JSON.stringify(worldAt(whole, START + after)));
      const again = instants.map((after) => JSON.stringify(worldAt(whole, START + after)));
      expect(again).toEqual(worlds);
      expect(text(whole)).toBe(before);
    }),
    { numRuns: 50 },
  );
});

test('an action does not affect earlier events', () => {
  fc.assert(
    fc.property(randomRuns(everyAction, 6), (run) => {
      const last = run.actions.at(-1);
      if (!last) return;
      const earlier = execute({ plan: run.plan, actions: run.actions.slice(0, -1) }, last.at - 1);
      const both = execute(run).occurrences.filter(({ at }) => at < last.at);
      expect(both).toEqual(earlier.occurrences);
    }),
  );
});

test('an unrelated action does not change the random timing of other events', () => {
  const passive: Action = { verb: 'cut', part: 'NODE2.path-1' };
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 1_000 }),
      fc.integer({ min: 1, max: 50_000 }),
      (seed, early) => {
        const plan = clusterPlan({ seed });
        const off = { at: START, action: { verb: 'power-off' as const, part: 'NODE2' } };
        const alone = execute({ plan, actions: [off] }).occurrences;
        const extra = { at: START - early, action: passive };
        const both = execute({ plan, actions: [extra, off] }).occurrences;
        const withoutIds = (all: typeof alone): unknown[] =>
          all.map(({ at, kind, subject, values }) => ({ at, kind, subject, values }));
        expect(withoutIds(both.slice(1))).toEqual(withoutIds(alone));
      },
    ),
    { numRuns: 50 },
  );
});

test('every accepted message is in a mailbox or in the queue at the end of a run', () => {
  fc.assert(
    fc.property(randomRuns(), (run) => {
      const whole = execute(run);
      const { mail, service } = worldAt(whole, whole.steadyAt);
      expect(mail.filter(({ to }) => to === null)).toHaveLength(1);
      const mayWait = service.value !== 'online' || whole.unfinished;
      expect(mayWait || mail.every(({ fate }) => fate !== 'waiting')).toBe(true);
    }),
  );
});
