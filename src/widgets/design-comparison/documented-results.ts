import type { NoteId } from './sources.ts';
import type { DesignId, DocumentedResultCell, FaultId } from './types.ts';

export const RECENT_CHANGES_LOST = {
  lossLevel: 'newest',
  lossText: 'Recent changes may be lost',
} as const;

const documented = (
  note: NoteId,
  result: Omit<DocumentedResultCell, 'kind' | 'note'>,
): DocumentedResultCell => ({
  kind: 'documented',
  note,
  ...result,
});

/** The result of losing the site, for all single-site designs. */
const SITE_LOST = documented('one-room', {
  recovery: 'never',
  text: 'Needs a rebuild',
  brief: { text: 'Needs a rebuild', lossText: 'mail lost' },
  reason: 'Everything is at one site',
  lossLevel: 'backup',
  lossText: 'Mail can be restored only from an off-site backup',
});

/** The result of losing the site for a CCR cluster that is not stretched. */
export const UNSTRETCHED_CCR_LOST: DocumentedResultCell = {
  ...SITE_LOST,
  note: 'ccr-two-sites',
  text: 'Needs a rebuild, unless the cluster spans two sites',
  reason: 'Both nodes are at one site',
};

/** A permanent deletion is replicated to every up-to-date copy like any other change. */
const PURGED = documented('purge-follows', {
  recovery: 'manual',
  text: 'Extract the mailbox from a backup',
  brief: { text: 'Use a backup', lossText: 'loss risk' },
  reason: 'Restore it separately, and extract the mailbox',
  lossLevel: 'backup',
  lossText: 'Newer mail needs the logs before the deletion',
});

/**
 * A lagged standby still has the mailbox if an administrator suspends replay in time. Mail in the same
 * log as the deletion is lost.
 */
const PURGED_WITH_LAGGED_COPY = documented('purge-waits', {
  recovery: 'manual',
  text: 'Extract the mailbox from a duplicate of the standby copy',
  brief: { text: 'Extract the mailbox', lossText: 'loss risk' },
  reason: 'Suspend replication in time, and do not activate',
  ...RECENT_CHANGES_LOST,
});

const SINGLE_SITE_RESULTS = { 'site-lost': SITE_LOST, 'mailbox-purged': PURGED };

/** The results that come from documentation because no simulation covers them. */
export const DOCUMENTED_RESULTS: Readonly<
  Record<DesignId, Readonly<Partial<Record<FaultId, DocumentedResultCell>>>>
> = {
  'one-server': SINGLE_SITE_RESULTS,
  lcr: SINGLE_SITE_RESULTS,
  scc: SINGLE_SITE_RESULTS,
  ccr: {
    'site-lost': documented('ccr-two-sites', {
      recovery: 'manual',
      text: 'Without SCR, service recovers only if the cluster spans two sites',
      brief: { text: 'Only if stretched', lossText: 'loss risk' },
      reason: 'Needs a node at each site, or SCR as well',
      ...RECENT_CHANGES_LOST,
    }),
    'mailbox-purged': PURGED,
  },
  scr: { 'mailbox-purged': PURGED_WITH_LAGGED_COPY },
};
