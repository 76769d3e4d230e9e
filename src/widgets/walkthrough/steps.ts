import { getById } from '#helpers';
import type { Milliseconds, Scenario } from '#model';
import { startOfRun, timeInRun } from '#presentation';
import { runOf, stateAt, statesLeadingUp } from '../run-states.ts';
import type { Stage, StageSet } from '../stages.ts';

/** The origin of a walkthrough's states. */
export interface WalkthroughSource {
  readonly scenario: Scenario;
  readonly set?: StageSet | undefined;
}

/** The attributes that name a state. Without any, the state is normal operation. */
export interface StateName {
  readonly stage?: string | undefined;
  readonly run?: string | undefined;
  readonly at?: string | undefined;
  readonly from?: string | undefined;
}

export interface WalkthroughStep extends StateName {
  /** The caption of the figure at this step. */
  readonly says: string;
  /** The step's number in its list, if it is in one. */
  readonly number?: string | undefined;
}

function stageInRun(scenario: Scenario, { run: id, at = 'end', from }: StateName): Stage {
  if (id === undefined) return stateAt(runOf(scenario, []), scenario.start);
  const run = runOf(scenario, getById(scenario.tries, id).do);
  const timeOf = (text: string, since?: Milliseconds): Milliseconds => {
    const time = timeInRun(run, text, since);
    if (time === undefined) throw new Error(`the run "${id}" has no "${text}" moment`);
    return time;
  };
  const start = from === undefined ? undefined : timeOf(from);
  const end = startOfRun(run) + timeOf(at, start);
  return {
    ...stateAt(run, end),
    ...(start !== undefined && {
      precedingStates: () => statesLeadingUp(run, startOfRun(run) + start, end),
    }),
  };
}

/** Computes the state that a tag names. */
export function stageOf(source: WalkthroughSource, name: StateName): Stage {
  if (name.stage === undefined) return stageInRun(source.scenario, name);
  const build = source.set?.stages[name.stage];
  if (!build) throw new Error(`there is no stage "${name.stage}"`);
  return build(source.scenario);
}
