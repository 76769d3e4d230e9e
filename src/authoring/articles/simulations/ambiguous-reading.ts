import { ActionError, parseAction } from '#model';
import { catchErrorMessage, type Problem } from '../../problems.ts';
import { SIMULATION_COMPONENTS } from '../components.ts';
import type { MdxComponentUsage } from '../mdx-component-usages.ts';
import type { ArticleSimulations } from './simulation-checks.ts';
import { idOfSimulation } from './simulation-plan.ts';
import { startsWithAction } from './run-reference.ts';

/** Reports each `<Reading>` that uses the default run although the `<Do>` beside it plays another. */
export function ambiguousReadingProblems(
  uses: readonly MdxComponentUsage[],
  { plans }: ArticleSimulations,
): Problem[] {
  const simulationOf = ({ attributes }: MdxComponentUsage): string =>
    attributes['simulation']?.value ?? [...plans.keys()][0] ?? '';
  return uses.flatMap((reading, index) => {
    const { component, attributes, paragraph, location } = reading;
    if (component !== 'Reading' || !paragraph || attributes['run'] || attributes['scenario'])
      return [];
    const id = simulationOf(reading);
    const isBeside = (use: MdxComponentUsage): boolean =>
      use.component === 'Do' && use.paragraph === paragraph;
    const button = uses.slice(0, index).findLast(isBeside) ?? uses.find(isBeside);
    if (!button || simulationOf(button) !== id) return [];
    const simulation = uses.find(
      (use) => SIMULATION_COMPONENTS.includes(use.component) && idOfSimulation(use)?.value === id,
    );
    const plan = plans.get(id);
    const tries = plan?.scenario.tries ?? [];
    const defaultRun =
      tries.find((run) => run.id === simulation?.attributes['run']?.value) ?? tries[0];
    const { run, action } = button.attributes;
    if (!plan || !defaultRun || !action) return [];
    const buttonRuns = tries.filter((each) =>
      run ? each.id === run.value : startsWithAction(plan, each, action.value),
    );
    // Other checks report an unknown run or action.
    const isInvalid = run
      ? buttonRuns.length === 0
      : catchErrorMessage(() => parseAction(plan, action.value), ActionError);
    if (isInvalid || buttonRuns.includes(defaultRun)) return [];
    const [buttonRun] = buttonRuns;
    const fix = buttonRun
      ? `add run="${buttonRun.id}" or run="${defaultRun.id}" to <Reading>`
      : `add a "try" entry for that action to the scenario and name it in "run", or add run="${defaultRun.id}" to <Reading>`;
    const message = `<Reading> uses the default run ("${defaultRun.id}"), but the <Do> beside it plays "${buttonRun?.id ?? action.value}"; ${fix}`;
    return [{ ...location, message, canPreview: true }];
  });
}
