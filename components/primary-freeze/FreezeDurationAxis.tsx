import type { InputHTMLAttributes, VNode } from 'preact';
import { useRef } from 'preact/hooks';
import type { Instant, Milliseconds } from '#model';
import { findOutages, formatDecimalSeconds, intervalValueAtTime } from '#presentation';
import type { NarratedRun } from '#presentation';
import {
  isSameOutcome,
  MAX_FREEZE_SECONDS,
  MIN_FREEZE_SECONDS,
} from '#widgets/primary-freeze/index.ts';
import type {
  FreezeOutcomeKind,
  Freeze,
  FreezeOutcome,
  SecondsRange,
  FreezeThresholds,
} from '#widgets/primary-freeze/index.ts';
import { secondsToAxisPercent, AXIS_END_SECONDS, AxisSegment } from './AxisSegment.tsx';

/** The horizontal distance in pixels after which a touch counts as a drag. */
const DRAG_THRESHOLD_PX = 8;

type Handlers = Pick<
  InputHTMLAttributes<HTMLInputElement>,
  'onInput' | 'onPointerDown' | 'onPointerMove' | 'onPointerUp' | 'onPointerCancel'
>;

/** Returns handlers that stop the slider from jumping to a touch that only scrolls the page. */
function useTouchSafeSlider(value: number, onChange: (value: number) => void): Handlers {
  /** The start position of the current touch. Null once it is known to be a drag or a scroll. */
  const touchStart = useRef<{ readonly x: number } | null>(null);
  const commitValue = (input: HTMLInputElement): void => {
    if (Number(input.value) !== value) onChange(Number(input.value));
  };
  return {
    onInput({ currentTarget }) {
      if (!touchStart.current) commitValue(currentTarget);
    },
    onPointerDown({ pointerType, clientX }) {
      touchStart.current = pointerType === 'touch' ? { x: clientX } : null;
    },
    onPointerMove({ currentTarget, clientX }) {
      if (!touchStart.current || Math.abs(clientX - touchStart.current.x) < DRAG_THRESHOLD_PX)
        return;
      touchStart.current = null;
      commitValue(currentTarget);
    },
    onPointerUp({ currentTarget }) {
      touchStart.current = null;
      commitValue(currentTarget);
    },
    // The browser has treated the touch as a scroll.
    onPointerCancel({ currentTarget }) {
      touchStart.current = null;
      currentTarget.value = String(value);
    },
  };
}

interface DurationSliderProps {
  readonly seconds: number;
  /** A description of the outcome. Empty until the outcome is known. */
  readonly outcomeText: string;
  readonly ready: boolean;
  readonly onChange: (seconds: number) => void;
}

/** The slider for the freeze duration, on the same scale as the rows below it. */
function DurationSlider({ seconds, outcomeText, ready, onChange }: DurationSliderProps): VNode {
  const sliderHandlers = useTouchSafeSlider(seconds, onChange);
  return (
    <label>
      <span>Freeze duration</span>
      <svg class="duration-slider" aria-hidden="true">
        <line x2={secondsToAxisPercent(seconds)} y1="50%" y2="50%" />
        <svg x={secondsToAxisPercent(seconds)} overflow="visible">
          <rect />
          <text y="50%" dy="0.35em">
            {Math.round(seconds * 10) / 10} s
          </text>
        </svg>
      </svg>
      <input
        type="range"
        class="slider-overlay"
        aria-label="Freeze duration"
        min={MIN_FREEZE_SECONDS}
        max={MAX_FREEZE_SECONDS}
        value={seconds}
        disabled={!ready}
        aria-valuetext={`${seconds} seconds${outcomeText && `: ${outcomeText}`}`}
        {...sliderHandlers}
      />
    </label>
  );
}

/** Shows which replica accepted writes during the first `until` seconds after the freeze began. */
function WriteAvailability({
  run,
  until,
}: {
  readonly run: NarratedRun;
  readonly until: number;
}): VNode {
  const { timeline, firstActionAt, plan } = run;
  const secondsSinceFreeze = (instant: Instant): number => (instant - (firstActionAt ?? 0)) / 1_000;
  const outages = findOutages(timeline.service).map(({ from, to }) => ({
    from: secondsSinceFreeze(from),
    to: secondsSinceFreeze(to),
    length: to - from,
  }));
  const outageLabels = (length: Milliseconds): string[] => [
    `no writes: ${formatDecimalSeconds(length)}`,
    formatDecimalSeconds(length),
  ];
  return (
    <svg class="writes">
      <text class="scale-name" x="100%" dx="-6" y="1.25em">
        time
      </text>
      {outages.flatMap(({ from, to, length }, index) => {
        const end = Math.min(until, outages[index + 1]?.from ?? AXIS_END_SECONDS);
        const primary =
          intervalValueAtTime(timeline.owner, (firstActionAt ?? 0) + to * 1_000) ?? '';
        const hasFailedOver = primary !== plan.subject.owner;
        return [
          <AxisSegment
            key={from}
            from={from}
            to={Math.min(to, until)}
            kind="none"
            labels={outageLabels(
              until < AXIS_END_SECONDS ? Math.min(length, (until - from) * 1_000) : length,
            )}
          />,
          <AxisSegment
            key={to}
            from={to}
            to={end}
            kind={hasFailedOver ? 'other' : 'same'}
            labels={[`${primary} accepts writes`, primary]}
          />,
        ];
      })}
      {until > 0 && until < AXIS_END_SECONDS && (
        <line x1={secondsToAxisPercent(until)} x2={secondsToAxisPercent(until)} y1="-3" y2="100%" />
      )}
    </svg>
  );
}

