import type { VNode } from 'preact';
import type { AddedLog } from './added-logs.ts';

interface Props {
  readonly logs: readonly AddedLog[];
  readonly onRemove: (log: AddedLog) => void;
}

const numberFormat = new Intl.NumberFormat('en-GB', { maximumFractionDigits: 1 });
const formatSize = (bytes: number): string =>
  bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${numberFormat.format(bytes / 1e6)} MB`;

function describeStatus({ log, warning = '', problem }: AddedLog): string {
  if (problem !== undefined) return `was not analysed. ${problem}`;
  if (!log) return 'is being read';
  const hasEvents = log.events.length + log.mentioned.length + log.productMessages.length > 0;
  return `was analysed${hasEvents ? '' : ', but no events were recognised'}. ${warning}`;
}

function describeRestored({ log }: AddedLog): string {
  return log?.mentioned.length
    ? 'were not saved. Only their event IDs were kept, so the results are less detailed. Add the logs again for a full analysis.'
    : 'were not saved. Add them again to analyse them.';
}

/** Lists the added files and long pasted logs, with their progress or problems. */
export function AddedLogList({ logs, onRemove }: Props): VNode {
  return (
    <>
      {logs.map((added) => (
        <li
          key={added.name}
          class={(added.problem ?? added.warning) === undefined ? undefined : 'note'}
        >
          <span>
            <b>{added.name}</b>{' '}
            {added.isRestored
              ? describeRestored(added)
              : `(${formatSize(added.size)}) ${describeStatus(added)}`}
            {added.file && (
              <progress
                aria-label={`Reading ${added.name}`}
                max={added.size}
                value={added.bytesRead}
              />
            )}
          </span>
          <button
            type="button"
            class="button large"
            aria-label={`Remove ${added.name}`}
            onClick={() => onRemove(added)}
          >
            Remove
          </button>
        </li>
      ))}
    </>
  );
}
