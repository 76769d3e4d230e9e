import { ACTIVATION_PROCEDURES, RESEED_PROCEDURES } from './procedures.ts';
import {
  DAG_MONITORING,
  DAG_OVERVIEW,
  EXCHANGE_BACKUP,
  HANDOFF_WHILE_INITIALIZING,
  NEW_DATABASE_NOT_FOUND,
  RESEED_COPY,
  TRANSPORT_DATABASE,
} from './product-sources.ts';
import {
  ACTIVE_MANAGER,
  DAC_MODE,
  DAGS,
  DATABASE_COPIES,
  ESE_ERRORS,
  MANAGED_AVAILABILITY,
} from './sources.ts';
import type { StatedCauses } from './stated-cause.ts';

/** The damage that the database engine reports, to a file that may belong to the active copy. */
export const DAMAGE_CAUSES = ['exchange-corrupt', 'log-corrupt', 'log-missing', 'log-mismatch'];
const ACTIVE_COPY_FAULTS = [...DAMAGE_CAUSES, 'copy-dismounted', 'mounted-twice'];
const RECOVER_ACTIVE_COPY =
  'save its database and log files. Then activate a healthy copy or, without one, restore a backup.';

/** Failures that Exchange and its database engine (ESE) report. */
export const EXCHANGE_CAUSES: StatedCauses = {
  'exchange-disk-full': {
    level: 'root',
    evidenceKeys: ['log-disk-full'],
    eseErrors: { LogDiskFull: -529, DiskFull: -1808 },
    title: 'An Exchange log or database disk is full',
    meaning:
      'Exchange dismounts a database when it cannot write to the disk. Transaction logs can fill the disk when backups fail or a passive copy falls behind.',
    nextStep:
      'Check the free disk space, the date of the last full backup and the copy queue lengths. Do not delete any transaction logs.',
    source: ESE_ERRORS,
    symptom: 'log-disk-full',
  },
  'transport-database': {
    level: 'root',
    message: /database may be corrupted\. the microsoft exchange transport service/,
    title: 'A database of the Exchange Transport service is damaged',
    meaning:
      'The error concerns the mail queue or another database of the Transport service, or its logs. It does not concern a mailbox database, so activating, reseeding or restoring one will not fix this error.',
    nextStep:
      'Check the storage and the antivirus exclusions. Stop the Transport service, and copy the affected database’s folder to a safe place, because a queue database can hold undelivered mail. Then repair or replace that database.',
    source: TRANSPORT_DATABASE,
    yieldsTo: [...ACTIVE_COPY_FAULTS, 'dirty-shutdown'],
  },
  'passive-copy-damaged': {
    level: 'root',
    title: 'A passive database copy or one of its logs is damaged',
    meaning:
      'The Replication service reported the error while it was replaying logs into the passive copy.',
    nextStep:
      'Do not activate this copy. Check its storage. Reseed it only after you have confirmed that the active copy is mounted and undamaged, because reseeding deletes the passive copy.',
    yieldsTo: ACTIVE_COPY_FAULTS,
    procedures: RESEED_PROCEDURES,
    source: RESEED_COPY,
    symptom: 'passive-copy-failed',
  },
  'exchange-corrupt': {
    level: 'root',
    message: /\b[1-9]\d* (?:bad checksums|wrong page numbers)/,
    evidenceKeys: ['bad-checksum'],
    eseErrors: {
      ReadVerifyFailure: -1018,
      PageNotInitialized: -1019,
      DatabaseCorrupted: -1206,
      BadPageLink: -327,
      DbTimeTooOld: -566,
      DbTimeTooNew: -567,
      ReadLostFlushVerifyFailure: -1119,
    },
    title: 'An Exchange database is corrupt',
    meaning:
      'A database page is damaged or is not the version that Exchange expected. A storage fault is a common cause.',
    nextStep: `Check the storage first, and find out which copy the file belongs to. If it is a passive copy, do not activate it: confirm that the active copy is healthy and mounted, and then reseed the passive copy. If the active copy is damaged, do not reseed, which deletes the good copy, but ${RECOVER_ACTIVE_COPY} Use \`eseutil /p\` only as a last resort, because a repair can cause data loss.`,
    procedures: [...ACTIVATION_PROCEDURES, ...RESEED_PROCEDURES],
    source: ESE_ERRORS,
    symptom: 'database-is-corrupt',
  },
  'log-corrupt': {
    level: 'root',
    eseErrors: {
      LogFileCorrupt: -501,
      LogReadVerifyFailure: -612,
      CheckpointCorrupt: -533,
      LogCorruptDuringHardRestore: -573,
      LogCorruptDuringHardRecovery: -574,
      LogCorrupted: -1852,
    },
    title: 'An Exchange log or checkpoint file is corrupt',
    meaning:
      'The database engine could not read a transaction log file or a checkpoint file. As a result, database recovery or a backup might fail.',
    nextStep: `Check the logs with \`eseutil /ml\` and the checkpoint file with \`eseutil /mk\`. Then check the storage and the antivirus exclusions. Do not delete any transaction logs. If the active copy cannot be mounted, ${RECOVER_ACTIVE_COPY}`,
    procedures: ACTIVATION_PROCEDURES,
    source: ESE_ERRORS,
  },
  'log-missing': {
    level: 'root',
    message:
      /committedlogfilemissing|required log file…is missing|error -1811 …while opening log ?file/,
    eseErrors: {
      MissingLogFile: -528,
      RequiredLogFilesMissing: -543,
      MissingPreviousLogFile: -509,
      CommittedLogFilesMissing: -582,
    },
    codes: ['error -1811'],
    title: 'An Exchange transaction log is missing',
    meaning:
      'The database needs a log file that is not in the log folder. An administrator may have deleted the file, or antivirus software may have quarantined it.',
    nextStep: `Run \`eseutil /mh\` on the dismounted database, and compare the “Log Required” range with the log files on the disk. Look for the missing files in the antivirus quarantine and in your backups. If the active copy still cannot be mounted, ${RECOVER_ACTIVE_COPY}`,
    procedures: ACTIVATION_PROCEDURES,
    source: ESE_ERRORS,
  },
  'copy-log-missing': {
    level: 'root',
    message:
      /file check failed ?: log ?file …was not found|log file …is missing on the production copy/,
    evidenceKeys: ['2059'],
    title: 'A log file of a database copy is missing',
    meaning:
      'The Replication service did not find a transaction log that the copy needs, so replication to this copy has stopped.',
    nextStep:
      'Look for the file in the antivirus quarantine and in the active copy’s log folder. If you can put it back, resume replication. Otherwise, confirm that the active copy is healthy and mounted, and reseed the failed copy.',
    procedures: RESEED_PROCEDURES,
    yieldsTo: ACTIVE_COPY_FAULTS,
    source: RESEED_COPY,
    symptom: 'passive-copy-failed',
  },
  'log-mismatch': {
    level: 'root',
    eseErrors: {
      AttachedDatabaseMismatch: -1216,
      BadLogSignature: -530,
      BadDbSignature: -531,
      DatabaseLogSetMismatch: -539,
      InvalidLogSequence: -515,
      ConsistentTimeMismatch: -551,
    },
    title: 'An Exchange database does not match its transaction logs',
    meaning:
      'A database file is missing, or the database and log files do not belong together. As a result, the database engine cannot replay the logs into this database copy.',
    nextStep: `Check that the database file is in its original location, and read its header with \`eseutil /mh\`. If it is a passive copy, confirm that the active copy is healthy and mounted, and then reseed. Save the existing database and log files first, because reseeding replaces them. If the active copy cannot be mounted, ${RECOVER_ACTIVE_COPY}`,
    procedures: ACTIVATION_PROCEDURES,
    source: ESE_ERRORS,
  },
  'file-locked': {
    level: 'root',
    eseErrors: { FileAccessDenied: -1032 },
    title: 'Exchange cannot access a database or log file',
    meaning:
      'Another process has locked the file, or Exchange does not have permission to access it. Eseutil cannot open a mounted database, so the error is expected in that case.',
    nextStep:
      'If Eseutil reported the error, check whether the database is mounted. Dismounting it for the check disconnects its users. Otherwise, check the antivirus exclusions and the folder’s permissions. Also check whether a backup is running.',
    source: ESE_ERRORS,
  },
  'witness-server': {
    level: 'root',
    message:
      /(?:witness server|file share witness)…(?:wmi exception|firewall may be blocking)|unable to access file shares on (?:the )?witness/,
    evidenceKeys: ['witness-access'],
    title: 'Exchange cannot manage the witness server',
    meaning:
      'Exchange could not create or reach the witness share. The usual causes are a firewall rule and missing permissions.',
    nextStep:
      'Check that the witness server’s firewall allows file sharing and WMI. If the witness server does not run Exchange, also check that its local Administrators group contains the Exchange Trusted Subsystem group.',
    source: DAGS,
  },
  'exchange-io': {
    level: 'failure',
    eseErrors: { DiskIO: -1022, LogWriteFail: -510 },
    title: 'Exchange could not read or write a file',
    meaning: 'A request to read or write a database or log file failed.',
    nextStep: `Check the storage first: look for disk events in the System log, and check the free space. If the disk is only offline, reconnect it and mount the database. If the active copy is damaged, ${RECOVER_ACTIVE_COPY}`,
    procedures: ACTIVATION_PROCEDURES,
    source: ESE_ERRORS,
  },
  'exchange-memory': {
    level: 'failure',
    message:
      /jet_?err(?:or)?(?:versionstore)?outofmemory|version store for this instance…has reached its maximum size/,
    codes: ['JET_errOutOfMemory', 'JET_errVersionStoreOutOfMemory'],
    title: 'The Exchange database engine ran out of memory',
    meaning:
      'Either the server is short of memory, or a long-running transaction has filled the database engine’s version store.',
    nextStep:
      'Check the server’s free memory. Look in the Application log for ESE event 623, which reports a long-running transaction.',
    source: ESE_ERRORS,
  },
  'dirty-shutdown': {
    level: 'failure',
    message: /state: dirty shutdown/,
    eseErrors: { DatabaseDirtyShutdown: -550, DatabaseInconsistent: -550 },
    title: 'An Exchange database is in the “Dirty Shutdown” state',
    meaning:
      'The database is inconsistent until its transaction logs are replayed. This state is normal for a passive or lagged copy, and after a restore. It does not mean that the database is corrupt.',
    nextStep:
      'Do not run `eseutil /r` on a passive or lagged copy that is still used for replication. In other cases, first copy the database and its logs to a safe place. Next, run `eseutil /mh` and check that the logs in the “Log Required” range exist. Then replay the logs with `eseutil /r`.',
    source: ESE_ERRORS,
  },
  'forced-restart': {
    level: 'failure',
    message:
      /(?:responder|recovery ?action|actionid)…forcereboot|forcereboot…(?:responder|requester)/,
    title: 'Managed Availability tried to force a restart of the server',
    meaning:
      'A health check kept failing, so Exchange tried to restart the server by forcing a stop error (blue screen). Exchange limits how often it does this, so the restart may have been skipped.',
    nextStep:
      'Check the `ManagedAvailability/RecoveryActionResults` event log to see which responder requested the restart and whether the restart succeeded. Then find out why the health check failed.',
    source: MANAGED_AVAILABILITY,
    isLoggedAfterRestart: true,
  },
  'mount-dial': {
    level: 'failure',
    evidenceKeys: ['mount-dial'],
    title: 'A database copy is missing too many logs to be activated',
    meaning:
      'The copy queue length exceeds the limit for activation. If you mount the database without the missing logs, you can lose mail.',
    nextStep:
      'Check the copy queue length. Then check whether the missing logs are available on the server that previously hosted the active copy.',
    source: ACTIVE_MANAGER,
    symptom: 'moved-and-not-mounted',
  },
  diverged: {
    level: 'failure',
    message: /appears to be inconsistent with the active database copy/,
    evidenceKeys: ['diverged'],
    title: 'A database copy is inconsistent with the active copy',
    meaning: 'The passive copy is corrupt or has diverged from the active copy.',
    nextStep:
      'Save the affected copy’s database file and logs before you reseed it. They may contain mail that was lost in a failover, and reseeding overwrites them. Confirm that another copy is active and healthy. Then suspend and reseed the affected copy.',
    source: RESEED_COPY,
    symptom: 'copy-failed-after-failover',
  },
  'reseed-required': {
    level: 'failure',
    message:
      /full re-?seed is required|re-?seeding the passive (?:node|copy) is (?:now )?required|incremental (?:re)?seed(?:ing)? of…(?:encountered an error|failed)|(?:database|storage group) copy…(?:must|needs to) be re-?seeded/,
    evidenceKeys: ['2095'],
    title: 'A database copy must be reseeded',
    meaning:
      'Exchange could not replay a log into the passive copy or resynchronise it with the active copy, so the copy no longer protects the database.',
    nextStep:
      'Confirm that the active copy is mounted and healthy. If a failover lost mail, save the affected copy’s database file and logs, because reseeding overwrites them. Then suspend and reseed that copy.',
    procedures: RESEED_PROCEDURES,
    source: RESEED_COPY,
    symptom: 'passive-copy-failed',
  },
  dac: {
    level: 'failure',
    evidenceKeys: ['dac'],
    title: 'DAC mode is preventing databases from mounting',
    meaning:
      'In Datacenter Activation Coordination (DAC) mode, a DAG member cannot mount databases immediately after a restart. It must first contact one member that can already mount databases, or every member in the `StartedMailboxServers` list.',
    nextStep:
      'Run `Get-DatabaseAvailabilityGroup`, and compare the `StartedMailboxServers` and `StoppedMailboxServers` lists with the DAG members that are actually running.',
    source: DAC_MODE,
    symptom: 'databases-do-not-mount',
  },
  'activation-blocked': {
    level: 'failure',
    message:
      /databasecopyautoactivationpolicy…blocked|activation (?:is|has been) (?:suspended|blocked) (?:for|on)|exceed…maximum(?:activedatabases| number of active databases)/,
    title: 'A setting blocks the activation of a database copy',
    meaning:
      'Automatic activation may be blocked for the server or for the database copy. Alternatively, the server may have reached its maximum number of active databases.',
    nextStep:
      'Run `Get-MailboxServer`, and check `DatabaseCopyAutoActivationPolicy` and `MaximumActiveDatabases`. Also check whether the server is still in maintenance mode and whether activation is suspended for the database copy.',
    source: DAGS,
  },
  'replication-service': {
    level: 'failure',
    message: /exchange replication service (?:may|does) not (?:appear to )?be running/,
    healthChecks: ['ReplayService', 'TasksRpcListener'],
    title: 'The Exchange Replication service could not be reached',
    meaning:
      'The Replication service did not respond on the server named in the message. The service may have stopped or hung, or RPC traffic to it may be blocked.',
    nextStep:
      'Run `Test-ReplicationHealth` for the server named in the message, and check its `MSExchangeRepl` service. Then check the firewall rules and DNS name resolution between the servers.',
    source: DAG_MONITORING,
    followsStop: true,
  },
  'not-replicated': {
    level: 'failure',
    message: /mapiexception(?:ad)?notfound: unable to mount database/,
    evidenceKeys: ['account-not-replicated'],
    codes: ['MapiExceptionNotFound', 'MapiExceptionADNotFound'],
    title: 'Active Directory replication may not have finished',
    meaning:
      'If you have just created a database or computer account, the domain controller that Exchange uses has probably not received the new object yet.',
    nextStep:
      'Wait for Active Directory replication, and then try again. In Exchange 2010 and later, you can run `Set-ADServerSettings -PreferredServer` so that all your commands use the same domain controller.',
    source: NEW_DATABASE_NOT_FOUND,
  },
  'dag-quorum': {
    level: 'effect',
    evidenceKeys: ['dag-quorum'],
    title: 'The DAG has no quorum',
    meaning:
      'Either the cluster service is stopped on this server, or the server cannot reach a majority of the DAG’s voters. The voters are the DAG members and, if the number of members is even, the witness.',
    nextStep:
      'Read the reason after “Error:” in the message. Run `Get-ClusterNode` to see the state of each DAG member, and check that the witness share is reachable.',
    source: DAG_OVERVIEW,
  },
  'dag-witness-failed': {
    level: 'effect',
    message: /witness is in a failed state/,
    title: 'The DAG’s witness has failed',
    meaning:
      'The DAG cannot count the witness’s vote. Its databases can stay mounted, but the loss of a member can now cost the DAG its quorum.',
    nextStep:
      'Do not restart a DAG member until the witness is online. Check that the witness server is running, and that each member can reach its share. If the share is gone, run `Set-DatabaseAvailabilityGroup` to create it again.',
    source: DAGS,
  },
  'log-copy': {
    level: 'effect',
    message:
      /log copier was unable to (?:communicate|continue)|communication was terminated by server/,
    title: 'Log shipping between DAG members was interrupted',
    meaning: 'The passive copy could not get logs from the active server.',
    nextStep:
      'Check that the active server is running. Then test the replication network and the replication port (TCP 64327 by default).',
    source: DAG_MONITORING,
    followsStop: true,
  },
  seeding: {
    level: 'effect',
    message: /seeding operation failed\. error|error occurred while performing the seed operation/,
    title: 'Seeding a database copy failed',
    meaning:
      'Exchange could not copy the database to the target server. The text after the last “Error:” in the message usually gives the reason.',
    nextStep:
      'On the target server, check that the database and log paths are valid and that the disks have enough free space. Look for old database or log files in those paths. Then check the network between the servers.',
    source: DATABASE_COPIES,
  },
  'backup-failed': {
    level: 'warning',
    message:
      /exchange (?:replication service )?vss writer(?: \(?instance [^ ]+)? (?:has )?(?:failed|unsuccessfully)|exchange…backup…no log files were truncated|microsoft exchange (?:replica )?writer'[^[]{0,200}\[\d+\] failed/,
    title: 'An Exchange backup did not complete',
    meaning:
      'The Exchange writer for the Volume Shadow Copy Service (VSS) failed. Unless circular logging is on, the transaction logs are not truncated until a backup succeeds, so they can fill the disk.',
    nextStep:
      'Check the free space on the log disk, but do not delete any transaction logs. Find the backup’s first error in the Application log, fix that fault, and run a full backup.',
    source: EXCHANGE_BACKUP,
    symptom: 'log-disk-full',
  },
  'truncation-failed': {
    level: 'warning',
    message:
      /log truncation failed for (?:database|storage group)|failed to notify source server…truncation point|log truncation request to the information store…failed/,
    title: 'Exchange could not truncate its transaction logs',
    meaning: 'Old transaction logs are not being deleted, so they can fill the disk.',
    nextStep:
      'Check the free space on the log disk of every copy, but do not delete any transaction logs. Check that every copy is healthy, because a failed or suspended copy prevents truncation. Then check that the last backup succeeded.',
    source: DATABASE_COPIES,
    symptom: 'log-disk-full',
  },
  'handoff-refused': {
    level: 'effect',
    message: /replication is in a failed, seeding,? or suspended state/,
    title: 'Exchange refused a handoff because a passive copy is not ready',
    meaning:
      'Exchange 2007 does not move a clustered mailbox server while continuous replication is in a failed, seeding or suspended state. The status Initializing also causes this error, although the message does not name it.',
    nextStep:
      'Run `Get-StorageGroupCopyStatus`. Repair a failed copy, resume a suspended copy, or wait for seeding to finish. If the status is Initializing, send 1 MB of mail to a mailbox in that storage group so that a log is closed and copied. Try again when every copy is Healthy.',
    procedures: [
      {
        title: 'Perform a handoff in CCR',
        url: '/articles/cluster-continuous-replication/#perform-a-handoff',
      },
    ],
    source: HANDOFF_WHILE_INITIALIZING,
  },
};
