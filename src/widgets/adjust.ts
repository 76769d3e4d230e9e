import { describeList } from '#model';
import { attributesFor, type Settings } from './figure-settings.ts';
import type { Widget } from './widget.ts';

interface AdjustWidget extends Widget {
  readonly required: { readonly figure: string };
  readonly settings: Settings;
}

/** Defines `<Adjust>`, which takes the settings of all the given widgets. */
export function adjustWidgetFor(widgets: Readonly<Record<string, Widget>>): AdjustWidget {
  const defaultIds = Object.entries(widgets).flatMap(([name, { defaultId }]) =>
    defaultId ? `"${defaultId}" for <${name}>` : [],
  );
  const settings = Object.values(widgets).flatMap((widget) =>
    Object.entries(widget.settings ?? {}),
  );
  return {
    description:
      'Changes a concept figure, such as <Uptime> or <Takeover>, when the reader scrolls to the tag. Any enclosed text becomes a button that makes the same change. Attributes that you omit take their values from the figure’s own tag.',
    required: {
      figure: `The ID of the figure. The default IDs are ${describeList(defaultIds)}.`,
    },
    ...attributesFor(Object.fromEntries(settings)),
    allowedChildren: 'optional-text',
    selectsState: true,
    example: '<Adjust figure="uptime-strip" mttr="2h">halve the MTTR</Adjust>',
    toMarkdown: ({ childrenMarkdown }) => childrenMarkdown,
  };
}
