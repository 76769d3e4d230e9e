import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { execute, planOf, forEachStateChange, worldAt, replicaReportsAt } from '#model';
import { loadScenario } from '#authoring';
import { actionLists, everyAction } from '../support/random-runs.ts';
import { runCount } from '../support/run-count.ts';
import { firstInvariantViolation } from '../support/invariants.ts';
import { memoise } from '../support/memoise.ts';

const runsOn = memoise((id: string) => {
  const plan = planOf(loadScenario(id));
  return actionLists(plan, everyAction(plan), 7).map((actions) => ({ plan, actions }));
});

/** Generates random timed actions on an availability group. */
const runs = fc.constantFrom('ag-three-replicas', 'ag-two-replicas', 'ag-no-witness').chain(runsOn);

test('random actions break no invariant, and at most one replica accepts writes', async () => {
  await fc.assert(
    fc.property(runs, (run) => {
      const execution = execute(run);
      expect(firstInvariantViolation(execution)).toBeNull();
      forEachStateChange(execution, (_, world) => {
        const primaries = world.sqlServers.filter(
          ({ isPrimary, process, node }) =>
            isPrimary.value && process.value === 'runs' && world.nodes[node]?.system.value === 'up',
        );
        expect(primaries.length).toBeLessThan(2);
      });
    }),
    { numRuns: runCount(400) },
  );
});

test('a replica that becomes the primary without a forced failover has every confirmed commit', async () => {
  await fc.assert(
    fc.property(runs, (run) => {
      for (const { kind, values, at } of execute(run).occurrences) {
        if (kind !== 'became-primary' || values.isForced) continue;
        const before = replicaReportsAt(run.plan, worldAt(execute(run, at - 1), at - 1), at - 1);
        expect(before.find(({ node }) => node === values.node)?.commitsBehind).toBe(0);
      }
    }),
    { numRuns: 200 },
  );
});
