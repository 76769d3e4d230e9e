import type { VNode } from 'preact';
import type { PendingOperationProgressView } from '#presentation';

const DOT_SPACING = 13;
const BAR_WIDTH = 80;

/** Shows the progress towards a timeout or threshold, as dots or as a bar. */
export function WaitProgress({
  operation,
}: {
  readonly operation: PendingOperationProgressView;
}): VNode {
  const { completed, total, label, isDiscrete } = operation;
  return (
    <p class="count">
      <svg width={isDiscrete ? total * DOT_SPACING : BAR_WIDTH} height="16" aria-hidden="true">
        {isDiscrete ? (
          Array.from({ length: total }, (_, index) => (
            <circle
              key={index}
              cx={index * DOT_SPACING + 5}
              cy="8"
              r="4"
              data-done={index < completed}
            />
          ))
        ) : (
          <>
            <rect x="1" y="5" width={BAR_WIDTH - 2} height="6" rx="3" />
            <rect
              x="1"
              y="5"
              width={((BAR_WIDTH - 2) * completed) / total}
              height="6"
              rx="3"
              data-done
            />
          </>
        )}
      </svg>
      {label}
    </p>
  );
}
