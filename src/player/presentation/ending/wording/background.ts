// The clauses under "Why?": the whole recovery, advice for a real system, and the simulation's limits.
import { describeCount, describeList } from '#helpers';
import { describeDuration, HOUR, MINUTE, SECOND, type Milliseconds } from '#model';
import { describeData } from '../../phrases/describe-loss.ts';
import type { Recovery } from '../../recovery/recovery-actions.ts';
import { ADMIN_RESPONSE_MS, REPAIR_TIME_MS } from '../../recovery/waits.ts';
import { describeSeconds } from '../../timeline/outage-breakdown.ts';
import { describeEstimate } from './buttons.ts';
import type { Clauses, With } from './names.ts';

export function describeRecoverySteps({ actions }: Recovery): string {
  // A button label may end in a drive letter's colon, which does not belong in a sentence.
  const steps = actions.map(
    ({ label }) => label.charAt(0).toLowerCase() + label.slice(1).replace(/:$/, ''),
  );
  return `to restore service, ${describeList(steps)}`;
}

/** Adds up the time that a recovery still needs. The parts are rounded first, so that the sum is exact. */
function describeRecoveryTime({ waitsMs, takesMs }: Recovery): string {
  const secondsOf = (time: Milliseconds): number => {
    const unit = waitsMs + takesMs >= HOUR && time >= MINUTE ? MINUTE : SECOND;
    return (Math.round(time / unit) * unit) / SECOND;
  };
  const wait = secondsOf(waitsMs);
  const work = secondsOf(takesMs);
  const total = `From now, that takes ${describeSeconds(Math.max(1, wait + work))}`;
  if (wait === 0) return total;
  return work === 0
    ? `${total} of waiting`
    : `${total}: ${describeSeconds(wait)} of waiting and ${describeSeconds(work)} of work`;
}

export const BACKGROUND_CLAUSES = {
  recovery: ({ recovery }: With<'recovery'>) =>
    `${describeRecoverySteps(recovery)}. ${describeRecoveryTime(recovery)}`,
  'mail-sent-again': ({ count }: With<'count'>) =>
    `the Hub Transport server sent ${describeCount(count, 'message')} again`,

  'same-server': 'the copy could not help, because it is in the same server',
  'copy-failed': 'the copy could not help, because its disk failed',
  'cost-of-waiting': ({ ms }: With<'ms'>) =>
    `reconnecting the cable after ${describeEstimate(ms)} would have lost nothing`,
  'cost-without-copy': ({ ms, loss }: With<'ms' | 'loss'>) => {
    const lost = describeData(loss);
    return `without LCR, this failure would cost about ${describeEstimate(ms)}${lost && ` and ${lost}`}`;
  },

  'about-truncation':
    'Exchange keeps every log until a full or incremental backup truncates it. Freeing space only buys time: without regular backups, the disk fills again',
  'about-seeding':
    'a new copy starts with seeding, which copies the whole database. Until then, it gives no protection',
  'about-resuming':
    'recover the mailbox before you resume replication, which would replay the deletion',
  'about-deletion':
    'replication copies a deletion like any other change. An administrator can recover the mailbox from an earlier backup, or from a copy that has not replayed the deletion',
  'about-old-backup': 'a backup from before the deletion also has the deleted mailbox',
  'about-backup':
    'a restore can replay only an unbroken series of logs. A full backup starts a new series',
  'about-chkdsk':
    'Windows runs chkdsk the next time the disk comes online. To choose that time, an administrator moves the disk’s group or restarts a standalone server',
  'about-eseutil':
    'keep a copy of the database file before you restore. It still holds most of the newer mail, which a repair with Eseutil may recover. The simulation does not model that repair',
  'about-divergence':
    'the former active copy still has the lost logs. Exchange discards them when that copy resumes replication or is reseeded',
  'about-lossy-move':
    'a move that loses data needs the cluster tools, because Exchange’s own tools refuse it',

  'assumed-response': `the simulation assumes that an administrator responds after ${describeDuration(ADMIN_RESPONSE_MS)}, and needs no spare parts`,
  'assumed-waits': `the simulation assumes that an administrator responds after ${describeDuration(ADMIN_RESPONSE_MS)}, and that failed storage is replaced after ${describeDuration(REPAIR_TIME_MS)}. The administrator then needs another ${describeDuration(ADMIN_RESPONSE_MS)} to prepare any further step`,
  'assumed-replacement': `the simulation assumes that storage is replaced ${describeDuration(REPAIR_TIME_MS)} after it fails`,
  'assumed-quorum-disk':
    'a real cluster must also be configured to use the new quorum disk. The simulation leaves out that step',
  'assumed-no-failover':
    'the simulation assumes that a storage failure does not start a failover. Sources differ on this',
  'assumed-unused-logs':
    'the simulated restore does not use the logs that were already copied, and reseeding replaces them',
  'assumed-instant-link':
    'the simulation assumes that every change crosses the link between the sites at once. Real replication is asynchronous',
  'assumed-no-data':
    'the simulation does not model this service’s data, so its times include no restore',
} satisfies Clauses;
