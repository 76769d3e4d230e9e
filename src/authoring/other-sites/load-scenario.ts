// Loads and checks the scenario that a tag of another Astro site names.
import { globSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Plan } from '#model';
import { readSource } from '../content-files.ts';
import { ScenarioFileError, UnknownNameError, withoutWarnings } from '../problems.ts';
import { cachedPlanOf } from '../scenarios/cached-plan.ts';
import { loadScenario, loadScenarioFile } from '../scenarios/load.ts';
import { scenarioNames } from '../scenarios/names.ts';
import { runProblemsInFile } from '../scenarios/run-problems.ts';

const EXTENSION = /\.ya?ml$/;

/** A simulation's ID defaults to this name. */
export const nameOfScenario = (scenario: string): string =>
  basename(scenario.replaceAll('\\', '/')).replace(EXTENSION, '');

/** Returns the path from the project's root of a YAML file with the same name, if there is one. */
function findNamesake(root: string, scenario: string): string | undefined {
  const files = globSync('src/**/*.{yaml,yml}', { cwd: root });
  return files
    .find((file) => nameOfScenario(file) === nameOfScenario(scenario))
    ?.replaceAll('\\', '/');
}

/** Loads a scenario of the package, or a YAML file whose path starts at `root`. Throws for a mistake. */
export function loadHostPlan(root: string, scenario: string): Plan {
  if (scenarioNames().includes(scenario)) return cachedPlanOf(loadScenario(scenario));
  const path = resolve(root, scenario);
  const file = EXTENSION.test(scenario) ? readSource(path, scenario) : undefined;
  if (!file) {
    const namesake = findNamesake(root, scenario);
    if (!namesake && scenario === nameOfScenario(scenario))
      return cachedPlanOf(loadScenario(scenario));
    const example = namesake ?? 'src/scenarios/mine.yaml';
    throw new UnknownNameError(
      `cannot find "${scenario}"; give the file’s path from the project’s root, as in scenario="${example}"`,
    );
  }
  const loaded = loadScenarioFile(path, scenario);
  const problems = withoutWarnings(runProblemsInFile(loaded, file));
  if (problems.length > 0) throw new ScenarioFileError(problems);
  return cachedPlanOf(loaded);
}
