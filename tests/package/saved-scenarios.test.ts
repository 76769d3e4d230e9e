// Runs scenarios saved by earlier releases. Each file is named after the released commit.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runTry, type Scenario } from '#model';
import { outcomeOf, planOf } from '../../src/package.ts';

interface SavedScenario {
  readonly scenario: Scenario;
  /** The outcomes of the scenario's scripted runs in that release. */
  readonly outcomes: readonly ReturnType<typeof outcomeOf>[];
}

const folder = join(import.meta.dirname, 'saved');
const read = (name: string) =>
  JSON.parse(readFileSync(join(folder, name), 'utf8')) as SavedScenario;

test.each(readdirSync(folder))(
  'the scenario saved in %s has the same outcomes as in its release',
  (name) => {
    const { scenario, outcomes } = read(name);
    const plan = planOf(scenario);
    const actualOutcomes = scenario.tries.map((scriptedRun) =>
      outcomeOf(runTry(plan, scriptedRun)),
    );
    // An outcome may gain keys.
    expect(actualOutcomes).toMatchObject(outcomes);
  },
);
