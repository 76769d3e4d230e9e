import { actionsOfScriptedRun, describeList, planOf, type Plan } from '#model';
import { describeOutcome, narrateRun } from '#presentation';
import {
  DEFAULT_FIGURE_IDS,
  FIGURE_ID_HELP,
  SETTING_CHOICES,
  SETTING_HELP,
  parseFigureSettings,
} from '../figure-settings.ts';
import { tableToMarkdown, type Widget } from '../widget.ts';
import {
  arbitrationSequencesOf,
  describeSequence,
  recoveryTableOf,
  sequenceRunsOf,
  simulateRecoveries,
  uptimeYearOf,
} from './index.ts';

const caption = 'One or two sentences that say what the figure shows and what to try.';
const { mtbf, mttr, design, age, rpo, rto } = SETTING_HELP;

export const Uptime = {
  description:
    'Shows a year of outages and its position on a scale of nines. The reader changes the MTBF and the MTTR, which start at 90 days and 8 hours by default.',
  required: { caption },
  optional: { id: FIGURE_ID_HELP, mtbf, mttr },
  allowedChildren: 'nothing',
  isInteractive: true,
  example: '<Uptime mtbf="30d" mttr="4h" caption="One outage a month." />',
  toMarkdown({ attributes }) {
    const { description, formula } = uptimeYearOf(parseFigureSettings(attributes));
    return `**Uptime over a year.** ${attributes['caption'] ?? ''}\n\n${description}\n\nMTBF ÷ (MTBF + MTTR) = ${formula}`;
  },
} satisfies Widget;

export const Recovery = {
  description:
    'Compares the simulated data loss and downtime of a storage failure with an RPO and an RTO, which are 4 and 8 hours by default. The reader moves the failure and chooses the design. If the page is printed or JavaScript is off, a table compares the designs.',
  required: { caption },
  optional: { id: FIGURE_ID_HELP, design, age, rpo, rto },
  choices: { design: SETTING_CHOICES.design },
  allowedChildren: 'nothing',
  isInteractive: true,
  example: '<Recovery rpo="1h" rto="2h" caption="Which designs meet both objectives?" />',
  toMarkdown({ attributes }, { builtIn }) {
    const table = recoveryTableOf(simulateRecoveries(builtIn), parseFigureSettings(attributes));
    return `**Recovery timeline.** ${attributes['caption'] ?? ''}\n\n${table.caption}\n\n${tableToMarkdown(table)}`;
  },
} satisfies Widget;

const defaultIds = Object.entries(DEFAULT_FIGURE_IDS).map(([name, id]) => `"${id}" for <${name}>`);

export const Adjust = {
  description:
    'Changes a concept figure, such as <Uptime> or <Takeover>, when the reader scrolls to the tag. Any enclosed text becomes a button that makes the same change. Attributes that you omit take their values from the figure’s own tag.',
  required: {
    figure: `The ID of the figure. The default IDs are ${describeList(defaultIds)}.`,
  },
  optional: SETTING_HELP,
  choices: SETTING_CHOICES,
  allowedChildren: 'optional-words',
  namesState: true,
  example: '<Adjust figure="uptime-strip" mttr="2h">halve the MTTR</Adjust>',
  toMarkdown: ({ childrenMarkdown }) => childrenMarkdown,
} satisfies Widget;

function sequencesToMarkdown(plan: Plan): string[] {
  return sequenceRunsOf(plan).flatMap((script) => {
    const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, script) });
    const lists = arbitrationSequencesOf(run).map(
      (one) => `- ${describeSequence(one).join('\n- ')}`,
    );
    return [`_${script.label}:_`, lists.join('\n\nAfter the next action:\n\n')];
  });
}

export const Sequence = {
  description:
    'Embeds a simulation that shows arbitration as a sequence, with one lane for each node and one for the quorum disk or witness. The reader can switch between the first three runs in the scenario’s "try" list. <Do> and <Show> control it as they control a <Simulation>. Later events are visible in grey, so it does not suit a quiz.',
  required: { scenario: 'The name of a scenario with a quorum disk or witness.', caption },
  optional: {
    id: 'A unique ID for the simulation. Required if the article shows the same scenario twice. Defaults to the scenario name.',
    question: 'A question to show before the simulation starts.',
  },
  allowedChildren: 'nothing',
  isCluster: true,
  isInteractive: true,
  example: '<Sequence scenario="scc-split" caption="Why NODE1 wins arbitration." />',
  toMarkdown({ attributes }, { listed }) {
    const runs = listed(attributes['scenario'] ?? '').flatMap((one) =>
      sequencesToMarkdown(planOf(one)),
    );
    return [`**Arbitration sequence.** ${attributes['caption'] ?? ''}`, ...runs].join('\n\n');
  },
} satisfies Widget;

export const Dependencies = {
  description:
    'Embeds a simulation that shows the resources of the active node as a dependency graph. It offers the first three runs in the scenario’s "try" list. <Do> and <Show> control it as they control a <Simulation>.',
  required: { scenario: 'The name of a scenario with a cluster on shared storage.', caption },
  optional: Sequence.optional,
  allowedChildren: 'nothing',
  isCluster: true,
  isInteractive: true,
  example:
    '<Dependencies scenario="scc-heartbeat" caption="Resources start from the bottom up." />',
  toMarkdown({ attributes }, { listed }) {
    const plans = listed(attributes['scenario'] ?? '').map((one) => planOf(one));
    const runs = plans.flatMap((plan) =>
      sequenceRunsOf(plan).map((script) => {
        const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, script) });
        return `_${script.label}:_ ${describeOutcome(run)}`;
      }),
    );
    return [`**Resource dependencies.** ${attributes['caption'] ?? ''}`, ...runs].join('\n\n');
  },
} satisfies Widget;
