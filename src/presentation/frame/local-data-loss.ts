import type { DataLoss } from '#model';
import type { DataLossView } from './log-shipping-view.ts';
import type { DatabaseDisksView, StorageGroupCopyView } from './types.ts';

const areOnline = ({ logs, database }: DatabaseDisksView): boolean =>
  logs.tone === 'online' && database.tone === 'online';

/** Returns the data that an LCR server would lose, or explains why it has no copy to activate. */
export function localDataLossOf(
  copy: Omit<StorageGroupCopyView, 'dataLoss'>,
  actualLoss: DataLoss,
  hasActiveDatabaseFile: boolean,
): DataLossView {
  const { lossIfLogDiskFails: loss, activeDisks, passiveDisks, hasPassiveCopy } = copy;
  const captionOnly = (caption: string): DataLossView => ({ caption, loss: null });
  if (loss) {
    const disk = activeDisks.logs.letter.replace(/:$/, '');
    const caption = copy.canReadLogs
      ? `If disk ${disk} failed now`
      : 'If you activated the passive copy now';
    return { caption, loss };
  }
  if (activeDisks.isServerOff)
    return captionOnly(
      `The server is off, so ${hasPassiveCopy ? 'both copies are' : 'the only copy is'} unavailable.`,
    );
  const hasActiveCopy = hasActiveDatabaseFile && areOnline(activeDisks);
  if (!hasActiveCopy && !(hasPassiveCopy && areOnline(passiveDisks)))
    return captionOnly('No copy is available. Repair the storage or restore a backup.');
  if (!hasPassiveCopy)
    return copy.gone > 0
      ? { caption: 'Result of activation (only one copy remains)', loss: actualLoss, isLost: true }
      : captionOnly('There is no passive copy, so all data is at risk.');
  return captionOnly(
    areOnline(passiveDisks)
      ? 'The passive copy cannot currently be activated.'
      : 'The passive copy’s storage is unavailable, so only one copy of the data remains.',
  );
}
