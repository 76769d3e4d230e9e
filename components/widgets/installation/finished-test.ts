import type { ScriptedRun } from '#model';
import type { SimulationStore } from '#stores';
import { matchesScriptedRun } from '../../simulation/player/current-run-queries.ts';

/** Returns the test that the player shows, once it has ended or the cluster has rejected its action. */
export function finishedTestOf(simulation: SimulationStore): ScriptedRun | undefined {
  const { cursor, narratedRun, episode } = simulation.$view.get();
  const isRefused = narratedRun.execution.refusals.length > 0;
  if (!isRefused && cursor < (episode?.end ?? Infinity)) return undefined;
  return simulation.plan.scenario.tries.find(({ id }) => matchesScriptedRun(simulation, id));
}
