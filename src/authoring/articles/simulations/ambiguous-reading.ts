import type { Problem } from '../../problems.ts';
import { SIMULATION_COMPONENTS } from '../components.ts';
import type { MdxComponentUsage } from '../mdx-component-usages.ts';
import type { ArticleSimulations } from './simulation-checks.ts';
import { idOfSimulation } from './simulation-plan.ts';
import { startsWithAction } from './run-reference.ts';

/**
 * Warns about each `<Reading>` that uses the default run although the preceding `<Do>` in its
 * paragraph starts a different one.
 */
export function ambiguousReadingWarnings(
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
    const button = uses
      .slice(0, index)
      .findLast((use) => use.component === 'Do' && use.paragraph === paragraph);
    if (!button || simulationOf(button) !== id) return [];
    const simulation = uses.find(
      (use) => SIMULATION_COMPONENTS.includes(use.component) && idOfSimulation(use)?.value === id,
    );
    const plan = plans.get(id);
    const tries = plan?.scenario.tries ?? [];
    const defaultRun =
      tries.find((run) => run.id === simulation?.attributes['run']?.value) ?? tries[0];
    if (!defaultRun) return [];
    const { run, action } = button.attributes;
    const buttonRuns = tries.filter((each) =>
      run ? each.id === run.value : plan && action && startsWithAction(plan, each, action.value),
    );
    const [buttonRun] = buttonRuns;
    if (!buttonRun || buttonRuns.includes(defaultRun)) return [];
    const message = `<Reading> uses the default run ("${defaultRun.id}"), but the preceding <Do> starts "${buttonRun.id}"; add run="${buttonRun.id}" or run="${defaultRun.id}" to <Reading>`;
    return [{ ...location, message, isWarning: true }];
  });
}
