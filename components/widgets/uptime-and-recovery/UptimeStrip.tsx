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
import { percent } from '../../shared/rendering/percent.ts';
import { Canvas } from '../../simulation/diagram/parts/Canvas.tsx';
import { PictureFrame } from '../../shared/controls/CaseFrame.tsx';
import { Slider } from '../../shared/controls/Slider.tsx';
import { Arrow, Bar, Bracket, Text } from '../../shared/controls/plot/marks.tsx';
import { useTextSettings } from '../../shared/controls/use-text-settings.ts';

function YearStrip({ mtbf, outages }: UptimeYear): VNode {
  const start = outages[Math.floor(outages.length / 5)]?.to ?? 0;
  const end = start + mtbf / HOURS_PER_YEAR;
  const { from = 0, to = 0 } = outages.findLast((outage) => outage.from < 0.8) ?? {};
  const repair = (from + to) / 2;
  return (
    <svg class="plot" height="156">
      <Text x={0} y={18} anchor="start">
        Outages not to scale
      </Text>
      <g data-tone="online">
        <Text x={(start + Math.min(1, end)) / 2} y={38}>
          MTBF
        </Text>
        <Bracket from={start} to={end} y={46} depth={6} />
        <Bar class="uptime-year" from={0} to={1} y={62} height={64} rx={8} />
      </g>
      <g data-tone="failed">
        <Text x={repair} y={18}>
          MTTR
        </Text>
        <Arrow x={repair} y={25} tip={53} />
        {outages.map((outage, index) => (
          <Bar key={index} class="uptime-outage" {...outage} y={57} height={74} />
        ))}
      </g>
      {['Jan', 'Apr', 'Jul', 'Oct'].map((month, quarter) => (
        <Text key={month} x={quarter / 4} y={148} anchor="start">
          {month}
        </Text>
      ))}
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
  readonly initial: UptimeSettings;
}): VNode {
  const [settings, setSettings] = useTextSettings(id, initial, (named) => named);
  const year = uptimeYearOf(settings);
  return (
    <PictureFrame
      id={id}
      name="Uptime over a year"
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
        label="Time between failures (MTBF)"
        stops={MTBF_STOPS}
        hours={year.mtbf}
        onChange={(mtbf) => setSettings({ ...settings, mtbf })}
      />
      <DurationSlider
        label="Time to repair (MTTR)"
        stops={MTTR_STOPS}
        hours={year.mttr}
        onChange={(mttr) => setSettings({ ...settings, mttr })}
      />
    </PictureFrame>
  );
}
