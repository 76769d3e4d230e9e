import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { execute } from '#model';
import { cutLinkRuns, decisionsIn } from '../support/cut-link.ts';
import { firstInvariantViolation } from '../support/invariants.ts';
import { runCount } from '../support/run-count.ts';

test('while the link is cut, actions in one site change no decision or refusal in the other', async () => {
  await fc.assert(
    fc.property(cutLinkRuns, (run) => {
      for (const site of [0, 1]) {
        const [disturbed, alone] = [false, true].map((isIdle) => decisionsIn(run, site, isIdle));
        fc.pre(disturbed !== null && alone !== null);
        expect(disturbed).toEqual(alone);
      }
    }),
    { numRuns: runCount(3_000, 400) },
  );
});

test('actions on both sides of a cut link break no invariant', async () => {
  await fc.assert(
    fc.property(cutLinkRuns, (run) => {
      expect(firstInvariantViolation(execute(run))).toBeNull();
    }),
    { numRuns: runCount(1_000) },
  );
});
