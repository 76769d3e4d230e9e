import type { Problem } from '../../problems.ts';
import type { ScenarioLibrary } from '../../scenarios/load.ts';
import { builtInScenarioName } from '../../scenarios/names.ts';
import type { MdxComponentUsage } from '../mdx-component-usages.ts';

/** Maps a built-in scenario to the ID of the run that was its default in an earlier release. */
export const PREVIOUS_DEFAULT_RUN_BY_SCENARIO: ReadonlyMap<string, string> = new Map([
  ['two-sites', 'lose-the-first-site'],
]);

/**
 * Warns if a `<Simulation>` has a `question` but no `run`, and the scenario's default run changed
 * in a later release. Only the author knows which run the question is about.
 */
export function changedDefaultRunWarnings(
  { attributes: { scenario, question, run } }: MdxComponentUsage,
  { ids, plans }: ScenarioLibrary,
): Problem[] {
  if (!scenario || !question || run) return [];
  const name = scenario.value;
  const previousRunId = PREVIOUS_DEFAULT_RUN_BY_SCENARIO.get(name);
  const currentRunId = plans.get(name)?.scenario.tries[0]?.id;
  const isOverridden = builtInScenarioName(name, ids) !== name;
  if (previousRunId === undefined || currentRunId === undefined || isOverridden) return [];
  const message = `the default run of the scenario "${name}" has changed from "${previousRunId}" to "${currentRunId}"; specify which run this question is about by adding run="${previousRunId}" or run="${currentRunId}"`;
  return [{ ...question.location, message, isWarning: true }];
}
