import type { VNode } from 'preact';
import { describeCount } from '#helpers';
import type { SlowLinkPicture } from '#widgets/replication-limits/index.ts';
import { Drawing, Line, ServerShape } from '../../shared/design-picture/shapes.tsx';
import { Belt } from '../../shared/diagram/parts/logs/Belt.tsx';
import { LogBox } from '../../shared/diagram/parts/logs/LogBox.tsx';
import { SIZE, Tile, indexesBelow, type SweepDrawingProps } from './marks.tsx';

const FLOOR = 112;
const LOG_PITCH = 24;
const ROW_HEIGHT = 16;
/** The pile has a layer for every so many logs. */
const PILE = { x: 128, width: 50, layer: 3.4, logsPerLayer: 30 } as const;

interface MinuteOfLogsProps {
  readonly x: number;
  readonly count: number;
  readonly direction: 'in' | 'out';
}

/** Draws the logs that join or leave the copy queue in one minute. */
function MinuteOfLogs({ x, count, direction }: MinuteOfLogsProps): VNode {
  // The belt has room for three logs in a row.
  const columns = Math.min(count, direction === 'in' ? 4 : 3);
  const top = -ROW_HEIGHT * Math.ceil(count / columns);
  return (
    <g data-flow={direction} transform={`translate(${x} ${FLOOR})`}>
      <text class="sweep-sign" y={top - 26}>
        {count} {direction}
      </text>
      <text y={top - 11}>each minute</text>
      {indexesBelow(count).map((log) => (
        <LogBox
          key={log}
          state="at-risk"
          transform={`translate(${((log % columns) - (columns - 1) / 2) * LOG_PITCH} ${-ROW_HEIGHT * Math.floor(log / columns)}) scale(0.42)`}
        />
      ))}
    </g>
  );
}

function QueuePile({ count }: { readonly count: number }): VNode {
  const { x, width, layer, logsPerLayer } = PILE;
  const layers = Math.round(count / logsPerLayer);
  const fronts = indexesBelow(layers).map(
    (index) => `M${x + (index % 2)} ${FLOOR - index * layer}h${width}v-${layer}h-${width}z`,
  );
  return (
    <>
      <g class="log-box" data-state="at-risk">
        <path class="box-front" d={fronts.join('')} />
      </g>
      <g transform={`translate(${x + width / 2} ${FLOOR - Math.max(layers, 4) * layer - 4})`}>
        <text y="-13">{describeCount(count, 'log')}</text>
        <text>in the queue</text>
      </g>
    </>
  );
}

const chartXOf = (hour: number): number => 34 + (hour - 9) * 26.5;
const chartYOf = (logs: number): number => 198 - logs * 0.13;
const chartPointsOf = (queue: SlowLinkPicture['queue']): string =>
  queue.map(([hour, logs]) => [chartXOf(hour), chartYOf(logs)]).join(' ');

/** Charts the copy queue over one day. A bar marks the logs that the site failure loses. */
function QueueChart({ hour, logsLost, queue, workingDay }: SlowLinkPicture): VNode {
  const [x, y, floor] = [chartXOf(hour), chartYOf(logsLost), chartYOf(0)];
  const [from, to] = [chartXOf(workingDay.from), chartXOf(workingDay.to)];
  const peak = Math.max(...queue.map(([, logs]) => logs));
  return (
    <>
      <rect class="working-day" x={from} y="130" width={to - from} height={floor - 130} />
      <text x={from + 5} y="144" text-anchor="start" data-variant="active">
        Office hours: slow link
      </text>
      <text x={to + 8} y={chartYOf(peak) + 3} text-anchor="start">
        Peak: {describeCount(peak, 'log')}
      </text>
      <path class="line-shape idle-wire" d={`M${chartPointsOf(queue)}`} />
      <polygon
        class="sweep-area"
        points={`${chartPointsOf(queue.filter(([at]) => at < hour))} ${x},${y} ${x},${floor}`}
      />
      <Line path={`M12 ${floor}H348`} />
      {[9, 11, 13, 15, 17, 19].map((tick) => (
        <text key={tick} class="route-note" x={chartXOf(tick)} y={floor + 14}>
          {String(tick).padStart(2, '0')}:00
        </text>
      ))}
      <Tile
        x={x - 3}
        y={y - 3}
        width={6}
        height={floor - y + 6}
        tone={logsLost > 0 ? 'failed' : 'online'}
        isSolid
      />
    </>
  );
}

/** Draws the logs that join and leave the copy queue just before the site fails, above the day's chart. */
export function SlowLinkDrawing({ picture }: SweepDrawingProps<SlowLinkPicture>): VNode {
  const { hour, logsLost, workingDay, closedPerMinute, copiedPerMinute } = picture;
  return (
    <Drawing
      {...SIZE}
      description={`At ${hour}:00, SERVER1 closes ${describeCount(closedPerMinute, 'log')} a minute, and the link carries ${copiedPerMinute}. The copy queue holds ${describeCount(logsLost, 'log')}. It grows until ${workingDay.to}:00, and then shrinks.`}
    >
      <ServerShape x={4} y={5} width={192} height={114} label="SERVER1" isActive />
      <rect class="server-bay" x="7" y="29" width="186" height="87" rx="2.5" />
      <MinuteOfLogs x={58} count={closedPerMinute} direction="in" />
      <Line path={`M109 ${FLOOR - 7}h14`} arrow="right" variant="active" />
      <QueuePile count={logsLost} />
      <ServerShape x={274} y={5} width={83} height={114} label="STANDBY" isActive={false} />
      <Belt link="running" x={186} y={FLOOR + 3} width={98} height={1} />
      <MinuteOfLogs x={235} count={copiedPerMinute} direction="out" />
      <LogBox state="safe" transform={`translate(316 ${FLOOR}) scale(0.8)`} />
      <QueueChart {...picture} />
    </Drawing>
  );
}
