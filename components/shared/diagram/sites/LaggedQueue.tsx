import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { describeCount } from '#helpers';
import type { LaggedQueueView } from '#presentation';
import { percent } from '../../rendering/percent.ts';
import { ChangeItem } from '../parts/logs/Changes.tsx';
import { DiagramModeContext } from '../parts/Part.tsx';

/** The number of rows of database copies that the queue covers. `LaggedQueue.css` has its height. */
export const LAGGED_QUEUE_ROWS = 2;

/** Draws the logs that a lagged copy has yet to replay, with the newest on the left. */
export function LaggedQueue({ length, extent, deletion }: LaggedQueueView): VNode {
  const isCompact = useContext(DiagramModeContext) === 'compact';
  return (
    <div class="lagged-queue" data-term="replay queue">
      <span>{isCompact ? 'Queue' : 'Replay queue'}</span>{' '}
      <svg aria-hidden="true">
        <rect width="100%" height="100%" />
        <line x2={percent(extent)} y1="50%" y2="50%" />
        {deletion !== null && (
          <svg data-term="deletion log" x={percent(deletion)} y="50%">
            <ChangeItem kind="deletion" />
          </svg>
        )}
      </svg>
      <b>{describeCount(length, 'log')}</b>
    </div>
  );
}
