// Checks that each figure of an article has its own ID, and that each simulation has its scenario.
import type { Problem } from '#helpers';
import type { Plan } from '#model';
import { idOfSimulation, type AttributeWithLocation, type Tag } from '#widgets/tag.ts';
import type { ScenarioLibrary } from '../scenarios/load.ts';
import { isSimulation, scenarioNameOf } from '../table/built-in-tags.ts';
import { definitionOf } from '../tags/components.ts';
import { attentionProblems } from '../tags/runs/attention.ts';
import { scenarioProblems, type ArticleSimulations } from '../tags/runs/simulation-checks.ts';

/** Reports an ID that is not valid or that another simulation already has. */
function idProblems(
  { value, location }: AttributeWithLocation,
  takenIds: Pick<ReadonlySet<string>, 'has'>,
  isScenarioName = false,
): Problem[] {
  if (!/^[A-Za-z0-9][A-Za-z0-9.-]*$/.test(value)) {
    const allowed = 'only the letters A–Z, digits, dots and hyphens';
    const message = isScenarioName
      ? `the scenario name "${value}" cannot be used as the simulation’s ID; add id="…" with ${allowed}`
      : `"${value}" is not a valid ID; use ${allowed}`;
    return [{ ...location, message }];
  }
  const message = `another simulation in this article already has the ID "${value}"; set a unique id="…"`;
  return takenIds.has(value) ? [{ ...location, message }] : [];
}

/** Checks the IDs of the interactive widgets that have no scenario, such as `<Votes>`. */
function widgetIdProblems(uses: readonly Tag[], simulationIds: Iterable<string>): Problem[] {
  const takenIds = new Set(simulationIds);
  return uses.flatMap(({ component, attributes: { id } }) => {
    const { isInteractive, isCluster } = definitionOf({ component });
    if (!id || !isInteractive || isCluster) return [];
    const problems = idProblems(id, takenIds);
    takenIds.add(id.value);
    return problems;
  });
}

/** Collects the simulations of an article and checks their scenarios and IDs. */
export function collectAndCheckSimulations(
  uses: readonly Tag[],
  library: ScenarioLibrary,
): { simulations: ArticleSimulations; problems: Problem[] } {
  const plans = new Map<string, Plan | null>();
  const tags = new Map<string, Tag>();
  const problems: Problem[] = [];
  for (const use of uses.filter(isSimulation)) {
    const plan = library.plans.get(scenarioNameOf(use, library.ids) ?? '') ?? null;
    problems.push(...scenarioProblems(use, library), ...attentionProblems(use, plan, use));
    const id = idOfSimulation(use);
    if (!id) continue;
    problems.push(...idProblems(id, plans, id === use.attributes['scenario']));
    if (plans.has(id.value)) continue;
    plans.set(id.value, plan);
    tags.set(id.value, use);
  }
  problems.push(...widgetIdProblems(uses, plans.keys()));
  const hasUnloadedScenario = [...plans.keys()].some((id) => plans.get(id) === null);
  const fallbackIds = hasUnloadedScenario ? library.ids : [];
  return { simulations: { plans, tags, fallbackIds }, problems };
}
