import { FIGURE_ID_HELP, SETTING_CHOICES, SETTING_HELP } from '../figure-settings.ts';
import { tableToMarkdown, type Widget, type WidgetUsage } from '../widget.ts';
import {
  BACKUP_SCENARIO,
  EXCHANGE_DESIGNS,
  passiveCopyBackupOf,
  SPLIT_BRAIN_NOTE,
  SPLIT_BRAIN_PANELS,
} from './split-brain-panels.ts';
import { describeDesign, designOf } from '../design-picture.ts';
import {
  HANDOFF_NOTE,
  HANDOFF_SCENARIO,
  describeOutageBar,
  outageBarsOf,
} from '../failover-steps/handoff.ts';
import {
  HEARTBEATS_SCENARIO,
  HEARTBEATS_TITLE,
  simulateThresholds,
  thresholdTableOf,
} from '../failover-steps/heartbeats.ts';
import { TAKEOVER_NOTE, TAKEOVER_QUESTION, takeoverTableOf } from './shared-disk.ts';
import { TAKEOVER_SCENARIO, takeoverResultsOf } from './takeover.ts';

const CAPTION = { caption: 'A sentence that describes the picture.' };

const captionOf = ({ attributes }: WidgetUsage): string => attributes['caption'] ?? '';

export const ExchangeDesigns = {
  description:
    'Shows the four Exchange 2007 designs (LCR, SCC, CCR and SCR) side by side, as static pictures.',
  required: CAPTION,
  optional: { focus: 'The design to emphasise. By default, all four have equal weight.' },
  choices: { focus: EXCHANGE_DESIGNS.map(({ id }) => id) },
  allowedChildren: 'nothing',
  example: '<ExchangeDesigns focus="lcr" caption="Only LCR uses a single server." />',
  toMarkdown(usage, { builtIn }) {
    const items = EXCHANGE_DESIGNS.map(
      ({ name, scenario }) => `- **${name}:** ${describeDesign(designOf(builtIn(scenario)))}`,
    );
    return [captionOf(usage), '', ...items].join('\n');
  },
} satisfies Widget;

export const SplitBrainIllustration = {
  description:
    'Shows a static picture of two nodes that share a disk and have lost contact, with and without arbitration and disk reservations.',
  required: CAPTION,
  optional: {},
  allowedChildren: 'nothing',
  example: '<SplitBrainIllustration caption="Only one node may write to the database." />',
  toMarkdown(usage) {
    const items = SPLIT_BRAIN_PANELS.map(
      ({ title, description }) => `- **${title}:** ${description}`,
    );
    return [`${captionOf(usage)} ${SPLIT_BRAIN_NOTE}`, '', ...items].join('\n');
  },
} satisfies Widget;

export const Takeover = {
  description:
    'Shows a power failure and a network partition side by side. They look the same to the passive node, and the reader chooses the rule that it follows. If the page is printed or JavaScript is off, a table compares the rules.',
  required: CAPTION,
  optional: { id: FIGURE_ID_HELP, rule: SETTING_HELP.rule },
  choices: { rule: SETTING_CHOICES.rule },
  allowedChildren: 'nothing',
  isInteractive: true,
  example: '<Takeover caption="Only one rule works in both cases." />',
  toMarkdown(usage, { builtIn }) {
    const table = takeoverTableOf(takeoverResultsOf(builtIn(TAKEOVER_SCENARIO)));
    return `**${TAKEOVER_QUESTION}** ${captionOf(usage)} ${TAKEOVER_NOTE}\n\n${tableToMarkdown(table)}`;
  },
} satisfies Widget;

export const Heartbeats = {
  description:
    'Shows a power failure and a short hang as two rows of heartbeats. The reader chooses how many missed heartbeats the passive node waits for. If the page is printed or JavaScript is off, a table compares three thresholds.',
  required: CAPTION,
  optional: { id: FIGURE_ID_HELP, threshold: SETTING_HELP.threshold },
  choices: { threshold: SETTING_CHOICES.threshold },
  allowedChildren: 'nothing',
  isInteractive: true,
  example: '<Heartbeats threshold="2" caption="A short wait causes a false alarm." />',
  toMarkdown(usage, { builtIn }) {
    const table = thresholdTableOf(simulateThresholds(builtIn(HEARTBEATS_SCENARIO)));
    return `**${HEARTBEATS_TITLE}** ${captionOf(usage)}\n\n${tableToMarkdown(table)}`;
  },
} satisfies Widget;

export const HandoffBars = {
  description:
    'Shows the outages of a failover and a planned handoff in a single copy cluster, as two static bars on one scale.',
  required: CAPTION,
  optional: {},
  allowedChildren: 'nothing',
  example: '<HandoffBars caption="A handoff skips the slowest steps." />',
  toMarkdown(usage, { builtIn }) {
    const items = outageBarsOf(builtIn(HANDOFF_SCENARIO)).map(
      (bar) => `- ${describeOutageBar(bar)}`,
    );
    return [`${captionOf(usage)} ${HANDOFF_NOTE}`, '', ...items].join('\n');
  },
} satisfies Widget;

export const BackupIllustration = {
  description: 'Shows a static picture of a backup that reads the passive copy on an LCR server.',
  required: CAPTION,
  optional: {},
  allowedChildren: 'nothing',
  example: '<BackupIllustration caption="The backup does not read the active copy." />',
  toMarkdown: (usage, { builtIn }) =>
    `> ${captionOf(usage)} ${passiveCopyBackupOf(builtIn(BACKUP_SCENARIO)).description}`,
} satisfies Widget;
