import type { VNode } from 'preact';
import { describeCount } from '#helpers';
import { HOUR, describeRoughly } from '#model';
import type { ReplayLagPicture } from '#widgets/replication-limits/index.ts';
import { DiskShape, Drawing, Line, ServerShape } from '../../shared/design-picture/shapes.tsx';
import { useGlide } from '../../shared/controls/use-glide.ts';
import { ChangeItem } from '../../shared/diagram/parts/logs/Changes.tsx';
import { LogBox } from '../../shared/diagram/parts/logs/LogBox.tsx';
import { SIZE, Tile, indexesBelow, type SweepDrawingProps } from './marks.tsx';

interface DatabaseProps {
  readonly x: number;
  readonly y: number;
  readonly label: string;
  /** Undefined if the drawing has no deletion. */
  readonly hasKim: boolean | undefined;
}

function Database({ x, y, label, hasKim }: DatabaseProps): VNode {
  return (
    <g transform={`translate(${x} ${y})`}>
      <DiskShape
        x={-50}
        y={0}
        width={100}
        height={48}
        label={label}
        hasContents={hasKim !== undefined}
      />
      {hasKim !== undefined && (
        <Tile
          x={-44}
          y={22}
          width={88}
          height={17}
          tone={hasKim ? 'online' : 'failed'}
          label={hasKim ? '✓ Kim: intact' : '✕ Kim: deleted'}
          isSolid
        />
      )}
    </g>
  );
}

/** The queue has one tile for each hour of logs, and is as long as the longest lag. */
const QUEUE = { left: 48, top: 107, height: 24, pitch: 10, hours: 24 } as const;
const MIDDLE = QUEUE.top + QUEUE.height / 2;
const xOf = (hour: number): number => QUEUE.left + hour * QUEUE.pitch;
const INSET = { x: 136, y: 94, width: 208, height: 54, rows: 3, pitch: 11.8 } as const;

/** Draws less than an hour of logs to scale, and then magnified, so that each log can be seen. */
function HeldBackLogs({ count, hours }: { count: number; hours: number }): VNode {
  const { rows, pitch, ...frame } = INSET;
  const { left, top, height } = QUEUE;
  return (
    <>
      <path
        class="log-box queued-hours"
        data-state="safe"
        d={`M${left} ${top}H${xOf(hours)}v${height}H${left}z`}
      />
      <path class="line-shape idle-wire" d={`M${left + 1} ${top - 2}v-6H${frame.x}`} />
      <rect class="magnified-logs" rx="4" {...frame} />
      <text class="route-note" x={frame.x + frame.width / 2} y={frame.y + 13}>
        {`The newest ${count} logs always wait`}
      </text>
      {indexesBelow(count).map((log) => {
        const x = frame.x + 4 + (Math.floor(log / rows) + 0.5) * pitch;
        const y = frame.y + frame.height - 4 - (log % rows) * 10.5;
        return (
          <LogBox key={log} state="safe" transform={`translate(${x.toFixed(1)} ${y}) scale(0.2)`} />
        );
      })}
    </>
  );
}

/** Draws the hours of logs in the queue, with the deletion if it is still among them. */
function QueuedHours({ hours, deletedAfter }: { hours: number; deletedAfter: number }): VNode {
  const { top, height, pitch } = QUEUE;
  const tiles = indexesBelow(Math.round(hours)).map(
    (hour) => `M${xOf(hour)} ${top}h${pitch}v${height}h-${pitch}z`,
  );
  const x = xOf(deletedAfter);
  return (
    <>
      <path class="log-box queued-hours" data-state="safe" d={tiles.join('')} />
      {hours > deletedAfter && (
        <>
          <Tile x={x - 1.5} y={top} width={3} height={height} tone="failed" isSolid />
          <ChangeItem kind="deletion" place={`${x} ${top + height / 2}`} />
          <text x={x - 10} y={top - 5} text-anchor="start" data-variant="failed">
            The deletion is still in the queue
          </text>
        </>
      )}
    </>
  );
}

/** Draws the replay queue inside STANDBY as one row, whose length is the replay lag. */
export function ReplayLagDrawing({
  picture,
  isImmediate,
  isPreview,
}: SweepDrawingProps<ReplayLagPicture>): VNode {
  const { replayedAfter, noticedAfter, replayQueue } = picture;
  const hours = useGlide(replayedAfter, isImmediate);
  const hasKim = hours > noticedAfter;
  const isMagnified = hours < 1 && replayedAfter < 1;
  // The database needs room inside STANDBY.
  const end = xOf(Math.max(2.5, hours));
  const lag = describeRoughly(replayedAfter * HOUR);
  const queue = describeCount(replayQueue, 'log');
  const place = hasKim ? 'is still in the queue' : 'has been replayed';
  const note = hasKim ? ['Activating STANDBY', 'replays the deletion'] : ['The deletion', place];
  const deletion = isPreview ? '' : ` The deletion ${place}.`;
  return (
    <Drawing {...SIZE} description={`A lag of ${lag} keeps ${queue} in the queue.${deletion}`}>
      <Database x={54} y={2} label="SERVER1" hasKim={isPreview ? undefined : false} />
      <ServerShape x={28} y={66} width={329} height={148} label="STANDBY" isActive={false} />
      <Line
        path={`M14 48V${MIDDLE - 6}q0 6 6 6H${QUEUE.left - 2}`}
        arrow="right"
        variant="active"
      />
      <text x="19" y="59.5" text-anchor="start" data-variant="active">
        copy
      </text>
      <g text-anchor="end" transform="translate(350)">
        <text class="sweep-sign" y="28">
          Lag: {lag}
        </text>
        <text y="43">{queue} waiting to replay</text>
      </g>
      {isMagnified ? (
        <HeldBackLogs count={replayQueue} hours={replayedAfter} />
      ) : (
        <QueuedHours hours={hours} deletedAfter={isPreview ? Infinity : noticedAfter} />
      )}
      <g transform={`translate(0 ${QUEUE.top + QUEUE.height + 13})`}>
        <text x={QUEUE.left - 8} text-anchor="start">
          now
        </text>
        {end > xOf(5) && (
          <text x={end} text-anchor="end">
            {lag}
          </text>
        )}
        <text x={end + 19} text-anchor="start" data-variant="active">
          replay
        </text>
      </g>
      <Line
        path={`M${xOf(hours) + 2} ${MIDDLE}H${end + 7}q6 0 6 6V159`}
        arrow="down"
        variant="active"
      />
      <Database x={end + 13} y={161} label="Database" hasKim={isPreview ? undefined : hasKim} />
      {/* The note stands on the side that has room. */}
      <g transform={`translate(${end + (end > SIZE.width / 2 ? -104 : 130)} 182)`}>
        {!isPreview &&
          note.map((line, index) => (
            <text key={line} y={index * 14} data-variant="failed">
              {line}
            </text>
          ))}
      </g>
    </Drawing>
  );
}
