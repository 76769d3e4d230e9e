import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { formatAction, planOf, type Execution, type Scenario } from '#model';
import type * as authoring from '#authoring';
import { projectRoot } from '../../src/cli/tools/run-tool.ts';
import type * as product from '../../src/package.ts';
import { goldenRuns } from '../../tests/model/golden/runs.ts';
import { actionLists } from '../../tests/model/support/random-runs.ts';
import { START } from '../../tests/model/support/scenario.ts';
import { firstDifference, type Comparison } from './first-difference.ts';

/** A checkout, loaded through the public entry points that every release provides. */
interface Checkout {
  readonly product: typeof product;
  readonly files: Pick<typeof authoring, 'loadScenarios'>;
}

async function loadCheckout(tree: string): Promise<Checkout> {
  const load = (path: string): Promise<unknown> => import(pathToFileURL(join(tree, path)).href);
  return {
    product: (await load('src/package.ts')) as Checkout['product'],
    files: (await load('src/authoring/scenarios/index.ts')) as Checkout['files'],
  };
}

/** A scenario and its actions. Each action has the form `DURATION ACTION`, relative to `start`. */
interface RunScript {
  readonly scenario: Scenario;
  readonly start: number;
  readonly actions: readonly string[];
}

/** Yields each golden (reference) run, then `randomRunCount` random runs of its scenario. */
async function* goldenAndRandomRuns(randomRunCount: number): AsyncGenerator<[string, RunScript]> {
  for (const { name, scenario, actions } of goldenRuns()) {
    yield [name, { scenario, start: START, actions }];
    const lists = await fc.sample(actionLists(planOf(scenario)), {
      seed: 1,
      numRuns: randomRunCount,
    });
    for (const [index, list] of lists.entries()) {
      const random = list.map(({ at, action }) => `${at}ms ${formatAction(action)}`);
      yield [`${name}, random ${index + 1}`, { scenario, start: 0, actions: random }];
    }
  }
}

/** Returns every scripted run in a checkout's built-in scenarios. */
function scenarioRunsOf({ files }: Checkout): Map<string, RunScript> {
  return new Map(
    files
      .loadScenarios()
      .flatMap((scenario) =>
        scenario.tries.map(({ id, do: actions }) => [
          `${scenario.id}, ${id}`,
          { scenario, start: scenario.start, actions },
        ]),
      ),
  );
}

function executeScript({ product }: Checkout, { scenario, start, actions }: RunScript): Execution {
  const plan = product.planOf(scenario);
  const timed = actions.map((text) => {
    const { after, action } = product.parseTimedAction(plan, text);
    return { at: start + after, action };
  });
  return product.execute({ plan, actions: timed });
}

/** Returns one line per event and rejected action, or the error if the run throws. */
function transcriptOf(checkout: Checkout, script: RunScript): readonly string[] {
  try {
    const { run, occurrences, refusals, steadyAt } = executeScript(checkout, script);
    const { sentenceFor } = checkout.product;
    return [
      ...occurrences.map((event) => JSON.stringify({ ...event, ...sentenceFor(run.plan, event) })),
      ...refusals.map(({ at, reason }) => JSON.stringify({ at, ...reason })),
      `steady at ${steadyAt}`,
    ];
  } catch (error) {
    return [String(error)];
  }
}

/** Executes every run in both checkouts and reports the first differing line of each. */
export async function compareRuns(
  earlierTree: string,
  randomRunCount: number,
): Promise<Comparison> {
  const current = await loadCheckout(projectRoot);
  const baseline = await loadCheckout(earlierTree);
  const differences: string[] = [];
  let count = 0;
  const compare = (name: string, currentScript: RunScript, previousScript: RunScript): void => {
    count += 1;
    const difference = firstDifference(
      transcriptOf(baseline, previousScript),
      transcriptOf(current, currentScript),
    );
    if (difference) differences.push(`${name}\n${difference}`);
  };
  for await (const [name, script] of goldenAndRandomRuns(randomRunCount))
    compare(name, script, script);
  const baselineScripts = scenarioRunsOf(baseline);
  for (const [name, script] of scenarioRunsOf(current)) {
    const earlierScript = baselineScripts.get(name);
    if (earlierScript) compare(name, script, earlierScript);
    else differences.push(`${name}: added`);
    baselineScripts.delete(name);
  }
  differences.push(...[...baselineScripts.keys()].map((name) => `${name}: removed`));
  return { summary: `${count} runs compared, ${differences.length} differ.`, differences };
}
