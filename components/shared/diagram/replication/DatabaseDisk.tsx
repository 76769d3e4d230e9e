import type { VNode } from 'preact';
import type { DatabaseFileView } from '#presentation';
import { memo } from '../../rendering/memo.ts';
import { Disk } from '../parts/storage/Disk.tsx';

type MailboxesProps = Pick<DatabaseFileView, 'mailboxes'>;

/** Shows whether each deletion has reached a database. */
function Mailboxes({ mailboxes }: MailboxesProps): VNode | null {
  if (mailboxes.length === 0) return null;
  const suffix = mailboxes.length === 1 && <span class="mailbox-noun">’s mailbox</span>;
  return (
    <span class="sample-mailboxes" data-term="sample mailboxes">
      {mailboxes.map(({ name, isDeleted, isRecovered }) => {
        const Name = isDeleted ? 'del' : 'span';
        return (
          <Name key={name} data-recovered={isRecovered}>
            {name}
            {suffix}
            {isDeleted && <span class="visually-hidden"> (deleted)</span>}
            {isRecovered && <span class="visually-hidden"> (recovered)</span>}
          </Name>
        );
      })}
    </span>
  );
}

interface DatabaseDiskProps extends DatabaseFileView {
  /** True for a standby's database, whose age is never routine. */
  readonly isLagged?: boolean;
}

export const DatabaseDisk = memo(
  ({ disk, statusText, tone, seedProgress, mailboxes, isLagged }: DatabaseDiskProps): VNode => (
    <Disk
      disk={disk.tone === 'online' ? { ...disk, tone } : disk}
      note={
        <span class={tone === 'online' && !isLagged ? 'routine' : undefined}>{statusText}</span>
      }
      filled={seedProgress}
    >
      <Mailboxes mailboxes={mailboxes} />
    </Disk>
  ),
);

interface DuplicateDiskProps extends MailboxesProps {
  /** True while a recovery is running. At other times, the duplicate shows only when the text names it. */
  readonly isInUse: boolean;
}

/** Draws a duplicate of the standby's database and logs. */
export function DuplicateDisk({ mailboxes, isInUse }: DuplicateDiskProps): VNode {
  return (
    <span
      class="disk-drive duplicate-disk"
      data-term="duplicate"
      data-tone="online"
      data-in-use={isInUse || undefined}
    >
      <b class="disk-name">Duplicate</b>{' '}
      <span class="duplicate-files">
        <Mailboxes mailboxes={mailboxes} />{' '}
        <span class="log-box" data-state="safe">
          logs
        </span>
      </span>
    </span>
  );
}
