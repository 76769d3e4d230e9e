import { CCR_DISK_CAVEAT } from '../ccr-disk-caveat.ts';
import type { Source } from '#model/parameters';

const EXCHANGE_2007 =
  'https://learn.microsoft.com/en-us/previous-versions/office/exchange-server-2007';

/** Sources for the notes on results and for the modern equivalents. */
export const SOURCES = {
  strategies: {
    title: 'Microsoft, High Availability Strategies (Exchange Server 2007)',
    address: 'https://technet.microsoft.com/en-us/library/bb123523(v=exchg.80)',
  },
  lcr: {
    title: 'Microsoft, Local Continuous Replication (Exchange Server 2007)',
    address: `${EXCHANGE_2007}/bb125195(v=exchg.80)`,
  },
  scc: {
    title: 'Microsoft, Single Copy Cluster Recovery Behavior (Exchange Server 2007)',
    address: 'https://technet.microsoft.com/en-us/library/aa997195(v=exchg.80).aspx',
  },
  ccr: {
    title: 'Microsoft, Cluster Continuous Replication (Exchange Server 2007)',
    address: `${EXCHANGE_2007}/bb124521(v=exchg.80)`,
  },
  movesForDatabase: {
    title: 'SearchExchange: CCR overview (describes failover after a database failure)',
    address: 'http://searchexchange.techtarget.com/generic/0,295582,sid43_gci1304351,00.html',
  },
  partlyOnline: {
    title: 'Microsoft, Get-ClusteredMailboxServerStatus (describes the Partially Online state)',
    address: `${EXCHANGE_2007}/aa998632(v=exchg.80)`,
  },
  handoff: {
    title: 'Exchange Server 2007 help, Scheduled and Unscheduled Outages (CCR)',
  },
  twoSites: {
    title:
      'Henrik Walther, “Exchange Queue & A” column in TechNet Magazine (covers CCR across two sites)',
    address:
      'https://docs.microsoft.com/en-us/previous-versions/technet-magazine/dd440969(v=msdn.10)',
  },
  scr: {
    title: 'Microsoft, Activating Standby Continuous Replication Targets (Exchange Server 2007)',
    address: `${EXCHANGE_2007}/bb691321(v=exchg.80)`,
  },
  standbyLogs: {
    title: 'Ben Goodacre, Standby Continuous Replication',
    address: 'https://ben.goodacre.name/tech/Standby_Continuous_Replication_(Exchange_2007)',
  },
  recoveryMode: {
    title: 'Microsoft, Eseutil /R Recovery Mode (Exchange Server 2007)',
    address: `${EXCHANGE_2007}/bb123479(v=exchg.80)`,
  },
  laggedCopy: {
    title: 'Microsoft, Activate a lagged mailbox database copy (Exchange Server)',
    address:
      'https://learn.microsoft.com/exchange/high-availability/manage-ha/activate-lagged-db-copies',
  },
  instance: {
    title: 'Microsoft, Always On Failover Cluster Instances (SQL Server)',
    address:
      'https://learn.microsoft.com/en-us/sql/sql-server/failover-clusters/windows/always-on-failover-cluster-instances-sql-server',
  },
  availabilityGroup: {
    title: 'Microsoft, Availability modes of an Always On availability group (SQL Server)',
    address:
      'https://learn.microsoft.com/en-us/sql/database-engine/availability-groups/windows/availability-modes-always-on-availability-groups',
  },
  databaseGroup: {
    title: 'Microsoft, Database availability groups (Exchange Server)',
    address:
      'https://learn.microsoft.com/en-us/exchange/high-availability/database-availability-groups/database-availability-groups',
  },
  logShipping: {
    title: 'Microsoft, About Log Shipping (SQL Server)',
    address:
      'https://learn.microsoft.com/en-us/sql/database-engine/log-shipping/about-log-shipping-sql-server',
  },
} as const satisfies Record<string, Source>;

export type SourceId = keyof typeof SOURCES;

interface Note {
  readonly text: string;
  readonly sources: readonly [SourceId, ...SourceId[]];
}

/** Explanations of the results that are not simulated, or that depend on a disputed assumption. */
export const RESULT_NOTES = {
  'one-room': {
    text: 'All servers and disks are at one site. If that site is lost, only an off-site backup survives.',
    sources: ['strategies', 'lcr', 'scc'],
  },
  'ccr-disks': {
    text: `The simulation ${CCR_DISK_CAVEAT} If the active copy’s logs cannot be read, the move loses data. The administrator must then use the Windows cluster tools, because the Exchange tools refuse a move while replication is unhealthy.`,
    sources: ['movesForDatabase', 'partlyOnline', 'handoff'],
  },
  'ccr-two-sites': {
    text: 'Without an SCR target at another site, CCR survives the loss of a site only if its two nodes are at different sites. The surviving node takes over automatically if it can still reach the file share witness. Otherwise, an administrator must confirm that the other node is off, because a failed link looks the same, keep it from restarting, and then force quorum. Microsoft supports placing the nodes at different sites, but recommends SCR for site resilience.',
    sources: ['ccr', 'twoSites'],
  },
  'purge-follows': {
    text: 'By default, Exchange keeps a deleted mailbox for 30 days, but a permanent deletion bypasses that retention period. The deletion is replicated to any passive copy, like any other change. Restore the backup to a recovery storage group, not over the live database, and extract the mailbox. Other mailboxes lose nothing. If every log since the backup survives, replaying only the logs from before the deletion also recovers the mailbox’s newer mail. Otherwise, that mail is lost. Microsoft documents this partial replay for lagged copies in later versions, and this page assumes that it also works for a restored backup.',
    sources: ['lcr', 'ccr', 'recoveryMode', 'laggedCopy'],
  },
  'purge-waits': {
    text: 'The standby server receives the mailbox deletion immediately, but waits one day before applying it. Do not activate the standby copy, because activation replays the deletion. Within that day, suspend replication, duplicate the standby’s files, replay the logs from before the deletion into the duplicate, and extract the mailbox. Mail in the same log as the deletion is not recovered. This result is based on Microsoft’s recovery procedure for Exchange 2010.',
    sources: ['scr', 'standbyLogs', 'laggedCopy'],
  },
} as const satisfies Record<string, Note>;

export type NoteId = keyof typeof RESULT_NOTES;