const OUTCOME_LABELS: Readonly<Record<FreezeOutcomeKind, (primary: string) => readonly string[]>> =
  {
    pause: () => ['writes pause', 'pause'],
    restart: (primary) => [`restarts on ${primary}`, 'restart'],
    moves: (primary) => [`${primary} takes over`, primary],
  };

function formatSpan([earliest, latest]: SecondsRange): string {
  const [from, to] = [Math.round(earliest), Math.round(latest)];
  return from === to ? `${from}` : `${from}–${to}`;
}

/**
 * Marks on the time axis the latest point at which each timeout can expire. The heartbeat timeout
 * depends on the Windows version, so its label has the lower row to itself.
 */
function TimeoutMarkers({ expiries }: Pick<FreezeThresholds, 'expiries'>): VNode {
  return (
    <svg class="timeout-markers">
      <text class="scale-name" x="100%" y="2.2em">
        freeze duration
      </text>
      {expiries.map(({ id, timeLeftRange }) => {
        const isLease = id === 'lease';
        const isOnLowerRow = id === 'heartbeat';
        return (
          <svg
            key={id}
            data-timeout={id}
            x={secondsToAxisPercent(timeLeftRange[1])}
            overflow="visible"
          >
            <line y1={isOnLowerRow ? '1.2em' : '0.1em'} y2="2.6em" />
            <text x={isLease ? -4 : 4} y={isOnLowerRow ? '2.2em' : '1em'} data-before={isLease}>
              {id}
              <tspan {...(isLease && { x: -4, y: '2.2em' })}> {formatSpan(timeLeftRange)}</tspan>
            </text>
          </svg>
        );
      })}
    </svg>
  );
}

/** Shows the outcome of each freeze duration, and highlights the outcome of the current run. */
function OutcomeRow({
  zones,
  outcome,
}: Pick<FreezeThresholds, 'zones'> & { readonly outcome: FreezeOutcome | null }): VNode {
  return (
    <svg class="outcome-row">
      {zones.flatMap((zone, index) => [
        <AxisSegment
          key={`${index}-or-not`}
          from={zone.startRange[0]}
          to={zone.startRange[1]}
          kind="either"
          isCurrent={false}
          labels={['depends on timing', 'varies']}
        />,
        <AxisSegment
          key={index}
          from={index === 0 ? 0 : zone.startRange[1]}
          to={zones[index + 1]?.startRange[0] ?? AXIS_END_SECONDS}
          kind={zone.kind}
          isCurrent={outcome !== null && isSameOutcome(outcome, zone)}
          labels={OUTCOME_LABELS[zone.kind](zone.primary)}
          fallbackLabel={OUTCOME_LABELS[zone.kind](zone.primary).at(-1)}
        />,
      ])}
    </svg>
  );
}

interface FreezeAxisProps {
  readonly ready: boolean;
  readonly freeze: Freeze;
  /** Null if the run changes a setting, because the thresholds are calculated at build time. */
  readonly thresholds: FreezeThresholds | null;
  readonly run: NarratedRun;
  readonly cursor: Instant;
  readonly outcome: FreezeOutcome | null;
  readonly onChange: (changes: Partial<Freeze>) => void;
}

/** Draws two rows on one time axis: the outcome of each freeze duration, and write availability. */
export function FreezeDurationAxis(props: FreezeAxisProps): VNode {
  const { ready, freeze, thresholds, run, cursor, outcome, onChange } = props;
  const isBeforeFreeze = run.firstActionAt === null;
  const elapsedSeconds = isBeforeFreeze
    ? 0
    : Math.min(AXIS_END_SECONDS, (cursor - (run.firstActionAt ?? 0)) / 1_000);
  const outcomeText = outcome
    ? `${OUTCOME_LABELS[outcome.kind](outcome.primary)[0]} (downtime: ${formatDecimalSeconds(outcome.outage)})`
    : '';
  return (
    <div class="freeze-axis" data-finished={outcome !== null}>
      <DurationSlider
        seconds={freeze.seconds}
        outcomeText={outcomeText}
        ready={ready}
        onChange={(seconds) => onChange({ seconds })}
      />
      <div aria-hidden="true">
        {isBeforeFreeze || !thresholds ? (
          <p class="tips">
            {thresholds
              ? 'Try different durations to see where the outcome changes.'
              : 'You changed a setting for this run. Moving the slider starts a new run with the original settings.'}
          </p>
        ) : (
          <>
            <TimeoutMarkers expiries={thresholds.expiries} />
            <OutcomeRow zones={thresholds.zones} outcome={outcome} />
          </>
        )}
        <WriteAvailability run={run} until={outcome ? AXIS_END_SECONDS : elapsedSeconds} />
      </div>
    </div>
  );
}
