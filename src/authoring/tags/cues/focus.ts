import { valuesOf } from '#widgets/tag.ts';
import { planOfSimulation } from '../article-table.ts';
import type { TagDefinition } from '../definition.ts';
import { FOCUS_HELP, HEADLINE_HELP } from '../help.ts';
import { focusOf, focusProblems } from '../runs/attention.ts';

export const Focus = {
  description:
    'Chooses the part that a paragraph highlights, and marks the paragraph without changing the state of the simulation. If the paragraph uses other words for the part, put those words between the tags.',
  required: { on: FOCUS_HELP },
  optional: { headline: HEADLINE_HELP },
  allowedChildren: 'optional-text',
  notes: ['With on="none", the paragraph is not marked.'],
  isInline: true,
  isMarker: true,
  check: ({ attributes }, { simulations: { plans, tags } }) =>
    focusProblems(
      attributes['on'],
      [...plans].map(([id, plan]) => ({ plan, figure: tags.get(id) })),
    ),
  cuesOf({ attributes }, table) {
    const { on, headline } = valuesOf(attributes);
    const plans = table.simulations.map((each) => planOfSimulation(table, each));
    return [{ kind: 'focus', figure: '', state: null, ...focusOf(on, plans), headline }];
  },
  example: 'NODE2 reserves <Focus on="quorum disk">the tie-breaker</Focus>.',
} as const satisfies TagDefinition;
