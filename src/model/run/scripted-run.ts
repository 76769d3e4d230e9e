import { parseTimedAction } from './actions/parse.ts';
import type { TimedAction } from './actions/types.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { ScriptedRun, Scenario } from '../core/scenario/types.ts';
import { execute, type Execution } from './execute.ts';

/** Parses the actions in a scenario's `try` entry and converts their delays to absolute times. */
export function actionsOfScriptedRun(
  plan: Plan,
  scriptedRun: Pick<ScriptedRun, 'do'>,
): TimedAction[] {
  const { start } = plan.scenario;
  return scriptedRun.do.map((text) => {
    const { after, action } = parseTimedAction(plan, text);
    return { at: start + after, action };
  });
}

/** Executes a scripted run, which is one of a scenario's `try` entries. */
export function runTry(plan: Plan, scriptedRun: Pick<ScriptedRun, 'do'>): Execution {
  return execute({ plan, actions: actionsOfScriptedRun(plan, scriptedRun) });
}

/** Removes the author's endings from a scenario whose settings have changed. */
export const withoutScriptedEndings = (scenario: Scenario): Scenario => ({
  ...scenario,
  tries: scenario.tries.map(({ ending: _ending, ...scriptedRun }) => scriptedRun),
});
