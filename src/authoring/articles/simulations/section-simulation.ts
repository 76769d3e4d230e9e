import type { Problem } from '../../problems.ts';
import { SIMULATION_COMPONENTS } from '../components.ts';
import type { MdxComponentUsage } from '../mdx-component-usages.ts';
import { idOfSimulation } from './simulation-plan.ts';

const REFERRING_COMPONENTS: readonly string[] = ['Do', 'Predict', 'Reading', 'Show'];

const isSimulation = ({ component }: MdxComponentUsage): boolean =>
  SIMULATION_COMPONENTS.includes(component);

/** Returns the ID of the simulation under a tag's heading, or else of the last one before the tag. */
function simulationBeside(
  use: MdxComponentUsage,
  uses: readonly MdxComponentUsage[],
): string | undefined {
  const previous = uses.slice(0, uses.indexOf(use)).findLast(isSimulation);
  const inSection = [previous, ...uses.filter(isSimulation)].find(
    (candidate) => candidate?.section === use.section,
  );
  const simulation = inSection ?? previous;
  return simulation && idOfSimulation(simulation)?.value;
}

/** Reports each tag that defaults to the first simulation in the section of another one. */
export function defaultSimulationProblems(uses: readonly MdxComponentUsage[]): Problem[] {
  const [first] = uses.filter(isSimulation).map((use) => idOfSimulation(use)?.value);
  return uses.flatMap((use) => {
    const { component, attributes, location } = use;
    if (
      !REFERRING_COMPONENTS.includes(component) ||
      attributes['simulation'] ||
      attributes['scenario']
    )
      return [];
    const beside = simulationBeside(use, uses);
    if (!first || !beside || beside === first) return [];
    const message = `<${component}> uses the first simulation ("${first}"), but its section shows "${beside}"; add simulation="${beside}" or simulation="${first}"`;
    return [{ ...location, message, canPreview: true }];
  });
}
