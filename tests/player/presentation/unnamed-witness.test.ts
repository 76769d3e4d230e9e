import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { actionsOfScriptedRun, execute, planOf, worldAt, type Scenario } from '#model';
import { loadScenario } from '#authoring';
import { componentMenusOf, sentenceFor } from '#presentation';
import { actionLists } from '../../model/support/random-runs.ts';
import { expectWellFormedText } from './support/expect-text.ts';

// A scenario file may leave out the name of its witness.
const witness = { id: 'share', network: 'network' } as Scenario['witness'];
const plan = planOf({ ...loadScenario('dag-two-sites'), witness });

test('a witness without a name is called the file share witness', () => {
  const run = execute({ plan, actions: actionsOfScriptedRun(plan, { do: ['0s repair share'] }) });
  expect(run.refusals[0]?.reason.text).toBe('The file share witness is already working.');
  const menu = componentMenusOf(plan, worldAt(run, 0), 0).find(({ id }) => id === 'share');
  expect(menu?.name).toBe('File share witness');
});

test('with an unnamed witness, no event message of a random run has a missing value', async () => {
  await fc.assert(
    fc.property(actionLists(plan), (actions) => {
      const { occurrences, refusals } = execute({ plan, actions });
      const sentences = occurrences.map((event) => sentenceFor(plan, event));
      for (const { text, why } of sentences) expectWellFormedText(`${text} ${why}`);
      for (const { reason } of refusals) expectWellFormedText(reason.text);
    }),
    { numRuns: 40, seed: 1 },
  );
});
