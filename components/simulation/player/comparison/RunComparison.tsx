import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { formatElapsedClockTime } from '#model';
import type { RunComparisonStore, ComparisonView } from '#stores';
import { diagramViewOf, RUN_LABELS, type DifferenceRow } from '#presentation';
import { useStore } from '../../../shared/rendering/use-store.ts';
import { ComparisonTimelines } from './ComparisonTimelines.tsx';
import { StateIcon } from '../../../shared/controls/StateIcon.tsx';
import { PlaybackRow } from '../../../shared/controls/PlaybackRow.tsx';
import { prefersReducedMotion } from '../../../browser/reduced-motion.ts';
import { SERVICE_STATUS_LABELS } from '../../../shared/controls/service-status-labels.ts';
import { Diagram } from '../../../shared/diagram/Diagram.tsx';
import { withNonBreakingUnits } from '../../../shared/diagram/non-breaking-units.ts';

type RunIndex = 0 | 1;
const RUN_INDEXES: readonly RunIndex[] = [0, 1];

interface ComparedDiagramsProps {
  readonly view: ComparisonView;
  /** The run that is visible when only one diagram fits. */
  readonly shownRun: RunIndex;
  readonly setShownRun: (runIndex: RunIndex) => void;
}

/** Shows both diagrams at the same instant. On a phone, buttons switch between them. */
function ComparedDiagrams({ view, shownRun, setShownRun }: ComparedDiagramsProps): VNode {
  const { frames, difference } = view;
  return (
    <>
      <div class="run-tabs" role="group" aria-label="Run shown in the diagram">
        {RUN_INDEXES.map((runIndex) => (
          <button
            key={runIndex}
            type="button"
            class="small"
            aria-pressed={runIndex === shownRun}
            onClick={() => setShownRun(runIndex)}
          >
            <b>{RUN_LABELS[runIndex]}</b> {difference.names[runIndex]}
          </button>
        ))}
      </div>
      {RUN_INDEXES.map((runIndex) => {
        const frame = frames[runIndex];
        const { tone, label } = SERVICE_STATUS_LABELS[frame.displayedService];
        return (
          <div key={runIndex} class="diagram-area compared-run" data-shown={runIndex === shownRun}>
            <p class="run-name">
              <b>{RUN_LABELS[runIndex]}</b> {difference.names[runIndex]}
              <span data-tone={tone}>
                <StateIcon tone={tone} /> {label}
              </span>
            </p>
            <Diagram frame={frame} view={diagramViewOf(frame, { detail: 'first' })} />
          </div>
        );
      })}
    </>
  );
}

function DifferenceItem({ row, at }: { readonly row: DifferenceRow; readonly at: number }): VNode {
  const { amount, text, detail, interval } = row;
  const isNow = interval !== null && at >= interval.from && at < interval.to;
  return (
    <li data-now={isNow}>
      <b>{withNonBreakingUnits(amount)}</b>{' '}
      <div>
        {withNonBreakingUnits(text)} <span class="wide-only">{detail}</span>
      </div>
    </li>
  );
}

/** Returns the text that screen readers announce when the comparison opens. */
export const summaryOf = ({ difference: { headline, dataLoss } }: ComparisonView): string =>
  dataLoss ? `${headline}. ${dataLoss}` : headline;

interface CompareProps {
  readonly comparison: RunComparisonStore;
  readonly view: ComparisonView;
}

/** Shows two runs on one timeline, with a breakdown of the difference in downtime. */
export function RunComparison({ comparison, view }: CompareProps): VNode {
  const [shownRun, setShownRun] = useState<RunIndex>(0);
  const playing = useStore(comparison.$playing);
  const { at, end, difference } = view;
  const { headline, dataLoss, rows, sum } = difference;
  return (
    <div class="compare">
      <p class="compare-head">
        <b>{withNonBreakingUnits(headline)}</b> {dataLoss && <strong>{dataLoss} </strong>}
        <span>Elapsed time: {formatElapsedClockTime(Math.round(at / 1_000) * 1_000, 0)}</span>
      </p>
      <ComparedDiagrams view={view} shownRun={shownRun} setShownRun={setShownRun} />
      <ComparisonTimelines difference={difference} at={at} end={end} seek={comparison.seek} />
      <ul class="difference">
        {[...rows, ...(sum ? [sum] : [])].map((row) => (
          <DifferenceItem key={row.text} row={row} at={at} />
        ))}
      </ul>
      <div class="controls widget-controls">
        <PlaybackRow
          ready
          stepName="difference"
          playback={{
            isPlaying: playing,
            play: () => comparison.play(prefersReducedMotion()),
            pause: comparison.pause,
            previous: comparison.previousDifference,
            next: comparison.nextDifference,
          }}
        />
        {RUN_INDEXES.map((runIndex) => (
          <button
            key={runIndex}
            type="button"
            class="tool"
            onClick={() => comparison.showOnly(runIndex)}
          >
            Open {RUN_LABELS[runIndex]}
          </button>
        ))}
      </div>
    </div>
  );
}
