import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { execute, worldAt, type Action, type Execution, type Plan } from '#model';
import { everyAction, randomRuns } from '../support/random-runs.ts';
import { runCount } from '../support/run-count.ts';
import { findStuckStates } from '../support/stuck-states.ts';
import { firstInvariantViolation } from '../support/invariants.ts';
import { clusterPlan, START } from '../support/scenario.ts';

// These tests execute many runs, so allow extra time on a busy machine.
vi.setConfig({ testTimeout: 300_000 });

const serialise = ({ occurrences, refusals, steadyAt }: Execution): string =>
  JSON.stringify({ occurrences, refusals, steadyAt });

test('executing the same run twice produces byte-identical events', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      expect(serialise(execute(run))).toBe(serialise(execute(structuredClone(run))));
    }),
  );
});

test('every invariant holds after each time step of a random run', async () => {
  await fc.assert(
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
])(
  'no node, resource or group is stuck in a pending state after random %s',
  async (_, actionsFor) => {
    await fc.assert(
      fc.property(randomRuns(actionsFor, 6), (run) => {
        const execution = execute(run);
        fc.pre(!execution.unfinished);
        expect(findStuckStates(run.plan, worldAt(execution, execution.steadyAt))).toEqual([]);
      }),
      { numRuns: runCount(1_000) },
    );
  },
);

test('the causes of each event are sorted and precede it in both ID and time', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const { occurrences } = execute(run);
      for (const [index, { id, at, because, rule }] of occurrences.entries()) {
        expect(id).toBe(index);
        expect(because).toEqual([...new Set(because)].toSorted((a, b) => a - b));
        for (const cause of because) {
          expect(cause).toBeLessThan(id);
          expect(occurrences[cause]?.at).toBeLessThanOrEqual(at);
        }
        expect(rule === null || because.length > 0).toBe(true);
      }
    }),
  );
});

test('event times never decrease', async () => {
  await fc.assert(
    fc.property(randomRuns(everyAction, 12), (run) => {
      const instants = execute(run).occurrences.map(({ at }) => at);
      expect(instants).toEqual(instants.toSorted((a, b) => a - b));
    }),
    { numRuns: runCount(500) },
  );
});

test('the state that worldAt returns for a time equals the final state of a run that stops at that time', async () => {
  await fc.assert(
    fc.property(
      randomRuns(everyAction, 12),
      fc.double({ min: 0, max: 1, noNaN: true }),
      (run, fraction) => {
        const fullRun = execute(run);
        const span = fullRun.steadyAt + 1_000 - START;
        const instants = [START + Math.floor(fraction * span)];
        const nearbyEvent = fullRun.occurrences[Math.floor(fraction * fullRun.occurrences.length)];
        if (nearbyEvent) instants.push(nearbyEvent.at - 1, nearbyEvent.at, nearbyEvent.at + 1);
        for (const at of instants) {
          const truncatedRun = execute(run, at);
          expect(worldAt(fullRun, at)).toEqual(worldAt(truncatedRun, at));
          expect(truncatedRun.occurrences).toEqual(
            fullRun.occurrences.filter((event) => event.at <= at),
          );
        }
      },
    ),
    { numRuns: 60 },
  );
});

test('reading the simulation state at an earlier time (worldAt) is repeatable and does not modify the run', async () => {
  await fc.assert(
    fc.property(randomRuns(), fc.array(fc.nat(600_000), { maxLength: 4 }), (run, offsets) => {
      const execution = execute(run);
      const before = serialise(execution);
      const worlds = offsets.map((after) => JSON.stringify(worldAt(execution, START + after)));
      const again = offsets.map((after) => JSON.stringify(worldAt(execution, START + after)));
      expect(again).toEqual(worlds);
      expect(serialise(execution)).toBe(before);
    }),
    { numRuns: 50 },
  );
});

test('an action does not affect earlier events', async () => {
  await fc.assert(
    fc.property(randomRuns(everyAction, 6), (run) => {
      const last = run.actions.at(-1);
      if (!last) return;
      const earlier = execute({ plan: run.plan, actions: run.actions.slice(0, -1) }, last.at - 1);
      const eventsBeforeLast = execute(run).occurrences.filter(({ at }) => at < last.at);
      expect(eventsBeforeLast).toEqual(earlier.occurrences);
    }),
  );
});

test('an unrelated action does not change the random timing of other events', async () => {
  const unrelatedAction: Action = { verb: 'cut', part: 'NODE2.path-1' };
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 1_000 }),
      fc.integer({ min: 1, max: 50_000 }),
      (seed, leadTime) => {
        const plan = clusterPlan({ seed });
        const powerOff = { at: START, action: { verb: 'power-off' as const, part: 'NODE2' } };
        const baselineEvents = execute({ plan, actions: [powerOff] }).occurrences;
        const extra = { at: START - leadTime, action: unrelatedAction };
        const eventsWithExtra = execute({ plan, actions: [extra, powerOff] }).occurrences;
        const withoutIds = (events: typeof baselineEvents): unknown[] =>
          events.map(({ at, kind, subject, values }) => ({ at, kind, subject, values }));
        expect(withoutIds(eventsWithExtra.slice(1))).toEqual(withoutIds(baselineEvents));
      },
    ),
    { numRuns: 50 },
  );
});

test('no mail is still queued at the end of a run that settles with the service online', async () => {
  await fc.assert(
    fc.property(randomRuns(), (run) => {
      const execution = execute(run);
      const { mail, service } = worldAt(execution, execution.steadyAt);
      expect(mail.filter(({ to }) => to === null)).toHaveLength(1);
      const mayWait = service.value !== 'online' || execution.unfinished;
      expect(mayWait || mail.every(({ deliveryStatus }) => deliveryStatus !== 'waiting')).toBe(
        true,
      );
    }),
  );
});
