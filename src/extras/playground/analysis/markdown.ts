import {
  CATEGORY_LABELS,
  resultsOf,
  type FailureReport,
  type FailureResult,
} from '#widgets/failure-report.ts';
import { tableToMarkdown } from '#widgets/widget.ts';

/** Escapes underscores, the only Markdown syntax that a node name can contain. */
const escapeMarkdown = (text: string): string => text.replaceAll('_', String.raw`\_`);

const bullets = (items: readonly string[]): string =>
  items.map((item) => `- ${escapeMarkdown(item)}`).join('\n');

function rowOf({ title, category, explanation, loss, caveats, sources }: FailureResult): string[] {
  const details = [
    ...[explanation, ...caveats].map(escapeMarkdown),
    ...sources.map(
      (source) =>
        `Source: ${source.address ? `[${source.title}](${source.address})` : source.title}.`,
    ),
  ];
  return [escapeMarkdown(title), CATEGORY_LABELS[category], details.join(' '), loss];
}

/** Writes a report as a Markdown document, with the settings and the URL that reproduce it. */
export function reportToMarkdown(
  report: FailureReport,
  settings: readonly (readonly string[])[],
  url: string,
): string {
  const { verdict, warning, recommendations, assumptions } = report;
  const changes = (recommendations ?? []).map(
    ({ title, benefit, tradeOff }) => `**${title}.** ${benefit} ${tradeOff}`,
  );
  const headings = ['Failure', 'Outcome', 'Details', 'Data loss'];
  const blocks = [
    '# Failure analysis',
    bullets(settings.map(([term, value]) => `${term}: ${value}`)),
    `${escapeMarkdown(verdict)}. [Open this analysis in the playground](${url}).`,
    ...(warning === '' ? [] : [warning]),
    ...(changes.length > 0 ? ['## Recommended changes', bullets(changes)] : []),
    '## Failures',
    tableToMarkdown({ headings, rows: resultsOf(report).map(rowOf) }),
    '## Assumptions',
    bullets(assumptions),
  ];
  return `${blocks.join('\n\n')}\n`;
}
