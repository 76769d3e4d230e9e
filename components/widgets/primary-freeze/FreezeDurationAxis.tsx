import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { formatDecimalSeconds } from '#presentation';
import {
  dependsOnStartTime,
  isSameOutcome,
  MIN_FREEZE_SECONDS,
  type FreezeOutcome,
  type FreezeThresholds,
} from '#widgets/primary-freeze/index.ts';
import { adoptStyles } from '../../shared/styles/adopt-styles.ts';
import { Span } from '../../shared/controls/plot/lanes.tsx';
import { Text } from '../../shared/controls/plot/marks.tsx';
import plotStyles from '../../shared/controls/plot/plot.css?inline';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { Slider } from '../../shared/controls/Slider.tsx';

/** The axis leaves room for the slider's handle at both ends. */
const AXIS_OVERHANG = 1.1;
/** On a phone, the labels of two ticks touch if the ticks are closer than this part of the slider. */
const TICK_CLEARANCE = 0.1;
const ROW = { y: 1, height: 22, laneWidth: 1.1, isReached: true };

const positionOf = (seconds: number, max: number): number =>
  Math.min(1, seconds / (max * AXIS_OVERHANG));

interface AxisProps extends Pick<FreezeThresholds, 'zones'> {
  /** The slider's maximum, in seconds. */
  readonly max: number;
}

function displayOf({ kind, primary }: Pick<FreezeOutcome, 'kind' | 'primary'>) {
  return (
    {
      pause: { tone: 'online', text: 'Writes pause', short: '' },
      restart: { tone: 'pending', text: `Restart on ${primary}`, short: 'Restart' },
      failover: { tone: 'owner', text: `Failover to ${primary}`, short: primary },
    } as const
  )[kind];
}

/** Labels each duration at which the outcome changes, and the slider's end if there is room. */
function Ticks({ zones, max }: AxisProps): VNode {
  const limits = [
    ...new Set(zones.slice(1).flatMap(({ startRange }) => startRange.map(Math.round))),
  ];
  const hasRoom = limits.every((limit) => max - limit >= max * TICK_CLEARANCE);
  const ticks = hasRoom ? [...limits, max] : limits;
  return (
    <>
      {ticks.map((seconds, index) => {
        const isCrowded = (ticks[index + 1] ?? Infinity) - seconds < max * TICK_CLEARANCE;
        return (
          <Text
            key={seconds}
            x={positionOf(seconds, max)}
            dx={isCrowded ? -4 : 0}
            y={36}
          >{`${seconds} s`}</Text>
        );
      })}
    </>
  );
}

/** Names the outcomes whose cells can be too narrow for a label. */
function OutcomeKey(): VNode {
  return (
    <div class="outcome-key" aria-hidden="true">
      <i data-tone="online" /> Pause <i data-tone="offline">?</i> Varies
    </div>
  );
}

interface OutcomeRowProps extends AxisProps {
  readonly seconds: number;
  readonly outcome: FreezeOutcome | null;
}

/** Shows the outcome of each freeze duration, and highlights the outcome of the current run. */
function OutcomeRow({ zones, max, seconds, outcome }: OutcomeRowProps): VNode {
  const varies = zones.some((zone) => dependsOnStartTime(zone, seconds));
  const description = zones.map(
    (zone, index) => `From ${index && Math.round(zone.startRange[1])} s: ${displayOf(zone).text}.`,
  );
  return (
    <Canvas mode="still" description={description.join(' ')}>
      <svg class="plot outcome-row" height="38">
        {zones.map((zone, index) => {
          const [earliest, latest] = index === 0 ? [0, 0] : zone.startRange;
          const uncertainFrom = positionOf(earliest, max);
          const from = positionOf(latest, max);
          const to = positionOf(zones[index + 1]?.startRange[0] ?? Infinity, max);
          const display = displayOf(zone);
          return (
            <g key={index}>
              {from > uncertainFrom && (
                <g data-current-zone={outcome !== null && dependsOnStartTime(zone, seconds)}>
                  <Span
                    {...ROW}
                    from={uncertainFrom}
                    to={from}
                    tone="offline"
                    text="Varies"
                    short="?"
                  />
                </g>
              )}
              {to > from && (
                <g data-current-zone={outcome !== null && !varies && isSameOutcome(outcome, zone)}>
                  <Span
                    {...ROW}
                    {...display}
                    from={from}
                    to={to}
                    overhangs={zone.kind === 'failover'}
                  />
                </g>
              )}
            </g>
          );
        })}
        <Ticks max={max} zones={zones} />
      </svg>
    </Canvas>
  );
}

interface FreezeAxisProps extends Pick<AxisProps, 'max'> {
  readonly ready: boolean;
  readonly seconds: number;
  /** Null if the run changes a setting, because the thresholds are calculated at build time. */
  readonly thresholds: FreezeThresholds | null;
  /** False until the first run, because the outcomes would give away the answer to the question. */
  readonly hasRun: boolean;
  readonly outcome: FreezeOutcome | null;
  readonly onChange: (seconds: number) => void;
}

/** The slider for the freeze duration, with the outcome of each duration below it. */
export function FreezeDurationAxis(props: FreezeAxisProps): VNode {
  const { ready, max, seconds, thresholds, hasRun, outcome, onChange } = props;
  useLayoutEffect(() => adoptStyles(plotStyles), []);
  // This waits for hydration, because a style attribute in the HTML adds a hash to the security policy.
  const ends = {
    '--shortest': positionOf(MIN_FREEZE_SECONDS, max),
    '--longest': positionOf(max, max),
  };
  const result = outcome
    ? `: ${displayOf(outcome).text} (downtime: ${formatDecimalSeconds(outcome.outage)})`
    : '';
  return (
    <div class="freeze-axis" style={ready ? ends : undefined}>
      {hasRun && thresholds && <OutcomeKey />}
      <Slider
        name="Freeze duration"
        min={MIN_FREEZE_SECONDS}
        max={max}
        value={seconds}
        text={`${Math.round(seconds * 10) / 10} s`}
        spokenText={`${seconds} seconds${result}`}
        disabled={!ready}
        onInput={onChange}
      />
      {hasRun && thresholds ? (
        <OutcomeRow max={max} zones={thresholds.zones} seconds={seconds} outcome={outcome} />
      ) : (
        <p>
          {thresholds
            ? 'Try different durations to see where the outcome changes.'
            : 'You changed a setting for this run. Moving the slider starts a new run with the original settings.'}
        </p>
      )}
    </div>
  );
}
