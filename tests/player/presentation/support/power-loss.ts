import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, execute, planOf, sentenceCase } from '#model';
import { headlineOf } from '../../../../src/player/presentation/narration/event-messages.ts';

/**
 * Returns the model's headline for nodes that are powered off together. The first change in
 * CONTRIBUTING.md rewords it, so tests must not spell it out.
 */
export function powerLossHeadline(...nodes: readonly string[]): string {
  const plan = planOf(loadBuiltInScenario('scc-two-nodes'));
  const actions = actionsOfScriptedRun(plan, { do: nodes.map((node) => `0s power-off ${node}`) });
  const event = execute({ plan, actions }).occurrences.find(
    ({ kind }) => kind === 'node-powered-off',
  );
  const text = event && headlineOf(plan, event)?.text;
  if (!text) throw new Error('The node-powered-off event has no headline.');
  return sentenceCase(
    plan,
    typeof text === 'string' ? text : text({ count: 1, parts: nodes, owner: null }),
  );
}
