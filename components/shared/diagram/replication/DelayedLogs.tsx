import type { VNode } from 'preact';
import { describeCount } from '#helpers';
import type { DiskView, Fraction, LogBatchView, LogStreamView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { percent } from '../../rendering/percent.ts';
import { ChangeItem } from '../parts/logs/Changes.tsx';
import { Label } from '../parts/Part.tsx';
import { Disk } from '../parts/storage/Disk.tsx';

/** The width of the word "deletion", in `em`. */
const MARKER_WIDTH = 4.2;

/** Returns the part of the queue from which a deleted mailbox can be recovered, once replay has stopped. */
const usableFromOf = ({ state, usable, purges }: LogStreamView): Fraction | undefined =>
  state === 'stopped' && usable > 0 ? (purges[0] ?? 0) : undefined;

function DeletionMarker({ x, hasLabel }: { x: Fraction; hasLabel: boolean }): VNode {
  return (
    <svg class="deletion-marker" data-term="deletion log" x={percent(x)}>
      <line y2="100%" />
      <svg y="50%">
        <ChangeItem kind="deletion" />
      </svg>
      {hasLabel && (
        <text dx={`${(-MARKER_WIDTH * x).toFixed(2)}em`} dy="-0.35em">
          deletion
        </text>
      )}
    </svg>
  );
}

interface DelayedLogsProps {
  readonly disk: DiskView;
  readonly stream: LogStreamView;
  /** True if the belt arrives from the right. */
  readonly isMirrored: boolean;
}

/** Draws a standby's logs on a time axis. Each moves away from the belt until its replay lag has passed. */
export const DelayedLogs = memo(({ disk, stream, isMirrored }: DelayedLogsProps): VNode => {
  const { batches, purges, usable, waiting, ages } = stream;
  const usableFrom = usableFromOf(stream);
  const logs = describeCount(waiting, 'log');
  const xOf = (position: Fraction): Fraction => (isMirrored ? 1 - position : position);
  const tileOf = ({ from, to }: LogBatchView): string =>
    `M${xOf(from)} 0H${xOf(to)}V1H${xOf(from)}z`;
  const anchorOf = (x: Fraction): string => (x < 0.5 ? 'start' : 'end');
  return (
    <Disk
      disk={disk}
      note={
        <span class="queue-length" data-term="replay queue">
          <Label full={`${logs} waiting to replay`} short={`${logs} to replay`} />
        </span>
      }
    >
      <svg class="delayed-logs" aria-hidden="true">
        <svg viewBox="0 0 1 1" preserveAspectRatio="none" data-term="replay queue">
          <path class="log-box" data-state="safe" d={batches.map(tileOf).join('')} />
        </svg>
        <line x2="100%" y1="100%" y2="100%" />
        {usableFrom === undefined &&
          ages.map(({ position, label }) => (
            <text
              key={label}
              x={percent(xOf(position))}
              y="100%"
              dy="1.1em"
              text-anchor={anchorOf(xOf(position))}
            >
              {label}
            </text>
          ))}
        {usableFrom !== undefined && (
          <>
            <g class="usable-logs" data-term="usable log">
              <rect
                x={percent(isMirrored ? 0 : usableFrom)}
                width={percent(1 - usableFrom)}
                height="100%"
              />
            </g>
            <text class="usable-count" y="100%" text-anchor={anchorOf(xOf(1))}>
              {[describeCount(usable, 'log'), 'before the deletion'].map((line) => (
                <tspan key={line} x={percent(xOf(1))} dy="1.1em">
                  {line}
                </tspan>
              ))}
            </text>
          </>
        )}
        {purges.map((position, index) => (
          <DeletionMarker
            key={index}
            x={xOf(position)}
            hasLabel={index === 0 && usableFrom === undefined}
          />
        ))}
      </svg>
    </Disk>
  );
});
