import type { NoteId } from './sources.ts';
import type { DesignId, DocumentedResultCell, FaultId, FaultResult } from './types.ts';

const NEWEST = { lost: 'newest', loss: 'Recent changes may be lost' } as const;
const NOTHING = { lost: 'nothing', loss: '' } as const;

const documented = (note: NoteId, result: FaultResult): DocumentedResultCell => ({
  kind: 'documented',
  note,
  ...result,
});

/** Returns the table cell for a fault that an administrator resolves with a manual failover. */
const manualMoveResult = (loss: Pick<FaultResult, 'lost' | 'loss'>): DocumentedResultCell =>
  documented('ccr-disks', { back: 'hand', text: 'About 10 min', ...loss });

/** The result of losing the site, for all single-site designs. */
const SITE_LOST = documented('one-room', {
  back: 'never',
  text: 'No recovery',
  lost: 'backup',
  loss: 'Mail can be restored only from an off-site backup',
});

/** A permanent deletion is replicated to every up-to-date copy like any other change. */
const PURGED = documented('purge-follows', {
  back: 'hand',
  text: 'Restore from backup',
  lost: 'backup',
  loss: 'Mail received after the last backup is lost',
});

/** A lagged standby still has the mailbox if an administrator suspends replay in time. */
const PURGED_WITH_LAGGED_COPY = documented('purge-waits', {
  back: 'hand',
  text: 'Restore from the standby copy',
  ...NOTHING,
});

const IN_ONE_SITE = { 'site-lost': SITE_LOST, 'mailbox-purged': PURGED };

/** The results that come from documentation because no simulation covers them. */
export const DOCUMENTED_RESULTS: Readonly<
  Record<DesignId, Readonly<Partial<Record<FaultId, DocumentedResultCell>>>>
> = {
  'one-server': IN_ONE_SITE,
  lcr: IN_ONE_SITE,
  scc: IN_ONE_SITE,
  ccr: {
    'storage-cable': manualMoveResult(NEWEST),
    'database-disk': manualMoveResult(NOTHING),
    'both-disks': manualMoveResult(NEWEST),
    'array-away': manualMoveResult(NEWEST),
    'site-lost': documented('ccr-two-sites', {
      back: 'hand',
      text: 'Service recovers only if the cluster spans two sites',
      ...NEWEST,
    }),
    'mailbox-purged': PURGED,
  },
  scr: { 'mailbox-purged': PURGED_WITH_LAGGED_COPY },
};
