import type { VNode } from 'preact';
import { formatElapsedClockTime, describeDuration } from '#model';
import type { Milliseconds } from '#model';
import { findOutages } from '#presentation';
import type { Frame } from '#presentation';
import type { SimulationView } from '#stores';
import { StateIcon } from '../diagram/StateIcon.tsx';
import { memo } from '../diagram/memo.ts';
import { ReplicaStatus } from './ReplicaStatus.tsx';
import { SERVICE_STATUS_LABELS } from './service-status-labels.ts';

const DAY_MS: Milliseconds = 86_400_000;

interface Downtime {
  readonly outage: Milliseconds;
  /** True if `outage` is the total of several outages. */
  readonly isTotal?: boolean;
}

/** Returns the total downtime up to the playback position, rounded to whole seconds. */
export function downtimeSoFar({ narratedRun, cursor }: SimulationView): Downtime {
  const outages = findOutages(narratedRun.timeline.service).filter(({ from }) => from <= cursor);
  const total = outages.reduce((sum, { from, to }) => sum + Math.min(to, cursor) - from, 0);
  return { outage: Math.round(total / 1_000) * 1_000, isTotal: outages.length > 1 };
}

interface StatusBarProps extends Downtime {
  readonly frame: Frame;
  /** True if the service is down and will not recover automatically. */
  readonly needsManualRecovery: boolean;
}

/** Describes the service state. */
function describeServiceStatus(
  { displayedService, clients, identity }: Frame,
  isSplit: boolean,
): Pick<NonNullable<Frame['databases']>, 'tone' | 'status'> {
  const { tone, label } = SERVICE_STATUS_LABELS[isSplit ? 'down' : displayedService];
  if (isSplit) return { tone, status: ['Split-brain', 'two partitions are active'] };
  return { tone, status: [`${clients.count > 0 ? 'Mail' : identity.name} is ${label}`, ''] };
}

/** Shows the service state and the downtime so far. */
export const StatusBar = memo(
  ({ frame, outage, isTotal = false, needsManualRecovery }: StatusBarProps): VNode => {
    if (frame.replicas) return <ReplicaStatus {...{ frame, isTotal, needsManualRecovery }} />;
    const { service, databases } = frame;
    const isUnavailable = service === 'down' || service === 'coming-back';
    const isSplit = frame.isSplit && !isUnavailable;
    const hasOutage = outage > 0 || isUnavailable;
    const { tone, status: label } = databases ?? describeServiceStatus(frame, isSplit);
    return (
      <div
        class="status"
        data-tone={tone}
        data-has-outage={hasOutage}
        data-has-detail={Boolean(databases)}
      >
        <StateIcon tone={tone} />
        <p>
          <b>{label[0]}</b>
          {label[1] && <span>{label[1]}</span>}
        </p>
        {hasOutage && (
          <p class="outage">
            <span>{isTotal ? 'Total downtime' : 'Downtime'}</span>{' '}
            <b>{outage < DAY_MS ? formatElapsedClockTime(outage, 0) : describeDuration(outage)}</b>
          </p>
        )}
      </div>
    );
  },
);
