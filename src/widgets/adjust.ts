import { describeList } from '#model';
import { DEFAULT_FIGURE_IDS, SETTING_CHOICES, SETTING_HELP } from './figure-settings.ts';
import type { Widget } from './widget.ts';

const defaultIds = Object.entries(DEFAULT_FIGURE_IDS).map(([name, id]) => `"${id}" for <${name}>`);

export const Adjust = {
  description:
    'Changes a concept figure, such as <Uptime> or <Takeover>, when the reader scrolls to the tag. Any enclosed text becomes a button that makes the same change. Attributes that you omit take their values from the figure’s own tag.',
  required: {
    figure: `The ID of the figure. The default IDs are ${describeList(defaultIds)}.`,
  },
  optional: SETTING_HELP,
  choices: SETTING_CHOICES,
  allowedChildren: 'optional-text',
  selectsState: true,
  example: '<Adjust figure="uptime-strip" mttr="2h">halve the MTTR</Adjust>',
  toMarkdown: ({ childrenMarkdown }) => childrenMarkdown,
} satisfies Widget;
