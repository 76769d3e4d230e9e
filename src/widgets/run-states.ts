import { actionsOfScriptedRun, planOf } from '#model';
import type { Instant, Plan, Scenario } from '#model';
import { narrateRun } from '#presentation';
import type { NarratedRun } from '#presentation';
import type { ClusterState } from './checks.ts';

/** Runs are cached by plan, so each scenario must keep the same one. */
const plans = new WeakMap<Scenario, Plan>();

/** Simulates timed actions, such as `0s fail E`. */
export function runOf(scenario: Scenario, actions: readonly string[]): NarratedRun {
  const plan = plans.get(scenario) ?? planOf(scenario);
  plans.set(scenario, plan);
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: actions }) });
}

export function stateAt(run: NarratedRun, at: Instant): ClusterState {
  return { plan: run.plan, world: run.worldAt(at), frame: run.watchedUntil(at).frameAt(at) };
}

const SAMPLES = 12;

/** Returns the state just before `from`, and then evenly spaced states from `from` until before `to`. */
export function statesLeadingUp(run: NarratedRun, from: Instant, to: Instant): ClusterState[] {
  const instants = Array.from({ length: SAMPLES }, (_, index) =>
    Math.floor(from + ((to - from) * index) / SAMPLES),
  );
  return [Math.max(0, from - 1), ...instants].map((at) => stateAt(run, at));
}
