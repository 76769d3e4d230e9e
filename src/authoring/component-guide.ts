// Supports the author guide's page for each MDX component.
import { preprocessArticle } from './articles/files.ts';
import { findMdxComponentUsages } from './articles/mdx-component-usages.ts';
import {
  indexSimulations,
  type ArticleSimulationIndex,
} from './articles/simulations/simulation-plan.ts';
import { locateProjectContent, type ContentFolder } from './content-files.ts';
import { findTerm, readGlossary } from './glossary/load.ts';
import { builtInScenarioName, scenarioNames } from './scenarios/names.ts';

/** Splits a component's description into its summary and the details. */
export function splitFirstSentence(text: string): [first: string, rest: string] {
  const [first = '', ...rest] = text.split(/(?<=\.) /);
  return [first, rest.join(' ')];
}

/**
 * Lists the simulations in an example's MDX. Returns undefined if the example cannot be rendered,
 * because the owner has replaced its scenario or deleted one of its glossary terms.
 */
export function indexExample(
  source: string,
  content: ContentFolder = locateProjectContent(),
): ArticleSimulationIndex | undefined {
  const { uses } = findMdxComponentUsages(
    preprocessArticle({ path: 'example.mdx', text: source }, ''),
  );
  const names = scenarioNames(content);
  const canRender = uses.every(({ component, attributes: { of, scenario }, text }) =>
    component === 'Term'
      ? findTerm(readGlossary(content).terms, of?.value ?? text)
      : !scenario || builtInScenarioName(scenario.value, names) === scenario.value,
  );
  return canRender ? indexSimulations(uses, names) : undefined;
}
