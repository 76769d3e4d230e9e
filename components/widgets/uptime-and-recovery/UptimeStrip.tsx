import type { VNode } from 'preact';
import { HOURS_PER_YEAR, countNines, formatHours } from '#widgets/availability-format.ts';
import { TARGET_NINES, availabilityVerdictOf } from '#widgets/availability-verdict.ts';
import {
  MTBF_STOPS,
  MTTR_STOPS,
  formatMeanTime,
  uptimeYearOf,
  type UptimeYear,
  type UptimeSettings,
} from '#widgets/uptime-and-recovery/index.ts';
import type { InitialSettings } from '#widgets/figure-settings.ts';
import { percent } from '../../shared/rendering/percent.ts';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { PictureFrame } from '../../shared/controls/CaseFrame.tsx';
import { Slider } from '../../shared/controls/Slider.tsx';
import { Bar, Bracket, Text, Tick } from '../../shared/controls/plot/marks.tsx';
import { useTextSettings } from '../../shared/controls/use-text-settings.ts';

/** The magnified hours, and their place in the drawing. The outage starts after the first. */
const LENS = { hours: 12, from: 0.14, to: 0.86, y: 98, height: 26 };

const lensPlaceOf = (hour: number): number =>
  LENS.from + ((LENS.to - LENS.from) * Math.min(hour, LENS.hours)) / LENS.hours;

/** Magnifies the outage at `x`, always to the same scale, so that a shorter repair looks shorter. */
function MagnifiedOutage({ x, mttr }: { readonly x: number; readonly mttr: number }): VNode {
  const { hours, from, to, y, height } = LENS;
  const outage = { from: lensPlaceOf(1), to: lensPlaceOf(1 + mttr) };
  return (
    <>
      <svg y="70" width="100%" height={y - 70} viewBox="0 0 1 1" preserveAspectRatio="none">
        <path class="uptime-lens" d={`M${x.toFixed(3)} 0L${to} 1H${from}z`} />
      </svg>
      <Text x={0.5} y={y - 5}>{`${hours} hours, magnified`}</Text>
      <Bar class="uptime-year" {...{ from, to, y, height }} />
      <Bar class="magnified-outage" {...outage} y={y} height={height} />
      <g class="uptime-hours">
        {Array.from({ length: hours - 1 }, (_, hour) => (
          <Tick key={hour} x={lensPlaceOf(hour + 1)} y={y} length={6} />
        ))}
      </g>
      <g data-tone="failed">
        <Bracket from={outage.from} to={outage.to} y={134} depth={-6} />
        <Text x={(outage.from + outage.to) / 2} y={150}>
          Time to repair
        </Text>
      </g>
    </>
  );
}

function YearStrip({ mtbf, mttr, outages }: UptimeYear): VNode {
  const start = outages[Math.floor(outages.length / 5)]?.to ?? 0;
  const end = start + mtbf / HOURS_PER_YEAR;
  const middle = outages[Math.floor(outages.length / 2)];
  return (
    <svg class="plot" height="156">
      <g data-tone="online">
        <Text x={(start + Math.min(1, end)) / 2} y={16}>
          Time between failures
        </Text>
        <Bracket from={start} to={end} y={22} depth={6} />
        <Bar class="uptime-year" from={0} to={1} y={35} height={32} rx={8} />
      </g>
      {outages.map((outage, index) => (
        <Bar key={index} class="uptime-outage" {...outage} y={32} height={38} />
      ))}
      <Text x={0} y={83} anchor="start">
        Jan
      </Text>
      <Text x={1} y={83} anchor="end">
        Dec
      </Text>
      {middle && <MagnifiedOutage x={middle.from} mttr={mttr} />}
    </svg>
  );
}

const ALLOWED_DOWNTIMES = Array.from({ length: TARGET_NINES }, (_, index) =>
  formatHours(HOURS_PER_YEAR / 10 ** (index + 1)),
);

/** Draws a tile for each nine. The next tile fills as the service approaches that nine. */
function Nines({ nines, unavailability }: UptimeYear): VNode {
  const reached = countNines(unavailability);
  const tile = { y: 8, height: 60, rx: 8 };
  return (
    <svg class="plot nine-tiles" height="112">
      {ALLOWED_DOWNTIMES.map((downtime, index) => {
        const from = (index + 0.08) / TARGET_NINES;
        const width = 0.84 / TARGET_NINES;
        const progress = index === reached ? nines - reached : 0;
        return (
          <g key={index} class="nine" data-reached={index < reached}>
            {progress > 0.05 && (
              <svg class="nine-progress" x={percent(from)} width={percent(width * progress)}>
                <rect width={`${Math.round(100 / progress)}%`} {...tile} />
              </svg>
            )}
            <Bar class="nine-tile" from={from} to={from + width} {...tile} />
            <Text x={from + width / 2} y={38} class="nine-digit">
              9
            </Text>
            <Text x={from + width / 2} y={86} class="plot-strong">
              {downtime}
            </Text>
          </g>
        );
      })}
      <Text x={0.5} y={104}>
        Yearly downtime that each nine allows
      </Text>
    </svg>
  );
}

interface DurationSliderProps {
  readonly label: string;
  readonly stops: readonly number[];
  readonly hours: number;
  readonly onChange: (hours: number) => void;
}

function DurationSlider({ label, stops, hours, onChange }: DurationSliderProps): VNode {
  return (
    <Slider
      name={label}
      max={stops.length - 1}
      value={stops.findIndex((stop) => stop >= hours)}
      text={formatMeanTime(hours)}
      onInput={(index) => onChange(stops[index] ?? hours)}
    />
  );
}

/** Shows how the MTBF and the MTTR determine a year's outages and the number of nines. */
export function UptimeStrip({
  id,
  initial,
}: {
  readonly id: string;
  readonly initial: InitialSettings<UptimeSettings>;
}): VNode {
  const [settings, setSettings] = useTextSettings(id, initial, (named) => named);
  const year = uptimeYearOf(settings);
  return (
    <PictureFrame
      id={id}
      name={`Uptime over a year, with ${formatMeanTime(year.mttr)} for each repair`}
      picture={
        <Canvas mode="still" description={year.description}>
          <YearStrip {...year} />
          <Nines {...year} />
        </Canvas>
      }
      verdicts={[
        { ...availabilityVerdictOf(year.unavailability), text: `${year.formula} available` },
      ]}
      lesson={year.lesson}
    >
      <DurationSlider
        label="Time between failures"
        stops={MTBF_STOPS}
        hours={year.mtbf}
        onChange={(mtbf) => setSettings({ ...settings, mtbf })}
      />
      <DurationSlider
        label="Time to repair"
        stops={MTTR_STOPS}
        hours={year.mttr}
        onChange={(mttr) => setSettings({ ...settings, mttr })}
      />
    </PictureFrame>
  );
}
