import {
  ACTIVATION_PROCEDURES,
  LOSSY_MOUNT_PROCEDURES,
  RESEED_PROCEDURES,
  RESUME_PROCEDURES,
  SITE_FAILURE_PROCEDURES,
} from './procedures.ts';
import {
  COPY_SELF_PROTECTION,
  DAG_MONITORING,
  LOST_LOG_RESILIENCE,
  REPLICATION_MONITORING,
  STORAGE_GROUP_COPY_STATUS,
} from './product-sources.ts';
import { ACTIVE_MANAGER, DAC_MODE, DATABASE_COPIES } from './sources.ts';
import type { StatedCauses } from './stated-cause.ts';

const BOTH_VERSIONS = { source: DAG_MONITORING, otherSource: STORAGE_GROUP_COPY_STATUS };
const CHECK_QUORUM =
  'If a DAG member is unreachable, check that the cluster is running, because no database can mount without quorum.';

/** The copy statuses of Exchange 2007 and of DAGs, and the problems that Healthy can hide, starting with the most serious. */
export const COPY_STATUS_CAUSES: StatedCauses = {
  'mounted-twice': {
    level: 'failure',
    title: 'A database is reported as mounted on two servers',
    meaning:
      'If both rows describe the same moment, this is split-brain: each server accepts changes that the other does not get. If a switchover or failover took place between the two rows, only the later row still applies.',
    nextStep:
      'Run `Get-MailboxDatabaseCopyStatus` again on both servers. If both still report Mounted, do not reconnect the sites or reseed until you know which copy users have been writing to, have stopped the DAG members in the other site, and have saved that site’s database files and logs.',
    source: DAC_MODE,
    symptom: 'mounted-twice',
  },
  'copy-dismounted': {
    level: 'effect',
    copyStatuses: ['Dismounted', 'Dismounting'],
    title: 'The active copy of a database is dismounted',
    meaning:
      'The active copy is offline (Dismounted) or is going offline (Dismounting). If the database serves users, they cannot open their mailboxes. A recovery database (`Recovery : True`) does not serve users.',
    nextStep: `Unless an administrator dismounted the database deliberately, look for the reason in the Application log. ${CHECK_QUORUM} Fix the fault, check that the database file is at its path, and then run \`Mount-Database\`. If Exchange offers to create an empty database, decline. If the active copy is lost or damaged, save any files that remain and activate an intact passive copy, which loses any logs that cannot be copied. Check a Failed copy for damage first, and restore a backup if no copy is intact. Do not reseed until the active copy is healthy and mounted.`,
    procedures: [...ACTIVATION_PROCEDURES, ...SITE_FAILURE_PROCEDURES, ...LOSSY_MOUNT_PROCEDURES],
    source: DAG_MONITORING,
  },
  'copy-failed': {
    level: 'effect',
    copyStatuses: ['Failed', 'FailedAndSuspended'],
    // Recognises a failed row even if its table has lost its heading or its line breaks.
    message:
      /(?:^(?:\S+ ){1,3}|\w\\[\w-]+ |healthy \d+ \d+ …)failed \d+ \d+(?!\S)|error while inspecting the logs and database/,
    healthChecks: ['DBCopyFailed', 'SGCopyFailed'],
    title: 'A database copy has failed',
    meaning:
      'A failed passive copy no longer receives or replays transaction logs, so it cannot protect the database until you repair it. If the failed copy is the active copy (`ActiveCopy : True`), users might be unable to open their mailboxes. In a DAG, Exchange retries a Failed passive copy automatically, but not a copy that is FailedAndSuspended.',
    nextStep:
      'Read the reason in `FailedMessage` (`Get-StorageGroupCopyStatus | Format-List`) or, in a DAG, in `ErrorMessage` (`Get-MailboxDatabaseCopyStatus | Format-List`). Fix that fault. For a passive copy, then suspend and resume replication. If it fails again, reseed it, but only from a healthy, mounted active copy. For an active copy, mount the database. Activate an intact passive copy only if the active copy is lost or damaged.',
    procedures: [...RESUME_PROCEDURES, ...RESEED_PROCEDURES],
    ...BOTH_VERSIONS,
    symptom: 'passive-copy-failed',
  },
  'copy-service-down': {
    level: 'effect',
    copyStatuses: ['ServiceDown', 'Service Down'],
    title: 'The Replication service for a database copy is unavailable',
    meaning:
      'The status ServiceDown means that the Microsoft Exchange Replication service is not running, or cannot be reached, on the server that hosts the copy.',
    nextStep: `Check that the server is running and reachable. Then check its \`MSExchangeRepl\` service, and start the service if it has stopped. ${CHECK_QUORUM}`,
    procedures: SITE_FAILURE_PROCEDURES,
    ...BOTH_VERSIONS,
  },
  'copy-disconnected': {
    level: 'effect',
    copyStatuses: ['DisconnectedAndHealthy', 'DisconnectedAndResynchronizing'],
    healthChecks: ['DBDisconnected'],
    title: 'A database copy cannot reach the active server',
    meaning:
      'The copy receives no new logs. When it lost its connection to the active copy, it was either healthy (DisconnectedAndHealthy) or being checked for divergence (DisconnectedAndResynchronizing).',
    nextStep: `Check that the active server is running. Then check the replication network, and that the firewalls allow the replication port (TCP 64327 by default). ${CHECK_QUORUM}`,
    procedures: SITE_FAILURE_PROCEDURES,
    source: DAG_MONITORING,
  },
  'copy-suspended': {
    level: 'effect',
    copyStatuses: ['Suspended'],
    healthChecks: ['DBCopySuspended', 'SGCopySuspended'],
    title: 'Replication to a database copy is suspended',
    meaning:
      'A suspended copy neither receives nor replays logs. The data at risk grows with the copy queue, and logs accumulate on the active copy’s disk.',
    nextStep:
      'Read `SuspendComment` in the full copy status to find out why an administrator suspended the copy. Do not resume a lagged copy or SCR target that is being used to recover older data. Otherwise, resume replication with `Resume-StorageGroupCopy` or, in a DAG, `Resume-MailboxDatabaseCopy`.',
    procedures: RESUME_PROCEDURES,
    ...BOTH_VERSIONS,
  },
  'copy-stopped': {
    level: 'effect',
    copyStatuses: ['Stopped'],
    title: 'Log copying to a storage group copy has stopped',
    meaning:
      'In Exchange 2007, the status Stopped means that logs are not being copied, so the passive copy falls behind the active copy.',
    nextStep:
      'Check that the `MSExchangeRepl` service is running, and look for its events in the Application log.',
    source: STORAGE_GROUP_COPY_STATUS,
  },
  'copy-queue-unknown': {
    level: 'effect',
    title: 'Exchange cannot tell how far a database copy is behind',
    meaning:
      'A copy queue length such as 9223372036854775766 is a marker, not a number of logs. The passive copy is in self-protection mode. It normally learns the active copy’s latest log, and that log’s time, from the cluster registry.',
    nextStep:
      'Check the cluster service and the clock on both servers. Before you force an activation, compare the log files of the two copies, because the data in any missing logs would be lost.',
    source: COPY_SELF_PROTECTION,
  },
  'copy-behind': {
    level: 'effect',
    healthChecks: ['DBLogCopyKeepingUp', 'SGCopyQueueLength'],
    title: 'A database copy has a long copy queue',
    titleWithQueue: (length) => `A database copy is ${length} logs behind`,
    meaning:
      'The passive copy has not yet copied and inspected these logs, so their data is at risk if the active copy fails. A copy can report Healthy while its queue grows.',
    nextStep:
      'Check the queue again in a few minutes. If it is not shrinking, check the replication network, the passive copy’s disks and the Application log. If the active copy is working, let this copy catch up before you activate it. If the active copy has failed, activation loses the data in any logs that cannot be copied.',
    source: REPLICATION_MONITORING,
    otherSource: ACTIVE_MANAGER,
  },
  'content-index': {
    level: 'effect',
    message:
      /content index catalog files in the following state|content ?index ?state ?: ?failed|content index…is (?:corrupt|failed)/,
    title: 'The content index of a database copy is not healthy',
    meaning:
      'By default, Exchange blocks a switchover to a copy whose content index (search catalogue) is unhealthy or out of date.',
    nextStep:
      'Check the Exchange search services. In Exchange 2010 to 2016, you can run `Update-MailboxDatabaseCopy -CatalogOnly` to reseed the content index of a passive copy from a healthy copy.',
    source: DATABASE_COPIES,
  },
  'copy-above-dial': {
    level: 'warning',
    title: 'A storage group copy is more than 6 logs behind',
    titleWithQueue: (length) => `A storage group copy is ${length} logs behind`,
    meaning:
      'The copy has not failed, but the data in these logs is at risk. In CCR, the most tolerant mount dial setting, BestAvailability, accepts the loss of 6 logs. If the active node failed now and its logs could not be copied, the database would not mount automatically.',
    nextStep:
      'Check the queue again in a few minutes. If it is not shrinking, check the replication network and the passive copy’s disks.',
    source: LOST_LOG_RESILIENCE,
  },
  'content-index-not-ready': {
    level: 'warning',
    title: 'The content index of a database copy may be out of date',
    meaning:
      'The content index (search catalogue) is suspended, is being built or has an unknown state. The database itself is not affected, but Exchange prefers to activate a copy whose content index is healthy.',
    nextStep:
      'If the state is Crawling or Seeding, wait for it to change to Healthy. Otherwise, read `ContentIndexErrorMessage` in the full copy status, and check the Exchange search services.',
    source: ACTIVE_MANAGER,
  },
  'replay-behind': {
    level: 'warning',
    healthChecks: ['DBLogReplayKeepingUp', 'SGReplayQueueLength'],
    title: 'A database copy has a long replay queue',
    titleWithQueue: (length) => `A database copy has ${length} logs to replay`,
    meaning:
      'These logs have been copied, but activation takes longer because they must be replayed first. This is normal for a lagged copy or an SCR target.',
    nextStep:
      'If the copy has no replay lag and the queue is not shrinking, check its disks and the Application log.',
    source: REPLICATION_MONITORING,
    otherSource: ACTIVE_MANAGER,
  },
  'copy-page-restore': {
    level: 'warning',
    copyStatuses: ['SinglePageRestore'],
    title: 'Exchange is restoring a page of a database copy',
    meaning:
      'The status SinglePageRestore means that Exchange is replacing a damaged database page.',
    nextStep: 'Wait for the restore to finish, and check the System log for disk errors.',
    source: DAG_MONITORING,
  },
  'none-mounted': {
    level: 'status',
    title: 'No listed copy of a database reports Mounted',
    meaning:
      'In a DAG, users can open their mailboxes only while one copy of their database is mounted. The active copy may be missing from this output, or the database may be offline.',
    nextStep:
      'Run `Get-MailboxDatabaseCopyStatus` with the name of the database to list all its copies, and check that one reports Mounted.',
    source: DAG_MONITORING,
  },
  'copy-initializing': {
    level: 'status',
    copyStatuses: ['Initializing'],
    healthChecks: ['DBInitializing', 'SGInitializing'],
    title: 'A database copy has the status Initializing',
    meaning:
      'In Exchange 2007, Initializing is normal after replication starts or resumes, and lasts until one log has been copied. On an idle server, that can take hours. In a DAG, Exchange is checking the database and its logs, which normally takes no more than 30 seconds.',
    nextStep:
      'In Exchange 2007, send 1 MB of mail to a mailbox in the storage group so that a log is closed and copied. If the status persists, or in a DAG, run `Test-ReplicationHealth`.',
    ...BOTH_VERSIONS,
  },
  'copy-resynchronizing': {
    level: 'status',
    copyStatuses: ['Resynchronizing'],
    title: 'A database copy has the status Resynchronizing',
    meaning:
      'Exchange is comparing the copy with the active copy to find and resolve any divergence.',
    nextStep:
      'Wait for the status to change to Healthy. If it does not, run `Test-ReplicationHealth`.',
    ...BOTH_VERSIONS,
  },
  'copy-seeding': {
    level: 'status',
    copyStatuses: ['Seeding', 'SeedingSource'],
    title: 'A database copy is being seeded',
    meaning:
      'A copy with the status Seeding is receiving the whole database or, in a DAG, the database, its content index or both. A copy with the status SeedingSource is supplying the data.',
    nextStep: 'Wait for seeding to finish. Until then, do not rely on the new copy for a failover.',
    ...BOTH_VERSIONS,
  },
  'copy-mounting': {
    level: 'status',
    copyStatuses: ['Mounting'],
    title: 'The active copy of a database is mounting',
    meaning: 'The active copy is coming online and does not yet accept client connections.',
    nextStep:
      'Wait for the status to change to Mounted. If it does not, check the Application log.',
    source: DAG_MONITORING,
  },
  'copy-not-configured': {
    level: 'status',
    copyStatuses: ['Disabled', 'NotSupported', 'Not Supported'],
    title: 'A storage group has no passive copy',
    meaning:
      'In Exchange 2007, Disabled means that no copy is configured for the storage group. Not Supported means that the server’s configuration does not support local continuous replication (LCR).',
    nextStep:
      'To see the status of an SCR target, run `Get-StorageGroupCopyStatus` with `-StandbyMachine` and the target’s name. Otherwise, if the storage group needs a copy, check the requirements and enable replication.',
    source: STORAGE_GROUP_COPY_STATUS,
  },
  'copy-working': {
    level: 'reading',
    copyStatuses: ['Healthy', 'Mounted', 'Copying'],
    title: 'A database copy reports Healthy, Copying or Mounted',
    meaning:
      'Healthy means that a passive copy is copying and replaying logs. In Exchange 2007, a copy that is receiving logs can also report Copying. Mounted means that the active copy is online and accepts client connections.',
    nextStep:
      'Check that no copy is missing from the output. Run the command again later, and check that the copy and replay queues stay close to 0 and that `LastInspectedLogTime` advances. A long replay queue is normal only for a lagged copy or an SCR target.',
    ...BOTH_VERSIONS,
  },
};
