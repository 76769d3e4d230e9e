import type { Problem } from '#helpers';
import type { Plan } from '#model';
import { unknownNameProblems } from '#model/schema';
import type { Tag } from '#widgets/tag.ts';
import type { CheckContext } from '#widgets/widget.ts';

export interface ArticleSimulations {
  /** Maps each simulation ID to its runnable scenario, or to null if that failed to load. */
  readonly plans: ReadonlyMap<string, Plan | null>;
  /** Maps each simulation ID to its tag. */
  readonly tags: ReadonlyMap<string, Tag>;
  /** If a scenario failed to load, all scenario IDs. Accepting them avoids follow-on errors. */
  readonly fallbackIds: readonly string[];
}

/** Checks that the scenario named in an MDX tag exists and has at least one scripted run. */
export function scenarioProblems(use: Tag, { ids, plans }: CheckContext['scenarios']): Problem[] {
  const { scenario } = use.attributes;
  if (!scenario) return [];
  const plan = plans.get(scenario.value);
  if (!plan) return unknownNameProblems(scenario.location, scenario.value, 'scenario', ids);
  if (plan.scenario.tries.length > 0) return [];
  const message = `scenario "${scenario.value}" has no run to show; add a "try" entry to it`;
  return [{ ...scenario.location, message }];
}

interface ReferencedSimulation {
  readonly plan: Plan | null;
  /** The ID of the simulation's default run, if it names one. */
  readonly first?: string | undefined;
  /** The simulation's own tag. */
  readonly figure?: Tag | undefined;
  readonly problems: Problem[];
}

/** Finds the plan of the simulation that an MDX tag refers to. */
export function findReferencedSimulation(
  use: Tag,
  { plans, tags, fallbackIds }: ArticleSimulations,
  acceptsScenario = false,
): ReferencedSimulation {
  const { simulation } = use.attributes;
  const id = simulation?.value ?? '';
  const plan = plans.get(id);
  const figure = tags.get(id);
  if (plan !== undefined)
    return { plan, figure, first: figure?.attributes['run']?.value, problems: [] };
  if (simulation) {
    if (fallbackIds.includes(simulation.value)) return { plan: null, problems: [] };
    const { location, value } = simulation;
    return {
      plan: null,
      problems: unknownNameProblems(location, value, 'simulation', [...plans.keys()]),
    };
  }
  const message = `<${use.component}> needs a simulation, but this article has none; add a <Simulation>${acceptsScenario ? ' or set scenario="…"' : ''}`;
  return { plan: null, problems: [{ ...use.location, message }] };
}

/** Finds an MDX tag's scenario from its `scenario` attribute or the simulation it refers to. */
export function resolveFigureScenario(
  use: Tag,
  { simulations, scenarios }: CheckContext & { readonly simulations: ArticleSimulations },
): ReferencedSimulation {
  const { scenario } = use.attributes;
  if (scenario) {
    const plan = scenarios.plans.get(scenario.value) ?? null;
    return { plan, problems: scenarioProblems(use, scenarios) };
  }
  return findReferencedSimulation(use, simulations, true);
}
