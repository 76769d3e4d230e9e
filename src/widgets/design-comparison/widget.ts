import { tableToMarkdown } from '../widget.ts';
import type { Widget } from '../widget.ts';
import { DESIGN_IDS, DESIGNS, computeDesignTable, FAULT_IDS, FAULTS } from './index.ts';

/** The design comparison table, which also appears on the page /which-one/. */
export const Designs = {
  description:
    'Shows a table of the downtime and data loss that each failure causes in each design. Most results are simulated when the site is built. Results that come from documentation are labelled.',
  required: { caption: 'A sentence that describes the table.' },
  optional: {},
  allowedChildren: 'nothing',
  isWide: true,
  example: '<Designs caption="Downtime and data loss for each design and failure." />',
  toMarkdown({ attributes }, { builtIn }) {
    const table = computeDesignTable(builtIn);
    const headings = ['Failure', ...DESIGN_IDS.map((design) => DESIGNS[design].name)];
    const rows = FAULT_IDS.map((fault) => [
      FAULTS[fault],
      ...DESIGN_IDS.map((design) => {
        const { kind, text, loss } = table[design][fault];
        const summary = [text, loss.replace(/^./, (first) => first.toLowerCase())]
          .filter((words) => words !== '')
          .join('; ');
        return kind === 'documented' ? `_${summary} (source: product documentation)_` : summary;
      }),
    ]);
    return `${attributes['caption'] ?? ''}\n\n${tableToMarkdown({ headings, rows })}`;
  },
} satisfies Widget;
