import type { VNode } from 'preact';
import type { Milliseconds } from '#model';
import { DataTable } from '../../reference/DataTable.tsx';
import { AVAILABILITY_NINES_COLUMN_RANGES } from './dot-plot-grid.ts';
import { formatAvailabilityPercent, formatPlotDowntime } from './format.ts';
import type { ClusterPlotData } from './simulated-years.ts';

interface CausesProps {
  readonly title: string;
  readonly row: ClusterPlotData;
  /** The downtime that a full-width bar represents. */
  readonly maxMs: Milliseconds;
}

function Causes({ title, row, maxMs }: CausesProps): VNode {
  return (
    <div class="causes">
      <p class="heading">{title}</p>
      <p>
        Largest causes of downtime, per year
        {row.causes.some(({ isShared }) => isShared) && (
          <span data-tone="pending"> (causes shown in amber affect all servers)</span>
        )}
      </p>
      <ul>
        {row.causes.map(({ name, downtimeMs, isShared }) => (
          <li key={name} data-tone={isShared ? 'pending' : 'offline'}>
            <span>{name}</span>
            <svg width="100%" height="10" aria-hidden="true">
              <rect width={`${Math.max(1, Math.round((downtimeMs / maxMs) * 100))}%`} height="10" />
            </svg>
            <b>{formatPlotDowntime(downtimeMs)}</b>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The rows of the results table. */
const TABLE_ROWS: readonly (readonly [string, (row: ClusterPlotData) => string])[] = [
  ...AVAILABILITY_NINES_COLUMN_RANGES.map(
    ({ range, from, to }) =>
      [
        `Simulated years in which availability was ${range}`,
        ({ heights }: ClusterPlotData) =>
          String(heights.slice(from, to).reduce((sum, height) => sum + height, 0)),
      ] as const,
  ),
  ['Median downtime per year', ({ medianMs }) => formatPlotDowntime(medianMs)],
  ['Average downtime per year', ({ averageMs }) => formatPlotDowntime(averageMs)],
  ['Availability', ({ availability }) => formatAvailabilityPercent(availability)],
  [
    'Availability (95% confidence interval)',
    ({ interval }) => interval.map(formatAvailabilityPercent).join(' to '),
  ],
];

interface DetailedResultsProps {
  readonly titles: readonly string[];
  readonly rows: readonly ClusterPlotData[];
}

export function DetailedResults({ titles, rows }: DetailedResultsProps): VNode {
  const maxMs = Math.max(
    ...rows.flatMap(({ causes }) => causes.map(({ downtimeMs }) => downtimeMs)),
  );
  return (
    <>
      {rows.map((row, index) => (
        <Causes key={index} title={titles[index] ?? ''} row={row} maxMs={maxMs} />
      ))}
      <DataTable
        headings={['Results of 1,000 simulated years', ...titles]}
        rows={TABLE_ROWS.map(([name, format]) => [name, ...rows.map(format)])}
      />
    </>
  );
}
