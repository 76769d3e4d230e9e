import type { VNode } from 'preact';
import { describeCount } from '#helpers';
import type { LogShippingView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { Belt, BeltSign } from '../parts/logs/Belt.tsx';
import { LogFile } from '../parts/logs/LogFile.tsx';
import { Label, Part } from '../parts/Part.tsx';
import { Track } from '../parts/network/Track.tsx';

const STOPPED = ['copying stopped', 'copying stopped'] as const;
const LINK_LABELS: Readonly<Record<LogShippingView['link'], readonly [string, string]>> = {
  running: ['log shipping', 'copy'],
  suspended: STOPPED,
  stopped: STOPPED,
  broken: STOPPED,
  absent: STOPPED,
  seeding: ['copy the database', 'seed'],
  ended: ['replication ended', 'copying ended'],
};
const ONE_COPY = ['only one usable copy', '1 copy\nleft'] as const;

/** Counts the logs that have diverged. Each disk shows its version of only the newest. */
function DivergedLogs({ count }: { readonly count: number }): VNode {
  const logs = describeCount(count, 'log');
  return (
    <span class="diverged-logs" data-term="diverged logs" data-count={count}>
      <b>≠</b>{' '}
      <Label
        full={`${logs} ${count === 1 ? 'has' : 'have'} two\u00A0versions`}
        short={`${logs} ${count === 1 ? 'differs' : 'differ'}`}
      />
    </span>
  );
}

/** A copy grows as it leaves one disk and shrinks into the other, so that it covers no other log. */
function TravellingLog({ file, log, progress }: NonNullable<LogShippingView['transit']>): VNode {
  const scale = Math.min(1, 5 * progress, 5 * (1 - progress));
  return (
    <g transform={`scale(${scale.toFixed(2)})`}>
      <LogFile file={file} stage="copy" isNested />
      {scale === 1 && (
        <text class="log-label log-number" data-state="at-risk">
          #{log}
        </text>
      )}
    </g>
  );
}

interface ShippingLinkProps {
  /** The ID of the storage group. */
  readonly group: string;
  readonly shipping: LogShippingView;
  readonly queueLength: number;
}

/** Draws the belt along which logs reach the passive copy, with one label. */
export const ShippingLink = memo(({ group, shipping, queueLength }: ShippingLinkProps): VNode => {
  const { link, transit, diverged, divergedCount, exceededLimit, activeIndex, sides } = shipping;
  const { logDisk, database } = sides[activeIndex];
  const hasOneCopy =
    link === 'ended' && logDisk.tone !== 'failed' && database.disk.tone !== 'failed';
  const [full, short] = hasOneCopy ? ONE_COPY : LINK_LABELS[link];
  const limit = exceededLimit !== null && `Mount limit:\n${describeCount(exceededLimit, 'log')}`;
  const queue = describeCount(queueLength, 'log');
  const isCopying = transit?.stage === 'copy';
  return (
    <Part
      id={group}
      class="shipping-link"
      data-link={link}
      data-one-copy={hasOneCopy || undefined}
      data-current={isCopying || undefined}
    >
      {link !== 'ended' && <Belt link={link} />}
      {!diverged && (
        <svg class="link-sign" aria-hidden="true">
          <BeltSign link={link} />
        </svg>
      )}
      {diverged && <DivergedLogs count={divergedCount} />}{' '}
      <span class="belt-labels">
        {/* The pause sign and the copy status already say that a copy is suspended. */}
        <b
          class={link === 'suspended' ? 'belt-text routine' : 'belt-text'}
          data-term={limit ? 'mount limit' : 'copy step'}
        >
          {limit || <Label full={full} short={short} />}
        </b>{' '}
        {/* The stack of logs has this count on it. */}
        {link !== 'seeding' && link !== 'ended' && (
          <i class="belt-text routine" data-term="copy queue" data-length={queueLength}>
            <Label full={`Copy queue: ${queue}`} short={`Queue:\n${queue}`} />
          </i>
        )}
      </span>
      {isCopying && (
        <Track
          class="copy-track"
          x={activeIndex === 0 ? transit.progress : 1 - transit.progress}
          y={0}
        >
          <TravellingLog {...transit} />
        </Track>
      )}
    </Part>
  );
});
