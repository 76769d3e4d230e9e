import {
  FIGURE_ID_HELP,
  SETTING_CHOICES,
  SETTING_HELP,
  parseFigureSettings,
} from '../figure-settings.ts';
import { FIGURE_CAPTION, tableToMarkdown, type Widget } from '../widget.ts';
import { recoveryTableOf, simulateRecoveries, uptimeYearOf } from './index.ts';

const { mtbf, mttr, design, age, rpo, rto } = SETTING_HELP;

export const Uptime = {
  description:
    'Shows a year of outages and its position on a scale of nines. The reader changes the MTBF and the MTTR, which start at 90 days and 8 hours by default.',
  required: FIGURE_CAPTION,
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
  required: FIGURE_CAPTION,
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
