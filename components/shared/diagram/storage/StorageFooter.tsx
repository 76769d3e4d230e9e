import type { VNode } from 'preact';
import type { MailView } from '#presentation';
import { StateIcon } from '../../controls/StateIcon.tsx';
import { memo } from '../../rendering/memo.ts';
import { Tally } from '../parts/logs/DataLoss.tsx';
import { Legend } from '../parts/Legend.tsx';

interface StorageFooterProps extends Pick<MailView, 'lost' | 'late'> {
  readonly isRolledForward: boolean;
  readonly hasLegend: boolean;
  readonly traffic: 'server' | 'cluster';
}

/** Shows the effect of an outage on mail once it is known, and the legend until then. */
export const StorageFooter = memo(
  ({ lost, late, isRolledForward, hasLegend, traffic }: StorageFooterProps): VNode | null => {
    if (lost + late > 0)
      return (
        <div class="data-loss">
          {isRolledForward && <b class="if-wide">Backup restored, logs replayed:</b>}
          <Tally kind="message" count={lost > 0 ? 0 : late} fate="at-risk" outcome="delayed" />
          <Tally kind="message" count={lost} fate="lost" outcome="lost" />
          {lost === 0 && <span class="nothing-lost">✓ none lost</span>}
        </div>
      );
    if (!hasLegend) return null;
    return (
      <Legend traffic={traffic}>
        {(['online', 'pending', 'failed', 'offline'] as const).map((tone) => (
          <span key={tone}>
            <StateIcon tone={tone} />
            {tone}
          </span>
        ))}
      </Legend>
    );
  },
);
