import { getById } from '#helpers';
import { STAGE_SETS } from '../stage-sets.ts';
import type { StageSet } from '../stages.ts';
import type { WidgetScenarioLoader } from '../widget.ts';
import type { WalkthroughSource } from './steps.ts';

export const findStageSet = (name = ''): StageSet | undefined => STAGE_SETS[name];

/** Loads the scenario of a `<Walkthrough>`. Stages always use the built-in one that they were written for. */
export function sourceOf(
  { stages, scenario = '' }: Partial<Record<'stages' | 'scenario', string | undefined>>,
  load: Pick<WidgetScenarioLoader, 'builtIn' | 'listed'>,
): WalkthroughSource {
  const set = findStageSet(stages);
  return {
    set,
    scenario: set ? load.builtIn(set.scenario) : getById(load.listed(scenario), scenario),
  };
}
