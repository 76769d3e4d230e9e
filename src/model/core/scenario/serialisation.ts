import { withDefaults, mapComponentsWithDefaults } from './defaults.ts';
import type { Scenario } from './types.ts';

function omitDefaults(part: object, defaults: object): object {
  const entries = Object.entries(part).filter(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(Reflect.get(defaults, key)),
  );
  return Object.fromEntries(entries);
}

/** Serialises a scenario for the browser, omitting test expectations and default values. */
export function packScenario(scenario: Scenario): string {
  const tries = scenario.tries.map((scriptedRun) => ({ ...scriptedRun, expect: [] }));
  return JSON.stringify(mapComponentsWithDefaults({ ...scenario, tries }, omitDefaults));
}

export function unpackScenario(text: string): Scenario {
  return withDefaults(JSON.parse(text) as Scenario);
}
