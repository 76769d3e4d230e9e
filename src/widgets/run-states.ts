import { memoise } from '#helpers';
import { actionsOfScriptedRun, planOf, type Instant, type Plan, type Scenario } from '#model';
import { narrateRun, type NarratedRun } from '#presentation';
import type { InspectedCluster } from './checks.ts';

/** Runs are cached by plan, so each scenario must keep the same one. */
const cachedPlanOf = memoise((scenario: Scenario): Plan => planOf(scenario));

/** Simulates timed actions, such as `0s fail E`. */
export function runOf(scenario: Scenario, actions: readonly string[]): NarratedRun {
  const plan = cachedPlanOf(scenario);
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: actions }) });
}

export function stateAt(run: NarratedRun, at: Instant): InspectedCluster {
  return { plan: run.plan, world: run.worldAt(at), frame: run.extendedTo(at).frameAt(at) };
}

/** The evenly spaced points, from 0 to just below 1, at which a command's effect is drawn. */
export const PROGRESS_SAMPLES = Array.from({ length: 40 }, (_, index) => index / 40);

/** Returns the state just before `from`, and then evenly spaced states from `from` until before `to`. */
export function statesLeadingUp(run: NarratedRun, from: Instant, to: Instant): InspectedCluster[] {
  const instants = PROGRESS_SAMPLES.map((progress) => Math.floor(from + (to - from) * progress));
  return [Math.max(0, from - 1), ...instants].map((at) => stateAt(run, at));
}
