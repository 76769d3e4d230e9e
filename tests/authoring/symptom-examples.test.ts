// Checks the simulation beside each symptom against the symptom's text.
/** @module-tag content */
import { assert, expect, test } from 'vitest';
import { readSymptoms, simulateSymptom } from '#authoring';
import { worldAt } from '#model';
import { endingAt, narrateRun, stopTimesOf } from '#presentation';

const examples = readSymptoms().symptoms.map(simulateSymptom);

test.each(examples)('the model accepts every action of $slug', ({ execution }) => {
  expect(execution.refusals).toEqual([]);
});

// KB 258078: only one node may run while the cluster service is started with /fixquorum.
test('only one node is running when quorum is forced without the quorum disk', () => {
  const execution = examples.find(({ slug }) => slug === 'quorum-disk-lost')?.execution;
  const forced = execution?.run.actions.find(({ action }) => action.verb === 'force-quorum');
  assert(execution && forced);
  const { nodes } = worldAt(execution, forced.at);
  expect(nodes.map(({ system }) => system.value)).toEqual(['up', 'down']);
});

// KB 244331 and TechNet bb123479
test.each([
  ['unreachable-after-failover', /^(?!.*planned).*ARP/],
  ['slow-to-mount', /replay 20 logs/],
])('the ending of %s names the cause of the symptom', (name, cause) => {
  const example = examples.find(({ slug }) => slug === name);
  assert(example);
  const run = narrateRun(example.execution.run);
  expect(endingAt(run, Math.max(...stopTimesOf(run))).cause).toMatch(cause);
});
