import { DETAIL_LEVELS } from '#presentation';
import type { TagDefinition } from './definition.ts';
import { LAYERS_HELP } from './help.ts';
import { pinningWarnings } from './runs/attention.ts';
import { unknownRunProblems } from './runs/time-checks.ts';

export const Simulation = {
  description:
    'Embeds an interactive cluster simulation. If the page is printed or JavaScript is off, up to four static diagrams of one run appear instead. By default, the diagrams show the first run in the scenario’s "try" list. However, if every <Do> button starts a run from that list, the diagrams show the run that the first button starts.',
  required: {
    scenario:
      'The scenario to simulate. Specify a built-in scenario or a file in content/scenarios. Omit the file extension.',
    caption:
      'One or two sentences that describe the simulation. Beside the text, and on a phone, they are in the simulation’s More menu, so put instructions in the text instead. Print shows them below the diagram.',
  },
  optional: {
    id: 'A unique ID for the simulation. Required if the article shows the same scenario twice. Defaults to the scenario name.',
    detail:
      'The level of detail in the diagram. Use "first" to show the mailbox server as one box, "parts" (the default) to show it as four rows, or "resources" to show each resource above its dependencies. Use "networks" to label the traffic on each network, or "timeouts" to show the timeout of an availability group that will expire first.',
    question:
      'A question to show before the simulation starts. Buttons below the question offer up to three runs. The question is hidden beside a quiz, and while the diagram follows a paragraph.',
    title: 'A title above the simulation on a wide screen. By default, there is none.',
    run: 'The run that the text is about. A tag that names a time means this run, and so does a <Do> for one of its actions, if the text has buttons for the earlier ones. It is also the first candidate for a start button. Specify an ID from the scenario’s "try" list. Defaults to the first entry.',
    hide: `The layers that this diagram leaves out until an action targets one of their parts. ${LAYERS_HELP}`,
  },
  choices: { detail: DETAIL_LEVELS },
  allowedChildren: 'nothing',
  isCluster: true,
  isInteractive: true,
  notes: [
    'If you change the scenario of a published simulation, keep its "id", or set "id" to the old scenario’s name if it had none. Its anchor then stays the same, and links to runs of the old scenario open on that scenario’s embedded page.',
    'If the scenario’s file name is not ASCII, set "id".',
    'A phone pins a cluster of up to four servers. With more, the text gets static diagrams instead.',
    'Print leaves out each sentence of the caption that begins with "Choose", "Click", "Drag", "Press", "Select" or "Tap".',
  ],
  synonyms: ['cluster', 'scenario'],
  givesThumbnail: true,
  check(tag, { scenarios, tags }) {
    const { scenario, run } = tag.attributes;
    const plan = scenarios.plans.get(scenario?.value ?? '') ?? null;
    return [...unknownRunProblems(plan, run), ...pinningWarnings(tag, tags, plan)];
  },
  example: '<Simulation scenario="scc-two-nodes" caption="Two nodes, one disk array." />',
} as const satisfies TagDefinition;
