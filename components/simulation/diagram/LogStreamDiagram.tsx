import type { VNode } from 'preact';
import { describeCount } from '#model';
import type { LogStreamView, LogBatchView, DatabaseContentsView } from '#presentation';
import { TwoNodeLayout } from './TwoNodeLayout.tsx';
import type { DiagramLayoutProps } from './diagram-props.ts';
import { highlightedDiagramElementId } from './highlighted-component.ts';

const percent = (fraction: number): string => `${Math.round(fraction * 1_000) / 10}%`;

function LogBatches({ batches }: { readonly batches: readonly LogBatchView[] }): VNode {
  return (
    <>
      {batches.map(({ number, from, to }) => (
        <rect key={number} y={percent(from)} width="100%" height={percent(to - from)} />
      ))}
    </>
  );
}

interface StreamLabelProps {
  readonly kind: 'deletion' | 'usable';
  readonly position: number;
  readonly text: string;
}

/** Draws a label on the log stream, offset so that it never overhangs either end. */
function StreamLabel({ kind, position, text }: StreamLabelProps): VNode {
  const top = -1.3 * position;
  return (
    <svg class={kind} data-term={`${kind} log`} y={percent(position)}>
      <rect y={`${top}em`} width="100%" height="1.3em" rx="4" />
      <text x="50%" y={`${top + 1}em`}>
        {kind === 'deletion' && <tspan class="wide">mailbox </tspan>}
        {text}
      </text>
    </svg>
  );
}

/** Draws the logs that await replay, with the newest at the top. */
function ReplayQueue({ logStream }: { readonly logStream: LogStreamView }): VNode {
  const { batches, purges, usable, waiting, ages, motion } = logStream;
  const marksUsable = motion === 'stopped' && usable > 0;
  return (
    <div class="log-stream" data-term="replay queue" data-motion={motion}>
      <b>{describeCount(waiting, 'log')}</b>
      <span class="stream-ages">
        {ages.map((age) => (
          <i key={age}>{age}</i>
        ))}
      </span>
      <svg aria-hidden="true">
        <LogBatches batches={batches} />
        {marksUsable && (
          <g class="usable">
            <LogBatches batches={batches.filter(({ from }) => from >= (purges[0] ?? 0))} />
            <StreamLabel kind="usable" position={1} text={`✓ ${describeCount(usable, 'log')}`} />
          </g>
        )}
        {purges.map((position, index) => (
          <StreamLabel key={index} kind="deletion" position={position} text="deletion" />
        ))}
      </svg>
    </div>
  );
}

/** Draws the transaction logs that have not yet been copied from the source server. */
function UncopiedLogs({ logStream }: { readonly logStream: LogStreamView }): VNode {
  const { uncopiedBatches, uncopiedLogs, hasUncopiedDeletion } = logStream;
  return (
    <div class="unshipped" data-term="log at risk">
      <span>{hasUncopiedDeletion ? 'mailbox deletion' : 'current log'}</span>
      {uncopiedLogs > 1 && <b>{describeCount(uncopiedLogs, 'log')} not copied</b>}
      <svg aria-hidden="true">
        <LogBatches batches={uncopiedBatches} />
      </svg>
    </div>
  );
}

interface SampleMailboxesProps {
  readonly database: DatabaseContentsView | null;
  /** The names of mailboxes that have been deleted on either server. */
  readonly deleted: readonly string[];
}

/** Shows three sample mailboxes, so that the reader can see which one was deleted. */
function SampleMailboxes({ database, deleted }: SampleMailboxesProps): VNode {
  if (!database) return <div class="mailboxes">no mounted database</div>;
  return (
    <div class="mailboxes" data-term="sample mailboxes" data-stopped={database.isStopped}>
      <i>Mailboxes: </i>
      {database.age}
      <span>
        {database.mailboxes.map(({ name, isDeleted }) => (
          <b
            key={name}
            data-gone={isDeleted}
            data-only={(!isDeleted && deleted.includes(name)) || undefined}
          >
            {isDeleted ? '✕' : name}
          </b>
        ))}
      </span>
    </div>
  );
}

interface LogStreamDiagramProps extends Omit<DiagramLayoutProps, 'detail'> {
  readonly logStream: LogStreamView;
}

/** Draws a source server, a lagged copy and the stream of logs waiting to be replayed. */
export function LogStreamDiagram({
  frame,
  logStream,
  isLive,
  isSmall,
}: LogStreamDiagramProps): VNode {
  const { nodes, copy } = frame;
  const { activeIndex, replayIndex, motion, isCopying, databases, caption } = logStream;
  const highlighted = highlightedDiagramElementId(frame, isLive);
  const hasLogStream = motion !== 'ended';
  const mailboxes = databases.flatMap((one) => one?.mailboxes ?? []);
  const deleted = mailboxes.filter(({ isDeleted }) => isDeleted).map(({ name }) => name);
  return (
    <>
      <TwoNodeLayout frame={frame} highlightedId={highlighted} detail="beside" isSmall={isSmall}>
        <div class="stream-logs" data-part={copy?.group}>
          {nodes.map(({ id }, index) => (
            <div key={id} data-cabinet={index}>
              {hasLogStream && index === replayIndex ? (
                <ReplayQueue logStream={logStream} />
              ) : (
                index === activeIndex && <UncopiedLogs logStream={logStream} />
              )}
            </div>
          ))}
          {hasLogStream && replayIndex !== activeIndex && (
            <span
              class="stream-feed"
              data-term="copy step"
              data-fed={isCopying}
              data-failed={copy?.status === 'Failed'}
            >
              {isCopying ? 'copying' : 'stopped'}
            </span>
          )}
        </div>
        <div class="stream-databases">
          {nodes.map(({ id }, index) => (
            <SampleMailboxes key={id} database={databases[index] ?? null} deleted={deleted} />
          ))}
        </div>
      </TwoNodeLayout>
      <p class="pair-impact">
        <b>{caption}</b>
      </p>
    </>
  );
}
