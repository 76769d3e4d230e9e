import type { ParameterName } from '#model';
import { shareLinkOf, type SimulationStore } from '#stores';

/** Returns the link fields for the changed parameters and the run at the playback position. */
function runFieldsOf({ plan, $view }: SimulationStore): readonly string[] {
  const { run } = $view.get().narratedRun.execution;
  const changed = Object.entries(run.plan.scenario.parameters)
    .filter(([name, value]) => value !== plan.scenario.parameters[name as ParameterName])
    .map(([name, value]) => `${name}=${value}`);
  return run.actions.length > 0 ? [...changed, shareLinkOf($view.get()).slice(1)] : changed;
}

/** Adds the current run to the URL that opens a scenario in the playground. */
export function withCurrentRun(playgroundUrl: string, simulation: SimulationStore): string {
  return [playgroundUrl, ...runFieldsOf(simulation)].join(';');
}
