// The lines and labels that mark a plot's typical year and its average.
import type { VNode } from 'preact';
import { percent } from '../../shared/rendering/percent.ts';
import { PLOT_COLUMNS } from './dot-plot-grid.ts';
import { columnPositionOf } from './downtime-scale.ts';
import { formatPlotDowntime } from './format.ts';
import type { ClusterPlotData } from './simulated-years.ts';
import type { PlotStage } from './use-plot-stage.ts';

/** The columns that a centred label needs on each side, on a phone. */
const LABEL_MARGIN = 30;

interface StatisticsProps {
  readonly row: ClusterPlotData;
  readonly stage: PlotStage;
}

interface LabelPosition {
  readonly x: string;
  readonly dx?: string;
  readonly 'text-anchor': 'start' | 'middle' | 'end';
}

const xOf = (column: number): string => percent(column / PLOT_COLUMNS);

/** Returns the column of each line that the stage has. The average slides away from the typical year. */
function columnsOf({ row, stage }: StatisticsProps): { typical?: number; average?: number } {
  const typical = columnPositionOf(row.medianMs);
  if (stage.id === 'typical') return { typical };
  if (stage.id !== 'average' && stage.id !== 'complete') return {};
  return {
    typical,
    average: typical + (columnPositionOf(row.averageMs) - typical) * stage.progress,
  };
}

/** Centres a label on its line. Near an edge of the plot, the label starts or ends there instead. */
function positionAbove(column: number): LabelPosition {
  const x = xOf(column);
  if (column < LABEL_MARGIN) return { x, dx: '-0.5em', 'text-anchor': 'start' };
  if (column > PLOT_COLUMNS - LABEL_MARGIN) return { x, dx: '0.5em', 'text-anchor': 'end' };
  return { x, 'text-anchor': 'middle' };
}

/** The average's line passes through the typical year's row, so that label stays to one side of it. */
function typicalLabelPosition({ medianMs, averageMs }: ClusterPlotData): LabelPosition {
  const typical = columnPositionOf(medianMs);
  const average = columnPositionOf(averageMs);
  if (Math.abs(average - typical) > LABEL_MARGIN) return positionAbove(typical);
  return { x: xOf((typical + average) / 2), dx: '-0.2em', 'text-anchor': 'end' };
}

/** Each label has its own row, so that neither pushes the other off its line. */
export function StatisticLabels({ row, stage }: StatisticsProps): VNode {
  const { typical, average } = columnsOf({ row, stage });
  return (
    <svg class="average-label" width="100%" role="none">
      {typical !== undefined && (
        <text {...typicalLabelPosition(row)} y="2.15em">
          Typical {formatPlotDowntime(row.medianMs)}
        </text>
      )}
      {average !== undefined && (
        <>
          <text {...positionAbove(average)} y="1em">
            Average {formatPlotDowntime(row.averageMs)}
          </text>
          <line class="average" x1={xOf(average)} x2={xOf(average)} y1="1.35em" y2="100%" />
        </>
      )}
    </svg>
  );
}

/** Draws the lines in the plot's own units. */
export function StatisticLines(props: StatisticsProps & { readonly height: number }): VNode {
  return (
    <>
      {Object.entries(columnsOf(props)).map(([name, column]) => (
        <path key={name} class={name} d={`M${column} 0V${props.height}`} />
      ))}
    </>
  );
}
