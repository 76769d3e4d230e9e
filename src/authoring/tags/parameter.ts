import type { Problem } from '#helpers';
import type { Plan } from '#model';
import {
  isParameterName,
  PARAMETER_REGISTRY,
  parametersWith,
  type ParameterName,
} from '#model/parameters';
import {
  unknownParameterMessage,
  findParameterConflicts,
  ParameterError,
  parseParameter,
} from '#model/schema';
import type { Tag } from '#widgets/tag.ts';
import type { ContentFolder } from '../files/content-files.ts';
import { loadScenario } from '../scenarios/load.ts';
import type { ArticleTable } from './article-table.ts';
import type { TagDefinition } from './definition.ts';
import { SIMULATION_ATTRIBUTE_HELP, SPELLS_UNITS } from './help.ts';
import { changedSimulationProblems } from './runs/changed-simulation.ts';
import { besideSimulation } from './runs/simulation-beside.ts';
import { findReferencedSimulation } from './runs/simulation-checks.ts';

/**
 * Returns a parameter's value in the embedded simulation `id` or, if there is no such
 * simulation, the parameter's default value.
 */
export function articleParameterValue(
  article: Pick<ArticleTable, 'simulations'> | undefined,
  name: ParameterName,
  id?: string,
  content?: ContentFolder,
): number {
  const embedded = article?.simulations.find((simulation) => simulation.id === id);
  if (!embedded) return PARAMETER_REGISTRY[name].default;
  const { parameters, profile } = loadScenario(embedded.scenario, content);
  return parametersWith(parameters, profile)[name];
}

/** Parses the comma-separated `choices` attribute of a `<Parameter>`. */
export function parseParameterChoices(name: ParameterName, text: string): readonly number[] {
  return text.split(',').map((choice) => parseParameter(name, choice.trim()).value);
}

/** Reports `<Parameter choices>` values that are invalid or conflict with other parameters. */
function choiceProblems({ attributes }: Tag, plan: Plan | null): Problem[] {
  const { of, choices } = attributes;
  if (!of || !choices || !isParameterName(of.value)) return [];
  const name = of.value;
  try {
    const values = parseParameterChoices(name, choices.value);
    if (!plan) return [];
    const { parameters } = plan.scenario;
    if (!(name in parameters)) {
      const message = `the scenario "${plan.scenario.id}" does not use the parameter "${name}", so choosing a value would have no effect; remove "choices", or set simulation="…" to a simulation that uses this parameter`;
      return [{ ...choices.location, message, canPreview: true }];
    }
    return values
      .flatMap((value) => findParameterConflicts({ ...parameters, [name]: value }, [name]))
      .map(({ message }) => ({ ...choices.location, message }));
  } catch (error) {
    if (!(error instanceof ParameterError)) throw error;
    return [{ ...choices.location, message: error.message }];
  }
}

export const Parameter = {
  description: 'Shows the value and unit of a simulation parameter, with a link to its source.',
  required: { of: 'The parameter name, as listed in the parameter reference.' },
  optional: {
    simulation: SIMULATION_ATTRIBUTE_HELP,
    choices:
      'A comma-separated list of values that the reader can choose from. When the reader selects a value, the simulation restarts with that value.',
  },
  allowedChildren: 'nothing',
  notes: [
    SPELLS_UNITS,
    'A reader’s choice recalculates the simulation’s readings and waterfalls. If it changes the kind of outcome, for example by preventing a failover, they keep their original values, and a note says so.',
    'A choice does not change <Outcomes> tables, readings with a "scenario", or numbers that you typed.',
  ],
  isInline: true,
  defaultsOf: besideSimulation,
  check(tag, { simulations }) {
    const { of, simulation } = tag.attributes;
    const { plan, problems } = findReferencedSimulation(tag, simulations);
    const name = of?.value ?? '';
    return [
      ...choiceProblems(tag, plan),
      ...(of && !isParameterName(name)
        ? [{ ...of.location, message: unknownParameterMessage(name) }]
        : []),
      ...(simulation ? problems : []),
      ...changedSimulationProblems(tag, simulations, ({ parameters, profile }) =>
        isParameterName(name) ? parametersWith(parameters, profile)[name] : undefined,
      ),
    ];
  },
  example: '<Parameter of="heartbeatPeriod" />',
} as const satisfies TagDefinition;
