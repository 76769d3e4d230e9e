// A standalone server's mail. The older mail is also in the backup, and the newer mail in the logs.
import type { Fraction } from '../display-status.ts';
import type { Frame } from '../types.ts';
import type { DiskView } from './disk-view.ts';

/** The share of the newer mail that is in the file after a dirty shutdown. It is illustrative. */
const BEFORE_CHECKPOINT = 0.75;

export interface StoredMailView {
  readonly logs: DiskView;
  readonly database: DiskView;
  /** The shares of the older and the newer mail that are in the database. */
  readonly older: Fraction;
  readonly newer: Fraction;
  /** The share of the newer mail that is in the logs. */
  readonly logged: Fraction;
  /** The contents of the database, in words. */
  readonly contents: string;
}

function sharesOf(
  { backup, replay }: Frame,
  disk: DiskView,
): readonly [Fraction, Fraction, string] {
  const replayed = replay ? replay.replayed / replay.total : 0;
  if (backup?.job?.kind === 'restore') return [backup.job.progress, 0, 'some older mail'];
  if (!backup || ['failed', 'destroyed', 'empty'].includes(disk.state)) return [0, 0, 'no mail'];
  const whole = backup.recovered ?? 1;
  const start = backup.needsReplay ? 0 : backup.isDirty ? BEFORE_CHECKPOINT : 1;
  const newer = whole * (start + (1 - start) * replayed);
  return [1, newer, newer === 1 ? 'all mail' : newer > 0 ? 'most mail' : 'older mail only'];
}

/** Returns null unless the only server has one disk for its logs and one for its database. */
export function storedMailOf(frame: Frame): StoredMailView | null {
  const { nodes, copy, backup, storage } = frame;
  const logs = storage.disks.find(({ holds }) => holds === 'logs');
  const database = storage.disks.find(({ holds }) => holds === 'database');
  if (nodes.length > 1 || copy || !backup || !logs || !database || storage.disks.length > 2)
    return null;
  const [older, newer, contents] = sharesOf(frame, database);
  const logged = logs.state === 'failed' || logs.state === 'destroyed' ? 0 : backup.logged;
  return { logs, database, older, newer, logged, contents };
}
