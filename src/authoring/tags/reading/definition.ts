import type { Problem } from '#helpers';
import type { Plan } from '#model';
import { suggestOneOf, unknownNameProblems } from '#model/schema';
import { metricAppliesTo, RUN_METRIC_NAMES } from '#presentation';
import { writtenValueOf, type Tag } from '#widgets/tag.ts';
import { TIME_HELP } from '#widgets/widget.ts';
import type { TagDefinition } from '../definition.ts';
import { SIMULATION_ATTRIBUTE_HELP, SPELLS_UNITS } from '../help.ts';
import { planWithRunFirst } from '../runs/runs.ts';
import { besideSimulation, unlessScenario } from '../runs/simulation-beside.ts';
import { resolveFigureScenario } from '../runs/simulation-checks.ts';
import { simulationCues } from '../runs/simulation-cues.ts';
import { runAndTimeProblems } from '../runs/time-checks.ts';
import { misleadingReadingProblems } from './reading-checks.ts';
import { readingOf } from './reading.ts';

function metricProblems({ attributes: { of } }: Tag, plan: Plan | null): Problem[] {
  if (!of) return [];
  const names = RUN_METRIC_NAMES.filter((name) => !plan || metricAppliesTo(plan, name));
  const isOfOtherDesign = RUN_METRIC_NAMES.some(
    (name) => name === of.value && !names.includes(name),
  );
  if (!plan || !isOfOtherDesign)
    return unknownNameProblems(of.location, of.value, 'reading', names);
  const message = `the reading "${of.value}" does not apply to scenario "${plan.scenario.id}"; ${suggestOneOf(names, 'readings')}`;
  return [{ ...of.location, message }];
}

export const Reading = {
  description:
    'Shows a result from a simulation, such as the outage duration. It describes the run of its paragraph. Beside a <Do>, it measures the outage that this action starts or ends. It is updated when the reader changes a parameter, unless that changes the kind of outcome. To show a fixed result instead, name a scenario in the "scenario" attribute.',
  required: {
    of: 'The measurement to show, such as "outage". For the valid values, see "Readings" in the author guide.',
  },
  optional: {
    run: 'The ID of an entry in the scenario’s "try" list. The reading is then a total for that whole run. Without "run", it takes the run of the <Do> or <Show> in its paragraph, or of the last one under the same heading, or else the simulation’s first run. Only in that last case does a result such as "owner" follow the playback.',
    at: `The time at which the value is measured. ${TIME_HELP} With any time, such as "end", a duration or a count of messages is the total for the whole run. If the "run" attribute is set, the diagram also shows the cluster at this time.`,
    simulation: SIMULATION_ATTRIBUTE_HELP,
    scenario:
      'The name of the scenario from which the displayed value is calculated. The scenario does not have to appear in the article.',
  },
  allowedChildren: 'nothing',
  selectsState: true,
  notes: [
    SPELLS_UNITS,
    'A result such as "messages-waiting" describes one moment: by default, the last one before the next button. The figure shows that moment, unless the paragraph’s <Do> or <Show> has an "at" of its own. If the two then disagree, the build warns you.',
    'If the reading names its run, and its paragraph has no other cue, the figure shows the time in "at", or else the end of the run.',
  ],
  synonyms: ['metric'],
  isInline: true,
  defaultsOf: unlessScenario(besideSimulation),
  check(tag, context) {
    const { plan, first, problems } = resolveFigureScenario(tag, context);
    const errors = [
      ...problems,
      ...runAndTimeProblems(tag.attributes, plan, first),
      ...metricProblems(tag, plan),
    ];
    return errors.length > 0 || !plan
      ? errors
      : misleadingReadingProblems(tag, context.tags, planWithRunFirst(plan, first));
  },
  // Only a reading that names its run selects a state.
  cuesOf: simulationCues(({ scenario }, { tag, table }) => {
    if (scenario) return [];
    const { measurement, instant } = readingOf(tag, table);
    const state = writtenValueOf(tag, 'run') ? { actions: measurement.actions, at: instant } : null;
    return [{ kind: 'reading', state, measurement }];
  }),
  example: '<Reading of="outage" />',
} as const satisfies TagDefinition;
