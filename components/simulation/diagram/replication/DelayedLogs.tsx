import type { VNode } from 'preact';
import { describeCount, formatCount } from '#model';
import type { DiskView, Fraction, LogBatchView, LogStreamView } from '#presentation';
import { memo } from '../../../shared/rendering/memo.ts';
import { Disk } from '../parts/Disk.tsx';
import { percent } from '../../../shared/rendering/percent.ts';
import { Label } from '../parts/Part.tsx';

const batchesPath = (batches: readonly LogBatchView[]): string =>
  batches.map(({ from, to }) => `M0 ${from}H1V${to}H0z`).join('');

interface MarkerProps {
  readonly kind: 'deletion' | 'usable';
  readonly position: Fraction;
  readonly text: string;
}

/** Draws a label on the stack, offset so that it never overhangs either end. */
function Marker({ kind, position, text }: MarkerProps): VNode {
  const top = Math.round(-130 * position) / 100;
  return (
    <svg class="stack-marker" data-term={`${kind} log`} y={percent(position)}>
      <rect y={`${top}em`} width="100%" height="1.3em" rx="3" />
      <text x="50%" y={`${top}em`} dy="1em">
        {text}
        {kind === 'usable' && <tspan class="if-wide"> can replay</tspan>}
      </text>
    </svg>
  );
}

/** Draws a standby's log disk as a stack, in which each log sinks until its replay lag has passed. */
export const DelayedLogs = memo(
  ({ disk, stream }: { disk: DiskView; stream: LogStreamView }): VNode => {
    const { batches, purges, usable, waiting, ages, state } = stream;
    const marksUsable = state === 'stopped' && usable > 0;
    return (
      <Disk
        disk={disk}
        note={
          <Label full={`${describeCount(waiting, 'log')} waiting`} short={formatCount(waiting)} />
        }
      >
        <span class="delayed-logs" data-term="replay queue" data-motion={state} aria-hidden="true">
          <span>
            {ages.map((age) => (
              <i key={age}>{age}</i>
            ))}
          </span>
          <svg>
            <svg viewBox="0 0 1 1" preserveAspectRatio="none">
              <path d={batchesPath(batches)} />
              {marksUsable && (
                <path
                  class="usable-logs"
                  d={batchesPath(batches.filter(({ from }) => from >= (purges[0] ?? 0)))}
                />
              )}
            </svg>
            {marksUsable && <Marker kind="usable" position={1} text={`✓ ${formatCount(usable)}`} />}
            {purges.map((position, index) => (
              <Marker key={index} kind="deletion" position={position} text="deletion" />
            ))}
          </svg>
        </span>
      </Disk>
    );
  },
);
