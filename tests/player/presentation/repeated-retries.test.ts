import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { narrateRun, repeatedRetriesOf } from '#presentation';

test('repeated retries are recognised however their captions are worded', () => {
  const plan = planOf(loadScenario('scc-two-nodes'));
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: ['0s fail E'] }) });
  const repeats = repeatedRetriesOf(run);
  expect(repeats).toContain(true);
  // The last retry and the caption after it are always shown.
  expect(repeats.slice(-2)).toEqual([false, false]);
  const captions = run.timeline.captions.map((caption, index) => ({
    ...caption,
    text: `${index}`,
  }));
  const reworded = { execution: run.execution, timeline: { ...run.timeline, captions } };
  expect(repeatedRetriesOf(reworded)).toEqual(repeats);
});
