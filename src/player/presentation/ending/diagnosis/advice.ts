// The background that an administrator needs to carry out the suggested step on a real system.
import { verbOf, type FaultKind, type Verb } from '#model';
import type { Fault } from '../../recovery/faults.ts';
import type { Recovery } from '../../recovery/recovery-actions.ts';
import { copiedLogDiskOf, hasDatabaseFile } from '../../recovery/storage-roles.ts';
import { isOnline, type Situation } from '../../recovery/trial.ts';
import { readyTimeOf } from '../../recovery/waits.ts';
import { statements, type Statement } from '../statement.ts';

const FAULT_ADVICE: Readonly<Partial<Record<FaultKind, Statement>>> = {
  'disk-full': { id: 'about-truncation' },
  'disk-filling': { id: 'about-truncation' },
  reseed: { id: 'about-seeding' },
  deletion: { id: 'about-resuming' },
  backup: { id: 'about-backup' },
  dirty: { id: 'about-chkdsk' },
};

export function adviceOn(
  situation: Situation,
  fault: Fault | undefined,
  recoveries: readonly Recovery[] = [],
): readonly Statement[] {
  const { plan, world } = situation;
  const losesDataBy = (verb: Verb): boolean =>
    recoveries.some(
      ({ actions, loss }) => loss.messages + loss.edits > 0 && actions.map(verbOf).includes(verb),
    );
  const awaitsParts =
    isOnline(situation) &&
    fault?.repair &&
    readyTimeOf(situation, fault.repair.action) > situation.at + 1;
  const hasCopy = plan.copies.length > 0;
  const hasCopiedLogs = copiedLogDiskOf(situation) !== undefined;
  const moves = recoveries.some(({ actions }) => verbOf(actions[0]) === 'move');
  return statements(
    awaitsParts && { id: 'assumed-replacement' },
    fault && FAULT_ADVICE[fault.kind],
    fault?.kind === 'device' && fault.part === plan.quorum?.disk && { id: 'assumed-quorum-disk' },
    hasCopy && moves && { id: 'assumed-no-failover' },
    losesDataBy('restore-backup') && hasDatabaseFile(situation) && { id: 'about-eseutil' },
    losesDataBy('restore-backup') && hasCopiedLogs && { id: 'assumed-unused-logs' },
    recoveries.some(({ loss }) => loss.mailboxes > 0) && { id: 'about-old-backup' },
    hasCopiedLogs &&
      world.copies.some(({ divergedLogs }) => divergedLogs) && { id: 'about-divergence' },
    hasCopy && losesDataBy('move') && { id: 'about-lossy-move' },
  );
}
