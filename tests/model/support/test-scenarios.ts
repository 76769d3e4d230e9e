import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { loadScenario, loadScenarioFile } from '#authoring';
import type { Scenario } from '#model';

/** Loads a fixture from the folder beside this file, or else one of the site's scenarios. */
export function loadTestScenario(name: string): Scenario {
  const path = join(import.meta.dirname, 'scenarios', `${name}.yaml`);
  return existsSync(path) ? loadScenarioFile(path, name) : loadScenario(name);
}
