import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Scenario } from '#model';
import type { ScenarioOverrides } from '#model/schema';
import { loadScenario, loadScenarioFile } from '#authoring/scenarios/load.ts';
import { scenarioNames } from '#authoring/scenarios/names.ts';

/**
 * Returns the folders to search for a file. npm runs scripts in the project folder, so the folder
 * in which the user typed the command comes first.
 */
export function scenarioSearchFolders(): readonly string[] {
  const { INIT_CWD } = process.env;
  return [...(INIT_CWD === undefined ? [] : [INIT_CWD]), process.cwd()];
}

/** Loads a scenario. A name with a slash or a YAML extension is a file in one of `folders`. */
export function findScenario(
  name: string,
  folders: readonly string[],
  overrides: ScenarioOverrides = {},
): Scenario {
  const isFile = /[\\/]|\.ya?ml$/i.test(name) && !scenarioNames().includes(name);
  if (!isFile) return loadScenario(name, overrides);
  const paths = folders.map((folder) => resolve(folder, name));
  return loadScenarioFile(paths.find((path) => existsSync(path)) ?? name, name, overrides);
}
