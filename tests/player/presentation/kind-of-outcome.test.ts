import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { haveSameKindOfOutcome, narrateRun, type NarratedRun } from '#presentation';

function runOf(scenarioId: string, runId: string, changes = {}): NarratedRun {
  const scenario = loadScenario(scenarioId);
  const plan = planOf({ ...scenario, parameters: { ...scenario.parameters, ...changes } });
  const scripted = scenario.tries.find(({ id }) => id === runId);
  if (!scripted) throw new Error(`${scenarioId} has no run ${runId}`);
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, scripted) });
}

test.each([
  ['scc-two-nodes', 'pull-the-plug', { missedHeartbeatsUntilNodeDown: 20 }, true],
  ['three-nodes', 'stands-still', { missedHeartbeatsUntilNodeDown: 3 }, true],
  ['three-nodes', 'stands-still', { missedHeartbeatsUntilNodeDown: 10 }, false],
  ['ccr-handoff', 'move-it', { autoDatabaseMountDial: 0 }, true],
  ['ccr-handoff', 'cut-the-power', { autoDatabaseMountDial: 0 }, false],
  ['dag-two-sites', 'power-before-line', { datacenterActivationMode: 1 }, false],
])('%s, %s with %j has the same kind of outcome: %s', (scenario, run, changes, isSame) => {
  expect(haveSameKindOfOutcome(runOf(scenario, run), runOf(scenario, run, changes))).toBe(isSame);
});
