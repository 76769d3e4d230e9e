import { adjustableFigure } from '../figure-settings.ts';
import { figureToMarkdown } from '../figure-text.ts';
import { PICTURE_CAPTION, captionOf, type Widget } from '../widget.ts';
import { SPLIT_BRAIN_NOTE, SPLIT_BRAIN_PANELS } from './split-brain-panels.ts';
import { takeoverDesignOf, takeoverTextOf } from './shared-disk.ts';
import { takeoverResultsOf } from './takeover.ts';
import { TAKEOVER_SETTINGS } from './settings.ts';

export const SplitBrainIllustration = {
  description:
    'Shows a static picture of two nodes that share a disk and have lost contact, with and without arbitration and disk reservations.',
  required: PICTURE_CAPTION,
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
  required: PICTURE_CAPTION,
  ...adjustableFigure('takeover', TAKEOVER_SETTINGS),
  allowedChildren: 'nothing',
  isInteractive: true,
  example: '<Takeover caption="Only one rule works in both cases." />',
  toMarkdown(usage, { builtIn }) {
    const design = takeoverDesignOf(usage.attributes['rule']);
    return figureToMarkdown(usage, takeoverTextOf(takeoverResultsOf(builtIn), design));
  },
} satisfies Widget;
