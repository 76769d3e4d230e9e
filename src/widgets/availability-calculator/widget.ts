import type { Widget } from '../widget.ts';
import { INDEPENDENT_FAILURES_NOTE, DEFAULT_INPUT, calculateResult } from './index.ts';
import type { ResultLine } from './index.ts';

const toMarkdownList = (lines: readonly ResultLine[] = []): string =>
  lines.map(({ label, text }) => `- ${label}: ${text}`).join('\n');

/** The availability calculator. The Markdown export shows the default example, worked out. */
export const AvailabilityCalculator = {
  description:
    'Calculates availability and yearly downtime from the MTBF and MTTR of each component. The components can be in series or in parallel. If JavaScript is off, a worked example appears instead.',
  required: { caption: 'One or two sentences that describe the example and suggest what to try.' },
  optional: {},
  allowedChildren: 'nothing',
  isWide: true,
  example: '<AvailabilityCalculator caption="Two components, each 99.9% available." />',
  toMarkdown({ attributes }) {
    const result = calculateResult(DEFAULT_INPUT);
    return [
      `**Availability calculator.** ${attributes['caption'] ?? ''}`,
      toMarkdownList(result?.totals),
      'Calculation:',
      toMarkdownList(result?.steps),
      INDEPENDENT_FAILURES_NOTE,
    ].join('\n\n');
  },
} satisfies Widget;
