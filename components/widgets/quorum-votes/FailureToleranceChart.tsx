import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { describeCount } from '#helpers';
import {
  maxSequentialFailures,
  maxSimultaneousFailures,
  QUORUM_PRODUCTS,
  type QuorumProductId,
} from '#widgets/quorum-votes/index.ts';
import { NODE_COUNTS } from './quorum-controller.ts';

const withArticle = (noun: string): string => `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;

/** The height in pixels of one bar segment (one tolerated failure). */
const STEP = 8;
/** The height in pixels of the whole chart. */
const HEIGHT = 56;

interface FailureToleranceChartProps {
  readonly nodeCount: number;
  readonly product: QuorumProductId;
  readonly onSelect: (nodeCount: number) => void;
}

interface FailureTolerance {
  readonly count: number;
  readonly withoutWitness: number;
  readonly withWitness: number;
}

function ToleranceBars({ withoutWitness, withWitness }: FailureTolerance): VNode {
  const steps = Array.from({ length: Math.max(withoutWitness, withWitness) }, (_, step) => step);
  return (
    <svg width="24" height={HEIGHT} viewBox={`0 0 24 ${HEIGHT}`} aria-hidden="true">
      {steps.map((step) => (
        <rect
          key={step}
          x="1"
          y={HEIGHT - 6 - step * STEP}
          width="22"
          height="5"
          rx="1.5"
          data-witnessed={step >= withoutWitness}
        />
      ))}
    </svg>
  );
}

/** Renders a phrase such as "1 failure without a witness, or 2 with a witness". */
function survivedFailures(
  withoutWitness: number,
  withWitness: number,
  witnessName?: string,
): VNode {
  const witness = witnessName && withArticle(witnessName);
  return (
    <>
      <b>{withoutWitness}</b> {withoutWitness === 1 ? 'failure' : 'failures'}
      {witness &&
        (withWitness === withoutWitness ? (
          `, with or without ${witness}`
        ) : (
          <>
            {' '}
            without {witness}, or <b>{withWitness}</b> with {witness}
          </>
        ))}
    </>
  );
}

/** Charts how many failures one to eight nodes survive, with and without a witness. */
export function FailureToleranceChart({
  nodeCount,
  product,
  onSelect,
}: FailureToleranceChartProps): VNode {
  const tolerances = useMemo(
    () =>
      NODE_COUNTS.map((count) => ({
        count,
        withoutWitness: maxSequentialFailures({ servers: count, hasWitness: false, product }),
        withWitness: maxSequentialFailures({ servers: count, hasWitness: true, product }),
      })),
    [product],
  );
  const { withoutWitness = 0, withWitness = 0 } = tolerances[nodeCount - 1] ?? {};
  const isNoBetter =
    withoutWitness > 0 && withoutWitness === tolerances[nodeCount - 2]?.withoutWitness;
  const simultaneousFailures = (hasWitness: boolean): number =>
    maxSimultaneousFailures({ servers: nodeCount, hasWitness, product });
  const { hasDynamicQuorum, hasTwoNodeMode, witness } = QUORUM_PRODUCTS[product];
  const witnessName = witness?.toLowerCase();
  return (
    <div
      class="tolerance-chart"
      role="group"
      aria-label="Node failures that the cluster can survive"
    >
      <p>
        <b>Node failures that the cluster can survive</b>
        <br />
        {hasDynamicQuorum ? 'If nodes fail one at a time, a' : 'A'} cluster with{' '}
        {describeCount(nodeCount, 'node')} survives{' '}
        {survivedFailures(withoutWitness, withWitness, witnessName)}
        {!witnessName && isNoBetter && `, the same as a cluster with ${nodeCount - 1} nodes`}.
        {hasTwoNodeMode &&
          nodeCount === 2 &&
          ' Without the device, it needs Corosync’s “two_node” option.'}
        {hasDynamicQuorum && (
          <>
            {' '}
            If they fail at the same time, it survives{' '}
            {survivedFailures(simultaneousFailures(false), simultaneousFailures(true), witnessName)}
            .
          </>
        )}
      </p>
      {tolerances.map((tolerance) => (
        <button
          key={tolerance.count}
          type="button"
          aria-pressed={tolerance.count === nodeCount}
          aria-label={`${tolerance.count}-node cluster: survives ${describeCount(tolerance.withoutWitness, 'failure')}${witnessName ? `, or ${tolerance.withWitness} with ${withArticle(witnessName)}` : ''}`}
          onClick={() => onSelect(tolerance.count)}
        >
          <ToleranceBars {...tolerance} />
          {tolerance.count}
        </button>
      ))}
    </div>
  );
}
