import type { VNode } from 'preact';
import { fitsOneRow, type Frame, type HeartbeatPairView } from '#presentation';
import { percent } from '../../../rendering/percent.ts';
import { centresOf } from '../frame-queries.ts';

/** A heart of 12 × 12, as on the network's cables. */
const heartAt = (x: number, y = 0): string => `M${x + 6} ${y + 12}c-11-8-4-14 0-9c4-5 11 1 0 9z`;

/** Higher thresholds are given only as a number. */
const MAX_HEARTS = 30;
const HEART_PITCH = 14;

/** Counts the missed heartbeats, with a hollow heart for each and a dot for each that is still allowed. */
export function MissedHearts(props: { frame: Frame; hasExpired: boolean }): VNode {
  const [worst] = props.frame.heartbeats.toSorted((a, b) => a.missed - b.missed);
  const limit = worst?.limit ?? 0;
  const missed = props.hasExpired ? limit : (worst?.missed ?? 0);
  const places = Array.from({ length: limit }, (_, index) => index * HEART_PITCH);
  return (
    <>
      {limit <= MAX_HEARTS && (
        <svg class="missed-hearts" viewBox={`-1 0 ${limit * HEART_PITCH} 13`} aria-hidden="true">
          <path
            d={places
              .slice(0, missed)
              .map((x) => heartAt(x))
              .join('')}
          />
          <path
            d={places
              .slice(missed)
              .map((x) => `M${x + 6} 7h0`)
              .join('')}
          />
        </svg>
      )}
      <i>{`${missed} of ${limit} missed`}</i>
    </>
  );
}

interface MeshProps {
  readonly frame: Frame;
  readonly pairs: readonly HeartbeatPairView[];
}

/** Joins every pair of servers from below, if they stand in one row. A silent pair has a hollow heart. */
export function HeartbeatMesh({ frame, pairs }: MeshProps): VNode | null {
  if (!fitsOneRow(frame)) return null;
  const { nodes } = frame;
  const { centreOf, slot } = centresOf(frame);
  const arcs = pairs.map(({ nodes: ends, isHeard }) => {
    const [left = 0, right = 0] = ends
      .map((index) => centreOf(nodes[index]?.id ?? ''))
      .toSorted((a, b) => a - b);
    const span = Math.round((right - left) / slot);
    // A longer arc is deeper, and starts further out, so that it passes around the shorter ones.
    const inset = (0.2 - 0.1 * span) * slot;
    const depth = span / Math.max(1.5, nodes.length - 1);
    return { from: left + inset, to: right - inset, depth, isHeard };
  });
  return (
    <svg class="heartbeat-mesh" aria-hidden="true">
      <svg viewBox="0 0 1 1" preserveAspectRatio="none">
        {arcs.map(({ from, to, depth, isHeard }, index) => (
          <path key={index} data-heard={isHeard} d={`M${from} 0V${depth}H${to}V0`} />
        ))}
      </svg>
      {arcs.map(({ from, to, depth, isHeard }, index) => (
        <svg key={index} x={percent((from + to) / 2)} y={percent(depth)} data-heard={isHeard}>
          <path d={heartAt(-6, -6)} transform="scale(1.5)" />
        </svg>
      ))}
    </svg>
  );
}
