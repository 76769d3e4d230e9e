import type { VNode } from 'preact';
import type { Frame, DisplayStatus } from '#presentation';
import { StateIcon } from '../diagram/StateIcon.tsx';
import { withNonBreakingUnits } from '../diagram/non-breaking-units.ts';

export interface FinalReplicaStatus {
  readonly tone: DisplayStatus;
  readonly label: readonly [string, string];
}

interface StatusProps {
  readonly frame: Frame;
  /** True if writes are unavailable and will not recover automatically. */
  readonly needsManualRecovery: boolean;
  /** True if the downtime is the total of several outages. */
  readonly isTotal?: boolean;
  /** The outcome of a finished run, shown instead of the live status. */
  readonly finalStatus?: FinalReplicaStatus | null;
}

/** Shows whether the databases accept writes and how long the outage has lasted. */
export function ReplicaStatus({
  frame,
  needsManualRecovery,
  isTotal,
  finalStatus,
}: StatusProps): VNode | null {
  const { replicas } = frame;
  if (!replicas) return null;
  const { takesWrites, outage } = replicas;
  const { tone, label } = finalStatus ?? {
    tone: takesWrites ? 'online' : 'failed',
    label: replicas.status,
  };
  const outageLabel = needsManualRecovery ? 'Downtime' : 'Unable to write';
  return (
    <div class="status" data-tone={tone} data-has-detail data-has-outage={outage !== ''}>
      <StateIcon tone={tone} />
      <p>
        <b>{label[0]}</b>
        <span>{label[1]}</span>
      </p>
      {outage !== '' && (
        <p class="outage">
          <span>{isTotal ? 'Total downtime' : outageLabel}</span>{' '}
          <b>{withNonBreakingUnits(outage)}</b>
        </p>
      )}
    </div>
  );
}
