import fc from 'fast-check';
import { expect, test } from 'vitest';
import { execute, planOf, forEachStateChange } from '#model';
import type { Action } from '#model';
import { sentenceFor } from '#presentation';
import { replicationStateOf, logPositionOf } from '../../../src/model/replication/copy-progress.ts';
import { everyAction } from '../support/random-runs.ts';
import { runCount } from '../support/run-count.ts';
import { firstInvariantViolation } from '../support/invariants.ts';
import { lcrScenario } from '../support/lcr-scenario.ts';
import { slowCcrScenario } from '../support/ccr-scenario.ts';
import { replayOfCauses, reproduces } from '../support/replay.ts';
import { START } from '../support/scenario.ts';

const byDay = planOf(lcrScenario());
const atNight = planOf(lcrScenario('windows-server-2008', '{ usersWrite: off }'));
const twoNodePlan = planOf(slowCcrScenario());
const twoNodePlan2008 = planOf(
  slowCcrScenario('windows-server-2008', { autoDatabaseMountDial: 0 }),
);

const CLUSTERS = [
  ['a server with a copy', [byDay, atNight]],
  ['two servers with a copy each', [twoNodePlan, twoNodePlan2008]],
] as const;

const runsOf = (actions: readonly Action[]) =>
  fc.record({
    isSecond: fc.boolean(),
    actions: fc.array(
      fc.record({
        at: fc.integer({ min: START, max: START + 6_000_000 }),
        action: fc.constantFrom(...actions),
      }),
      { maxLength: 12 },
    ),
  });

test.each(CLUSTERS)(
  'random actions on %s break no invariant, and every event has a message',
  (_, plans) => {
    fc.assert(
      fc.property(runsOf(everyAction(plans[0])), ({ isSecond, actions }) => {
        const plan = plans[isSecond ? 1 : 0];
        const execution = execute({ plan, actions });
        const broken = [firstInvariantViolation(execution)].filter((one) => one !== null);
        forEachStateChange(execution, (at, world) => {
          for (const copy of plan.copies) {
            const { open, inspected, replayed } = logPositionOf(
              replicationStateOf({ plan, world, copy }),
              at,
            );
            if (replayed > inspected || inspected >= open)
              broken.push(`${at}: ${replayed} replayed, ${inspected} inspected, ${open} open`);
          }
        });
        expect(broken).toEqual([]);
        for (const one of execution.occurrences)
          expect(sentenceFor(plan, one).why, one.kind).toMatch(/[.!]$/);
        expect(execute({ plan, actions }).occurrences).toEqual(execution.occurrences);
      }),
      { numRuns: runCount(300), seed: 11 },
    );
  },
);

test.each(CLUSTERS)(
  'each storage group event on %s is reproduced by replaying only its causes',
  (_, plans) => {
    // Exclude `set` actions, because changing a property can prevent an event, and prevention is
    // not recorded as a cause.
    const causing = everyAction(plans[0]).filter(({ verb }) => verb !== 'set');
    fc.assert(
      fc.property(runsOf(causing), ({ isSecond, actions }) => {
        const plan = plans[isSecond ? 1 : 0];
        const execution = execute({ plan, actions });
        const known = new Set(execution.occurrences.map(({ at, kind }) => `${at} ${kind}`));
        const missing = execution.occurrences
          .filter(({ subject }) => subject === 'SG1')
          .filter((one) => {
            const replay = replayOfCauses(execution, one);
            // The replay may differ because an omitted action had prevented an event. That event
            // then appears only in the replay, and the difference does not mean that a cause is
            // missing.
            const isNew = replay.occurrences.some(
              ({ at, kind }) => at <= one.at && !known.has(`${at} ${kind}`),
            );
            return !isNew && !reproduces(replay, one);
          })
          .map(({ at, kind }) => `${at} ${kind}`);
        expect(missing).toEqual([]);
      }),
      { numRuns: 150, seed: 11 },
    );
  },
);
