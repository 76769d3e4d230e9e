import type { Verdict } from '#widgets/verdict.ts';
import { formatPlotDowntime } from './format.ts';
import type { ClusterPlotData } from './simulated-years.ts';

const GROUP_LABELS = {
  'long-outage': ['Short outages only', 'A long outage'],
  average: ['Better than average', 'Worse than average'],
} as const;

interface Finding {
  readonly verdicts: readonly Verdict[];
  readonly lesson: string;
}

/** Describes a cluster's two groups of years, and sets its median against its average. */
export function findingOf(
  title: string,
  { groups, medianMs, averageMs }: ClusterPlotData,
): Finding {
  const [better, worse] = GROUP_LABELS[groups.dividedBy];
  const [median, average] = [medianMs, averageMs].map((downtimeMs) =>
    formatPlotDowntime(downtimeMs).replaceAll(' ', '\u00A0'),
  );
  return {
    verdicts: [
      { tone: 'online', text: `${100 - groups.worsePercent}% of years`, details: [better] },
      { tone: 'failed', text: `${groups.worsePercent}% of years`, details: [worse] },
    ],
    lesson: `${title}: down for ${median} in a typical year, ${averageMs > 2 * medianMs ? 'but' : 'and'} ${average} on average.`,
  };
}
