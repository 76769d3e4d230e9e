import { loadBuiltInScenario } from '#authoring';
import {
  actionsOfScriptedRun,
  availableActions,
  execute,
  planOf,
  worldAt,
  type EventKind,
  type Scenario,
} from '#model';
import { sentenceFor } from '#presentation';

/** Runs timed actions on a scenario, or on the built-in scenario with the given ID. */
export function runScenario(source: Scenario | string, lines: readonly string[], hours = 1) {
  const plan = planOf(typeof source === 'string' ? loadBuiltInScenario(source) : source);
  const { start, parameters } = plan.scenario;
  const at = start + hours * 3_600_000;
  const execution = execute({ plan, actions: actionsOfScriptedRun(plan, { do: lines }) }, at);
  const world = worldAt(execution, at);
  const end = { plan, world, at, parameters };
  const all = (kind: EventKind, subject?: string) =>
    execution.occurrences.filter(
      (event) => event.kind === kind && (subject === undefined || event.subject === subject),
    );
  return {
    end,
    all,
    refusals: execution.refusals.map(({ reason }) => reason),
    messages: (kind: EventKind, subject?: string) =>
      all(kind, subject).map((event) => sentenceFor(plan, event)),
    /** Returns the labels of a component's buttons at the end of the run. */
    buttons: (part: string) => availableActions(end, part).map(({ label }) => label),
  };
}
