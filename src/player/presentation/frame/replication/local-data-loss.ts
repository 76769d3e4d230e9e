import {
  canActivateCopy,
  databaseFilesOf,
  dataLossAfterLog,
  getPassiveCopy,
  lastUsableLogOfCopy,
  type Execution,
  type Instant,
  type PassiveCopyContext,
} from '#model';
import { hasLostItsFiles } from './copy-disks.ts';
import type { DataLossView } from './log-shipping-view.ts';
import type { DatabaseDisksView, StorageGroupCopyView } from '../types.ts';

const areOnline = ({ logs, database }: DatabaseDisksView): boolean =>
  logs.tone === 'online' && database.tone === 'online';

const captionOnly = (caption: string): DataLossView => ({ caption, loss: null });

/** Returns the caption of the loss so far, which the model adds up over all activations. */
function describeActivations(
  { occurrences }: Execution,
  { copy }: PassiveCopyContext,
  at: Instant,
): string {
  const { length } = occurrences.filter(
    (event) => event.kind === 'copy-activated' && event.subject === copy.id && event.at <= at,
  );
  return length > 1 ? `Total of ${length} activations` : 'After activation';
}

/**
 * Returns the data that an LCR activation has lost or would lose, or explains why there is no copy
 * to activate. Returns null while mail is online and protected.
 */
export function localDataLossOf(
  execution: Execution,
  context: PassiveCopyContext,
  {
    activeDisks,
    passiveDisks,
    hasPassiveCopy,
  }: Omit<StorageGroupCopyView, 'dataLoss' | 'logShipping'>,
  at: Instant,
): DataLossView | null {
  const { world, copy } = context;
  const { activation, activationOutcome, loss, pendingRedeliveries, seeding } = getPassiveCopy(
    world,
    copy,
  );
  if (canActivateCopy(context) && !activation)
    return world.service.value === 'online'
      ? null
      : {
          caption: lastUsableLogOfCopy(context, at).result.holds
            ? 'Activation can still copy the last logs'
            : 'If activated now',
          loss: dataLossAfterLog(context, lastUsableLogOfCopy(context, at).log, at),
        };
  if (activeDisks.isServerOff)
    return captionOnly(
      `The server is off, so ${hasPassiveCopy ? 'both copies are' : 'the only copy is'} unavailable.`,
    );
  if (activation)
    return {
      caption: 'Activating the copy',
      loss: activationOutcome?.loss ?? null,
      isLost: true,
      awaitsRedelivery: true,
    };
  const disks = [activeDisks, passiveDisks].flatMap(({ logs, database }) => [logs, database]);
  if (disks.every((disk) => hasLostItsFiles(world, disk)))
    return captionOnly('Both copies are lost, with every change since the last backup.');
  const hasActiveCopy =
    databaseFilesOf(world, copy.group.database).file.value !== 'gone' && areOnline(activeDisks);
  if (!hasActiveCopy && !(hasPassiveCopy && areOnline(passiveDisks)))
    return captionOnly('No copy is available. Repair the storage or restore a backup.');
  if (!hasPassiveCopy)
    return loss && !seeding
      ? {
          caption: describeActivations(execution, context, at),
          loss,
          isLost: true,
          awaitsRedelivery: pendingRedeliveries > 0,
        }
      : captionOnly('There is no passive copy, so all data is at risk.');
  return captionOnly(
    areOnline(passiveDisks)
      ? 'The passive copy cannot currently be activated.'
      : 'The passive copy’s storage is unavailable, so only one copy of the data remains.',
  );
}
