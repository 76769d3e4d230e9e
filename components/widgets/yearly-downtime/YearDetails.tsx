import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import type { Milliseconds } from '#model';
import type { DisplayStatus } from '#presentation';
import { Popover } from '../../shared/controls/Popover.tsx';
import { StateIcon } from '../../shared/controls/StateIcon.tsx';
import { withNonBreakingUnits } from '../../simulation/diagram/non-breaking-units.ts';
import { PLOT_COLUMNS } from './dot-plot-grid.ts';
import { columnPositionOf } from './downtime-scale.ts';
import { MONTHS, formatPlotDowntime } from './format.ts';
import type { FaultDetails, SelectedYear, YearPlotPosition } from './simulated-years.ts';
import { isSamePlotPosition } from './use-simulated-years.ts';

const HEIGHT = 128;
const BASELINE = HEIGHT - 24;
/** The baseline of the labels, which have their own row above the tallest marker. */
const LABEL_Y = 14;

const toneOf = (downtimeMs: Milliseconds): DisplayStatus => {
  if (downtimeMs === 0) return 'offline';
  if (downtimeMs < 60_000) return 'online';
  return downtimeMs < 3_600_000 ? 'pending' : 'failed';
};

/** Marks an outage on the year's timeline. A taller marker means a longer outage. */
function OutageMarker({ fault }: { readonly fault: FaultDetails }): VNode {
  const { at, downtimeMs, labelAnchor } = fault;
  const x = `${at}%`;
  const height = Math.round(20 + (80 * columnPositionOf(downtimeMs)) / PLOT_COLUMNS);
  const top = downtimeMs === 0 ? BASELINE : BASELINE - (height * (BASELINE - 24)) / 100;
  return (
    <g data-tone={toneOf(downtimeMs)}>
      {labelAnchor && (
        <g class="outage-label">
          <line x1={x} x2={x} y1={LABEL_Y + 3} y2={top} />
          <text x={x} y={LABEL_Y} text-anchor={labelAnchor}>
            {formatPlotDowntime(downtimeMs)}
          </text>
        </g>
      )}
      <line x1={x} x2={x} y1={BASELINE} y2={top} />
      <circle cx={x} cy={top} r="5" />
    </g>
  );
}

interface YearDetailsProps {
  readonly title: string;
  readonly dot: YearPlotPosition;
  /** While the year at `dot` is loading, this is the previous year or null. */
  readonly year: SelectedYear | null;
  readonly close: () => void;
  /** The URL that opens this cluster in the playground. */
  readonly scenarioUrl: string;
  /** Called when the reader follows a link to the playground. */
  readonly onLeave: () => void;
}

/** Closes a year's panel when the reader returns to the text. It stays open while they try other dots. */
function useDismissal(close: () => void): void {
  useEffect(() => {
    const listeners = new AbortController();
    const options = { passive: true, signal: listeners.signal };
    const closeOutside =
      (selector: string) =>
      ({ target }: Event) =>
        (target as Element).closest(selector) ?? close();
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && close(), options);
    document.addEventListener('pointerdown', closeOutside('.years'), options);
    document.addEventListener('wheel', closeOutside('.popover'), options);
    return () => listeners.abort();
  }, [close]);
}

/** Shows the failures of one year and the downtime that each caused. */
export function YearDetails(props: YearDetailsProps): VNode {
  const { title, dot, year, close, scenarioUrl, onLeave } = props;
  const { summary = '', faults = [] } = year ?? {};
  const isLoading = !year || !isSamePlotPosition(dot, year.dot);
  useDismissal(close);
  return (
    <Popover
      name={
        isLoading
          ? 'Simulating the year…'
          : `Simulated year ${(year.number + 1).toLocaleString('en-GB')}`
      }
      class="year-panel"
      anchor={`[data-cluster="${dot.cluster}"] input`}
      prefersSide
      isPersistent
      close={close}
    >
      <div class="selected-year" aria-busy={isLoading}>
        <p role="status">
          <b>{title}.</b> {withNonBreakingUnits(summary)}
          {faults.length > 0 && ' Select a failure in the list below to watch it.'}
        </p>
        <svg class="year-timeline" width="100%" height={HEIGHT} aria-hidden="true">
          <line class="baseline" x2="100%" y1={BASELINE} y2={BASELINE} />
          {MONTHS.map((month, index) => (
            <text
              key={month}
              class="month"
              x={`${Math.round((index + 0.5) * 833) / 100}%`}
              y={HEIGHT - 4}
            >
              {month}
            </text>
          ))}
          {faults.map((fault) => (
            <OutageMarker key={`${fault.at} ${fault.link}`} fault={fault} />
          ))}
        </svg>
        <ol>
          {faults.map(({ at, day, cause, downtimeMs, outcome, link }) => (
            <li key={`${at} ${link}`} data-tone={toneOf(downtimeMs)}>
              <a href={`${scenarioUrl};${link.slice(1)}`} onClick={onLeave}>
                <StateIcon tone={toneOf(downtimeMs)} /> {day}: {cause}
                <b>{outcome}</b>
              </a>
            </li>
          ))}
        </ol>
      </div>
    </Popover>
  );
}
