import { didYouMean } from '#model/schema';
import type { DiagramLayer } from '#presentation';
import { locateProjectContent, type ContentFolder } from '../../content-files.ts';
import { UnknownNameError } from '../../problems.ts';
import { builtInScenarioName, scenarioNames } from '../../scenarios/names.ts';
import { layersRevealedFirst } from './attention.ts';
import { SIMULATION_COMPONENTS } from '../components.ts';
import { readArticleFile, articleSlugs } from '../files.ts';
import type { ScenarioNameAndFirstRun } from './run-reference.ts';
import {
  findMdxComponentUsages,
  type AttributeWithLocation,
  type MdxComponentUsage,
} from '../mdx-component-usages.ts';

/** A simulation embedded in an article, with the actions and runs of its `<Do>` buttons. */
export interface ArticleSimulation extends ScenarioNameAndFirstRun {
  readonly id: string;
  /** The actions of the `<Do>` buttons that target this simulation, in document order. */
  readonly actions: readonly string[];
  /** The IDs of the scripted runs that its opening quiz and the `<Do run="…">` buttons play. */
  readonly runs: readonly string[];
  /** The layers that it withholds until a later `<Show>` reveals them. */
  readonly stagedLayers?: readonly DiagramLayer[];
}

/** The simulations that an article embeds, in document order. */
export interface ArticleSimulationIndex {
  readonly simulations: readonly ArticleSimulation[];
}

/** Returns the article's simulation with this ID (default: the first). Throws if there is none. */
export function getArticleSimulation(
  article: ArticleSimulationIndex | undefined,
  id?: string,
): ArticleSimulation {
  const found = article?.simulations.find((simulation) => id === undefined || simulation.id === id);
  if (!found) throw new Error(`the article has no simulation ${id ?? ''}`);
  return found;
}

/** Returns the attribute that identifies a simulation: `id` if set, otherwise `scenario`. */
export function idOfSimulation({
  attributes,
}: MdxComponentUsage): AttributeWithLocation | undefined {
  return attributes['id'] ?? attributes['scenario'];
}

/** Returns the scenario name in an MDX tag. For `<SetUp>`, it selects the built-in scenario. */
export function scenarioNameOf(
  { component, attributes }: MdxComponentUsage,
  names?: readonly string[],
): string | undefined {
  const name = attributes['scenario']?.value;
  return name !== undefined && component === 'SetUp' ? builtInScenarioName(name, names) : name;
}

const indexCache = new Map<
  string,
  { readonly text: string; readonly simulationIndex: ArticleSimulationIndex }
>();

/**
 * Lists an article's simulations in advance, so that a `<Do>` or `<Reading>` can refer to one that
 * comes later in the text. Throws `UnknownNameError` for an unknown slug.
 */
export function indexArticleSimulations(
  slug: string,
  content: ContentFolder = locateProjectContent(),
): ArticleSimulationIndex {
  const file = readArticleFile(content, slug);
  if (!file) {
    const hint = didYouMean(slug, articleSlugs(content));
    throw new UnknownNameError(`there is no article "${slug}"; ${hint}`);
  }
  const key = `${content.root} ${slug}`;
  const cached = indexCache.get(key);
  if (cached?.text === file.text) return cached.simulationIndex;
  const simulationIndex = indexSimulations(
    findMdxComponentUsages(file).uses,
    scenarioNames(content),
  );
  indexCache.set(key, { text: file.text, simulationIndex });
  return simulationIndex;
}

/** Lists the simulations among some components. `names` are those of all scenarios. */
export function indexSimulations(
  uses: readonly MdxComponentUsage[],
  names: readonly string[],
): ArticleSimulationIndex {
  const embedded = uses.flatMap((use, index) => {
    const scenario = scenarioNameOf(use, names);
    const id = idOfSimulation(use)?.value;
    const isValidSimulation =
      SIMULATION_COMPONENTS.includes(use.component) && scenario !== undefined && id !== undefined;
    if (!isValidSimulation) return [];
    const stagedLayers = layersRevealedFirst(uses.slice(index));
    return [{ id, scenario, first: use.attributes['run']?.value, stagedLayers }];
  });
  const attributesTargeting = (id: string): MdxComponentUsage['attributes'][] =>
    uses
      .filter(({ component }) => component === 'Do' || component === 'Predict')
      .filter(({ attributes }) => (attributes['simulation']?.value ?? embedded[0]?.id) === id)
      // A later quiz would renumber the anchors of the static runs that follow it.
      .filter(({ component }, index) => component === 'Do' || index === 0)
      .map(({ attributes }) => attributes);
  const simulations = embedded.map(({ id, ...reference }) => ({
    id,
    ...reference,
    actions: attributesTargeting(id).flatMap(({ run, action }) =>
      run ? [] : (action?.value ?? []),
    ),
    runs: attributesTargeting(id).flatMap(({ run }) => run?.value ?? []),
  }));
  return { simulations };
}
