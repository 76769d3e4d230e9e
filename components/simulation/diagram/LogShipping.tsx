import type { ComponentChildren, VNode } from 'preact';
import { describeCount } from '#model';
import { describeLoss } from '#presentation';
import type {
  DatabaseDisksView,
  DataLossView,
  LogShippingView,
  DisplayStatus,
  StorageGroupCopyView,
} from '#presentation';
import { LogGenerationRow } from './LogGenerationRow.tsx';

export interface LogShippingProps {
  readonly copy: StorageGroupCopyView;
  readonly logs: LogShippingView;
  /** The content between the disks of the two copies, such as a witness. */
  readonly children?: ComponentChildren;
}

interface CopyDisksProps {
  readonly disks: DatabaseDisksView;
  readonly hasDamagedPage: boolean;
  /** A note about logs that the diagram has no space for. */
  readonly note: string | undefined;
}

/** Names the disks of one database copy, and reports a damaged page or a disk that is filling. */
function CopyDisks({ disks: { array, database, logs }, ...props }: CopyDisksProps): VNode {
  const fillingDisk = [logs, database].find(({ room }) => room?.left);
  const timeUntilFull = fillingDisk?.room?.left;
  const spaceWarning =
    fillingDisk &&
    `${fillingDisk.letter} ${timeUntilFull === 'full' ? timeUntilFull : `full in ${timeUntilFull}`}`;
  const note = [spaceWarning, props.note].filter(Boolean).join(', ');
  return (
    <span class="copy-disks" data-part={array}>
      {[database, logs].map(({ id, letter, holds, tone }) => (
        <b key={id} data-disk={id} data-tone={tone}>
          <span class="disk-role">{holds === 'logs' ? 'Logs' : 'Database'} </span>
          {letter}
        </b>
      ))}
      {props.hasDamagedPage ? (
        <i>
          <em data-term="damaged page">✕ damaged page on&nbsp;{database.letter}</em>
        </i>
      ) : (
        note && <i>{note}</i>
      )}
    </span>
  );
}

const COPY_STATUS_TONES: Readonly<Record<StorageGroupCopyView['status'], DisplayStatus>> = {
  Healthy: 'online',
  Initializing: 'pending',
  Seeding: 'pending',
  Suspended: 'pending',
  Failed: 'failed',
  'Service Down': 'failed',
  Disabled: 'offline',
};

function QueueLength({ name, length }: { readonly name: string; readonly length: number }): VNode {
  return (
    <p data-term={name.toLowerCase()}>
      {name}
      <span> length</span> <b>{length.toLocaleString('en-GB')}</b>
    </p>
  );
}

/** Shows the copy status and the three replication steps, each above the queue that it works on. */
function ReplicationSteps({ copy: { status, toCopy, toReplay }, logs }: LogShippingProps): VNode {
  const steps = { Copy: logs.isCopying, Inspect: logs.isCopying, Replay: logs.isReplaying };
  return (
    <div class="copy-steps" data-tone={COPY_STATUS_TONES[status]}>
      <p data-term="copy status">
        Copy status: <b>{status}</b>
      </p>
      {Object.entries(steps).map(([name, isRunning]) => (
        <span key={name} data-term={`${name.toLowerCase()} step`} data-running={isRunning}>
          {name}
        </span>
      ))}
      <QueueLength name="Copy queue" length={toCopy} />
      <QueueLength name="Replay queue" length={toReplay} />
    </div>
  );
}

/** Shows the possible or actual data loss, with the symbols that mark it in the logs. */
function DataLossSummary({ caption, loss, isLost, awaitsRedelivery }: DataLossView): VNode {
  const { mailSentAgain = 0, mailLost = 0, editsLost = 0 } = loss ?? {};
  const isLossless = loss !== null && mailSentAgain + mailLost + editsLost === 0;
  return (
    <p class="pair-impact">
      <b>
        {caption}
        {isLossless ? (isLost ? ': no data loss' : ', no data would be lost') : loss && ':'}
      </b>
      {mailSentAgain > 0 && (
        <span>
          {describeCount(mailSentAgain, 'message')} ({isLost ? '○' : <i>○</i>}){' '}
          {isLost ? awaitsRedelivery && 'will be ' : 'would be '}redelivered
          {mailLost + editsLost > 0 && ';'}
        </span>
      )}
      {loss && mailLost + editsLost > 0 && (
        <span>
          {describeLoss(loss)} ({isLost ? <em>✕</em> : <i>{mailLost > 0 ? '●' : '■'}</i>}){' '}
          {!isLost && 'would be '}lost
        </span>
      )}
    </p>
  );
}

const areLogsReadable = ({ logs, isServerOff }: DatabaseDisksView): boolean =>
  !isServerOff && logs.tone === 'online';

/** Draws the logs, disks and replication status of the two database copies in LCR and CCR. */
export function LogShipping({ copy, logs, children }: LogShippingProps): VNode {
  const { activeDisks, passiveDisks, hasDamagedPage } = copy;
  const { activeIndex, generations, notes } = logs;
  const columns = activeIndex === 0 ? [activeDisks, passiveDisks] : [passiveDisks, activeDisks];
  const [isFirstReadable, isSecondReadable] = columns.map(areLogsReadable);
  return (
    <>
      <div
        class="log-rows"
        data-part={copy.group}
        data-active={activeIndex}
        data-first-readable={isFirstReadable}
        data-second-readable={isSecondReadable}
      >
        {generations.map((generation) => (
          <LogGenerationRow key={generation.log} generation={generation} />
        ))}
      </div>
      <div class="disk-row">
        {columns.map((disks, column) => (
          <CopyDisks
            key={column}
            disks={disks}
            hasDamagedPage={hasDamagedPage && column === activeIndex}
            note={notes[column]}
          />
        ))}
        {children}
      </div>
      <ReplicationSteps copy={copy} logs={logs} />
      <DataLossSummary {...copy.dataLoss} />
    </>
  );
}
