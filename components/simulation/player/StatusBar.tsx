import type { VNode } from 'preact';
import { formatElapsedClockTime, describeDuration } from '#model';
import type { Milliseconds } from '#model';
import { findOutages } from '#presentation';
import type { StorageGroupCopyView, Frame } from '#presentation';
import type { SimulationView } from '#stores';
import { StateIcon } from '../diagram/StateIcon.tsx';
import { memo } from '../diagram/memo.ts';
import { ReplicaStatus } from './ReplicaStatus.tsx';
import { SERVICE_STATUS_LABELS } from './service-status-labels.ts';
import { VoteRow } from './VoteRow.tsx';

const DAY_MS: Milliseconds = 86_400_000;
const SQUARE_COUNT = 12;
const SQUARE_SPACING = 16;

interface Downtime {
  readonly outage: Milliseconds;
  /** True if `outage` is the total of several outages. */
  readonly isTotal?: boolean;
}

/** Returns the total downtime up to the playback position, rounded to whole seconds. */
export function downtimeSoFar({ narratedRun, cursor }: SimulationView): Downtime {
  const outages = findOutages(narratedRun.chronicle.service).filter(({ from }) => from <= cursor);
  const total = outages.reduce((sum, { from, to }) => sum + Math.min(to, cursor) - from, 0);
  return { outage: Math.round(total / 1_000) * 1_000, isTotal: outages.length > 1 };
}

/** Shows the proportion of connected users as a row of twelve squares. */
function UserSquares({ connected, count }: Frame['clients']): VNode {
  const filledSquares = Math.floor((connected / count) * SQUARE_COUNT);
  return (
    <svg class="users" width={SQUARE_COUNT * SQUARE_SPACING} height="16" aria-hidden="true">
      {Array.from({ length: SQUARE_COUNT }, (_, index) => (
        <rect
          key={index}
          x={index * SQUARE_SPACING + 1}
          y="2"
          width="12"
          height="12"
          rx="3"
          data-connected={index < filledSquares}
        />
      ))}
    </svg>
  );
}

function lostItemsNoun({ mailLost, editsLost }: StorageGroupCopyView['lost']): string {
  if (mailLost > 0 && editsLost > 0) return 'mailbox items';
  return `${mailLost > 0 ? 'message' : 'mailbox change'}${mailLost + editsLost === 1 ? '' : 's'}`;
}

/** Shows the passive copy's status, its queue lengths and the data at risk. */
function PassiveCopyStatus({ copy, nodes }: Frame & { copy: StorageGroupCopyView }): VNode {
  const { status, toCopy, toReplay, atRisk, gone, lost } = copy;
  return (
    <>
      {nodes.length > 1 && gone > 0 && (
        <p class="at-risk">
          <b>{gone.toLocaleString('en-GB')}</b>
          <span>{lostItemsNoun(lost)} lost</span>
        </p>
      )}
      <p class="at-risk">
        <b>{atRisk?.toLocaleString('en-GB') ?? 'No copy'}</b>
        <span>
          {atRisk === null
            ? 'all data is at risk'
            : `${atRisk === 1 ? 'item' : 'items'} not yet copied`}
        </span>
      </p>
      <p class="queues">
        <span>
          Copy status: <b>{status}</b>
        </span>
        <span>
          copy queue {toCopy.toLocaleString('en-GB')}, replay queue{' '}
          {toReplay.toLocaleString('en-GB')}
        </span>
      </p>
    </>
  );
}

interface StatusBarProps extends Downtime {
  readonly frame: Frame;
  /** True if the service is down and will not recover automatically. */
  readonly needsManualRecovery: boolean;
  /** Renders the users in place of the default row of squares. */
  readonly renderUsers?: (clients: Frame['clients']) => VNode;
}

/** Describes the service state and the number of connected users. */
function describeServiceStatus(
  { displayedService, clients, identity }: Frame,
  isSplit: boolean,
): Pick<NonNullable<Frame['databases']>, 'tone' | 'words'> {
  const { tone, label } = SERVICE_STATUS_LABELS[isSplit ? 'down' : displayedService];
  if (isSplit) return { tone, words: ['Split-brain', 'two partitions are active'] };
  return clients.count > 0
    ? {
        tone,
        words: [`Mail is ${label}`, `${clients.connected} of ${clients.count} users connected`],
      }
    : { tone, words: [`${identity.name} is ${label}`, ''] };
}

/** Shows the service state, the connected users and the downtime so far. */
export const StatusBar = memo(
  ({
    frame,
    outage,
    isTotal = false,
    needsManualRecovery,
    renderUsers: Users = UserSquares,
  }: StatusBarProps): VNode => {
    const voteRow = frame.votes && <VoteRow votes={frame.votes} />;
    if (frame.replicas)
      return <ReplicaStatus {...{ frame, isTotal, needsManualRecovery, voteRow }} />;
    const { service, clients, databases } = frame;
    const isUnavailable = service === 'down' || service === 'coming-back';
    const isSplit = frame.isSplit && !isUnavailable;
    const downtimeLabel = isTotal
      ? 'total downtime'
      : needsManualRecovery
        ? 'downtime so far'
        : 'downtime';
    const hasOutage = outage > 0 || isUnavailable;
    const { tone, words: label } = databases ?? describeServiceStatus(frame, isSplit);
    return (
      <div
        class="status"
        data-tone={tone}
        data-has-outage={hasOutage}
        data-has-votes={Boolean(frame.votes)}
      >
        <StateIcon tone={tone} />
        <p>
          <b>{label[0]}</b>
          {label[1] && <span>{label[1]}</span>}
        </p>
        {frame.copy ? (
          <PassiveCopyStatus {...frame} copy={frame.copy} />
        ) : (
          clients.count > 0 && <Users {...clients} />
        )}
        {voteRow}
        {hasOutage && (
          <p class="outage">
            <b>{outage < DAY_MS ? formatElapsedClockTime(outage, 0) : describeDuration(outage)}</b>
            <span>{downtimeLabel}</span>
          </p>
        )}
      </div>
    );
  },
);
