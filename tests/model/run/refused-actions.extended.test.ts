import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { IncrementalRun, formatAction, type Action } from '#model';
import { actionLists, everyAction } from '../support/random-runs.ts';
import { everyScenario } from '../support/every-scenario.ts';

// This test executes many runs, so allow extra time on a busy machine.
vi.setConfig({ testTimeout: 600_000 });

const HOUR = 3_600_000;

test.each(everyScenario)('a refused action changes nothing: %s', async (_, loadPlan) => {
  const plan = loadPlan();
  await fc.assert(
    fc.property(actionLists(plan), fc.integer({ min: 1, max: 60_000 }), (actions, pause) => {
      const baseRun = IncrementalRun.of(plan);
      for (const { at, action } of actions) baseRun.perform(action, at);
      const at = baseRun.at + pause;
      const stateAfter = (commands: readonly Action[]): string => {
        const incremental = baseRun.copy();
        for (const command of commands) incremental.perform(command, at);
        incremental.advanceTo(at + 5 * HOUR);
        return JSON.stringify([incremental.events, incremental.world]);
      };
      const refused = everyAction(plan).filter((action) => baseRun.copy().perform(action, at));
      const baseline = stateAfter([]);
      if (stateAfter(refused) === baseline) return;
      const refusedWithEffect = refused.filter((command) => stateAfter([command]) !== baseline);
      expect(refusedWithEffect.map(formatAction)).toEqual([]);
    }),
    { numRuns: process.env['DEEP'] ? 100 : 3 },
  );
});
