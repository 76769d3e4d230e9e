// Runs the YAML scenarios in this folder. Each reproduces a latent fault that administrators have
// reported, meaning a fault with no effect until the component is needed. Latent faults that appear
// in articles are among the built-in scenarios instead.
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planOf } from '#model';
import { brokenInvariants, checkExpectations, loadScenarioFile, runTry } from '#authoring';

const folder = import.meta.dirname;
const scriptedRuns = readdirSync(folder)
  .filter((file) => file.endsWith('.yaml'))
  .flatMap((file) => {
    const plan = planOf(loadScenarioFile(`${folder}/${file}`, file));
    return plan.scenario.tries.map((scriptedRun) => ({
      name: `${file} ${scriptedRun.id}`,
      plan,
      scriptedRun: scriptedRun,
    }));
  });

test.each(scriptedRuns)('$name', ({ plan, scriptedRun }) => {
  const execution = runTry(plan, scriptedRun);
  const failed = checkExpectations(execution, scriptedRun).filter(({ holds }) => !holds);
  expect(failed).toEqual([]);
  expect(execution.refusals).toEqual([]);
  expect(brokenInvariants(execution)).toEqual([]);
});
