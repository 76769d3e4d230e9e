import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { execute, planOf, forEachStateChange, type Action } from '#model';
import { sentenceFor } from '#presentation';
import {
  replicationStateOf,
  logPositionOf,
} from '../../../../src/model/exchange/replication/copy-progress.ts';
import { everyAction } from '../../support/random-runs.ts';
import { runCount } from '../../support/run-count.ts';
import { firstInvariantViolation } from '../../support/invariants.ts';
import { lcrScenario } from '../../support/lcr-scenario.ts';
import { slowCcrScenario } from '../../support/ccr-scenario.ts';
import { replayOfCauses, reproduces } from '../../support/replay.ts';
import { START } from '../../support/scenario.ts';

const busyPlan = planOf(lcrScenario());
const idlePlan = planOf(lcrScenario('windows-server-2008', '{ usersWrite: off }'));
const twoNodePlan = planOf(slowCcrScenario());
const twoNodePlan2008 = planOf(
  slowCcrScenario('windows-server-2008', { autoDatabaseMountDial: 0 }),
);

const CLUSTERS = [
  ['a server with a copy', [busyPlan, idlePlan]],
  ['two servers with a copy each', [twoNodePlan, twoNodePlan2008]],
] as const;

const runsOf = (actions: readonly Action[]) =>
  fc.record({
    usesSecondPlan: fc.boolean(),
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
  async (_, plans) => {
    await fc.assert(
      fc.property(runsOf(everyAction(plans[0])), ({ usesSecondPlan, actions }) => {
        const plan = plans[usesSecondPlan ? 1 : 0];
        const execution = execute({ plan, actions });
        const violations = [firstInvariantViolation(execution)].filter(
          (violation) => violation !== null,
        );
        forEachStateChange(execution, (at, world) => {
          for (const copy of plan.copies) {
            const { open, inspected, replayed } = logPositionOf(
              replicationStateOf({ plan, world, copy }),
              at,
            );
            if (replayed > inspected || inspected >= open)
              violations.push(`${at}: ${replayed} replayed, ${inspected} inspected, ${open} open`);
          }
        });
        expect(violations).toEqual([]);
        for (const event of execution.occurrences)
          expect(sentenceFor(plan, event).why, event.kind).toMatch(/[.!]$/);
        expect(execute({ plan, actions }).occurrences).toEqual(execution.occurrences);
      }),
      { numRuns: runCount(300), seed: 11 },
    );
  },
);

test.each(CLUSTERS)(
  'each storage group event on %s is reproduced by replaying only its causes',
  async (_, plans) => {
    // Exclude `set` actions, because changing a property can prevent an event, and prevention is
    // not recorded as a cause.
    const actionsWithoutSet = everyAction(plans[0]).filter(({ verb }) => verb !== 'set');
    await fc.assert(
      fc.property(runsOf(actionsWithoutSet), ({ usesSecondPlan, actions }) => {
        const plan = plans[usesSecondPlan ? 1 : 0];
        const execution = execute({ plan, actions });
        const originalEvents = new Set(
          execution.occurrences.map(({ at, kind }) => `${at} ${kind}`),
        );
        const notReproduced = execution.occurrences
          .filter(({ subject }) => subject === 'SG1')
          .filter((event) => {
            const replay = replayOfCauses(execution, event);
            // The replay may differ because an omitted action had prevented an event. That event
            // then appears only in the replay, and the difference does not mean that a cause is
            // missing.
            const hasExtraEvent = replay.occurrences.some(
              ({ at, kind }) => at <= event.at && !originalEvents.has(`${at} ${kind}`),
            );
            return !hasExtraEvent && !reproduces(replay, event);
          })
          .map(({ at, kind }) => `${at} ${kind}`);
        expect(notReproduced).toEqual([]);
      }),
      { numRuns: 150, seed: 11 },
    );
  },
);
