import {
  DATABASE_HEALTH,
  ENDPOINT_CERTIFICATES,
  FRAGMENTED_FILES,
  GROUP_CONFIGURATION,
  LOG_HELD_BY_REPLICA,
  PREPARE_SECONDARY,
  REPLICA_DISCONNECTED,
  SQL_LOG_FULL,
  sqlErrorPage,
} from './product-sources.ts';
import { SQL_ERRORS, SQL_FAILOVER, SQL_FORCED_FAILOVER, SQL_NO_FAILOVER } from './sources.ts';
import type { StatedCauses } from './stated-cause.ts';

/** Failures that SQL Server and its cluster resource report. */
export const SQL_SERVER_CAUSES: StatedCauses = {
  'paged-out': {
    level: 'root',
    message: /significant part of sql server process memory has been paged out/,
    errors: [17_890],
    title: 'Windows paged out SQL Server’s memory',
    meaning:
      'Windows moved much of SQL Server’s memory to the paging file, usually because the server was short of memory. Heavy paging can stall SQL Server for long enough that an availability group’s lease expires.',
    nextStep:
      'Check the `max server memory` setting and the memory use of other processes. On a virtual machine, also check whether the host’s memory is overcommitted.',
    source: sqlErrorPage(17_890),
  },
  'sql-memory': {
    level: 'root',
    message:
      /insufficient (?:system )?memory (?:in resource pool|to run this query|available in the buffer pool)|failed allocate pages: fail_page_allocation/,
    errors: [701, 802],
    codes: ['FAIL_PAGE_ALLOCATION'],
    title: 'SQL Server ran out of memory',
    meaning: 'SQL Server could not allocate the memory that it needed.',
    nextStep: 'Read the memory report in the ERRORLOG, and check the `max server memory` setting.',
    source: sqlErrorPage(701),
  },
  workers: {
    level: 'root',
    message: /to spawn a thread to process a new login or connection/,
    errors: [17_189],
    evidenceKeys: ['35217', '17884'],
    title: 'SQL Server’s worker threads were exhausted or deadlocked',
    meaning:
      'SQL Server could not start new tasks. This usually means that all its worker threads were busy or blocked, which can stall health checks and replication.',
    nextStep:
      'Before you increase the `max worker threads` setting, look for blocked or long-running queries and check the processor load.',
    source: sqlErrorPage(17_884),
  },
  'non-yielding': {
    level: 'root',
    message: /non-yielding (?:scheduler|iocp|resource monitor)/,
    evidenceKeys: ['17883'],
    title: 'A SQL Server thread did not yield',
    meaning:
      'A SQL Server thread did not release its scheduler, so other tasks could not run. This can cause the health check to time out. If SQL Server also writes a memory dump, the availability group’s lease can expire.',
    nextStep:
      'If SQL Server’s `LOG` folder contains a dump file, keep the file for Microsoft Support. Check whether a cumulative update fixes the problem.',
    source: SQL_FAILOVER,
    symptom: 'health-report-missing',
  },
  'system-login': {
    level: 'root',
    message:
      /(?:\[hadrag\]|failed to run diagnostics command)…(?:does not have permission to perform this action|permission was denied|login failed for user)|login failed for user .nt authority.system/,
    unless:
      /server is in (?:script upgrade|single.user) mode|explicitly specified database|failed to open the database/,
    title: 'The cluster’s account is missing SQL Server permissions',
    meaning:
      'The cluster uses the `NT AUTHORITY\\SYSTEM` login to check SQL Server’s health. If that login is missing or lacks permissions, the cluster cannot bring an availability group online.',
    nextStep:
      'On every replica, check that `NT AUTHORITY\\SYSTEM` has the `CONNECT SQL`, `VIEW SERVER STATE` and `ALTER ANY AVAILABILITY GROUP` permissions.',
    source: SQL_NO_FAILOVER,
  },
  'endpoint-anonymous': {
    level: 'root',
    message: /anonymous logon. does not have connect permission on the endpoint/,
    title: 'The endpoint refused an anonymous connection',
    meaning:
      'A connection to the database mirroring endpoint was anonymous. This can happen if a replica does not run under a domain account.',
    nextStep:
      'Do not give `NT AUTHORITY\\ANONYMOUS LOGON` access to the endpoint, because that would allow unauthenticated connections. Check whether the client address in the message belongs to a replica. If it does, run that replica under a domain account, or use certificates for the endpoints.',
    source: GROUP_CONFIGURATION,
  },
  'endpoint-permission': {
    level: 'root',
    evidenceKeys: ['28034'],
    unless: /anonymous logon/,
    title: 'A login lacks permission to connect to the endpoint',
    meaning:
      'The login named in the message does not have the `CONNECT` permission on the database mirroring endpoint.',
    nextStep:
      'Check that the login named in the error is the account that the other replica uses. If so, make sure that this login exists on the replica that logged the error. Then use `GRANT CONNECT ON ENDPOINT` to allow the login to connect.',
    source: GROUP_CONFIGURATION,
    symptom: 'replica-does-not-connect',
  },
  'endpoint-certificate': {
    level: 'root',
    evidenceKeys: ['28035', '28036'],
    title: 'An endpoint certificate is missing or not valid',
    meaning: 'The replicas cannot authenticate each other with their certificates.',
    nextStep:
      'On both replicas, query `sys.certificates` in the `master` database. Compare the certificates and their expiry dates.',
    source: ENDPOINT_CERTIFICATES,
    symptom: 'replica-does-not-connect',
  },
  'endpoint-settings': {
    level: 'root',
    message: /no compatible (?:encryption algorithm|authentication protocol)/,
    title: 'The endpoints’ security settings do not match',
    meaning: 'The replicas have no encryption algorithm or authentication method in common.',
    nextStep:
      'Compare the encryption and authentication settings in `sys.database_mirroring_endpoints` on both replicas.',
    source: REPLICA_DISCONNECTED,
  },
  'port-in-use': {
    level: 'root',
    message:
      /tcp port is already in use|(?:endpoint|transport) (?:cannot|could not|is unable to) listen|server tcp provider failed to listen on|failed to start a listener for virtual network name/,
    errors: [9692, 26_023, 26_075],
    title: 'SQL Server cannot listen on a port',
    meaning:
      'SQL Server could not open the port that is configured for the instance, an endpoint or a listener. Another process may already be using that port.',
    nextStep:
      'Read the reason in the message. If the port is in use, run `Get-NetTCPConnection -LocalPort` with the port number. In the output, `OwningProcess` is the ID of the process that is using the port. On Windows Server 2003, run `netstat -ano` instead.',
    source: REPLICA_DISCONNECTED,
  },
  'encryption-key': {
    level: 'root',
    message:
      /cannot find server certificate with thumbprint|create a master key in the database or open the master key|unable to load user-specified certificate/,
    errors: [33_111, 15_581, 26_014],
    title: 'A certificate or encryption key is unavailable',
    meaning:
      'SQL Server cannot find or open a certificate or key. Errors 33111 and 15581 usually relate to an encrypted database or backup, and error 26014 relates to the TLS certificate for client connections.',
    nextStep:
      'For an encrypted database, check that the certificate and its private key are on every replica, and that every replica can open the master key. For a TLS error, check that the certificate is installed correctly on this server.',
    source: SQL_ERRORS,
  },
  'upgrade-script': {
    level: 'root',
    message: /script level upgrade for database…failed/,
    errors: [912],
    title: 'A database upgrade script failed after SQL Server was updated',
    meaning:
      'The database named in the message stays offline until its upgrade scripts succeed. If that database is `master`, SQL Server cannot start.',
    nextStep:
      'In the ERRORLOG, read the error that was logged just before the upgrade script failed.',
    source: sqlErrorPage(912),
  },
  'log-held': {
    level: 'root',
    message: /is full due to .availability_replica/,
    title: 'A secondary replica is preventing log truncation',
    meaning:
      'The transaction log is full. SQL Server cannot truncate it until every secondary replica has received and applied (redone) the log records.',
    nextStep:
      'Query `sys.dm_hadr_database_replica_states` to find a replica that is disconnected, suspended or slow.',
    source: LOG_HELD_BY_REPLICA,
  },
  'always-on-disabled': {
    level: 'root',
    message:
      /availability (?:groups feature|replica manager) (?:is disabled|must be enabled)|availability groups feature is not enabled/,
    title: 'Always On availability groups are not enabled',
    meaning:
      'SQL Server reports that the Always On availability groups feature is disabled on this instance.',
    nextStep:
      'If the error appeared when you added a database file, install the latest cumulative update. Otherwise, if this instance is meant to host a replica, enable Always On availability groups in SQL Server Configuration Manager and restart the instance.',
    source: GROUP_CONFIGURATION,
  },
  'page-corrupt': {
    level: 'failure',
    message:
      /detected a logical consistency-based i\/o error|log scan number…is not valid|error occurred while processing the log for database/,
    errors: [824, 9003, 9004],
    title: 'A database page or transaction log failed a consistency check',
    meaning:
      'A damaged page (error 824) usually indicates a storage fault. Errors 9003 and 9004 mean that the transaction log may be damaged or may not match the data file.',
    nextStep:
      'Check the System log for disk errors, and confirm that you have a good backup. For error 824, run `DBCC CHECKDB` without a repair option, because a repair can cause data loss. If a transaction log error prevents the database from starting, copy the data and log files to a safe place, and then restore a backup.',
    source: sqlErrorPage(824),
  },
  'file-access': {
    level: 'failure',
    message:
      /fcb::open failed|unable to open the physical file|could not open error log file|error…occurred while opening file…to obtain configuration|directory lookup for the file…failed/,
    errors: [17_204, 17_207, 17_113, 17_058],
    title: 'SQL Server cannot open a file',
    meaning:
      'A file or folder on this server is missing, inaccessible to the service account, or locked by another process.',
    nextStep:
      'Read the operating system error in the message. Check that the path exists on every node, and that the service account has permission to use it.',
    source: sqlErrorPage(17_207),
  },
  'file-fragmented': {
    level: 'failure',
    message: /operating system (?:returned error (?:665|1450)|error:? 665)\b/,
    codes: ['error 665', 'error 1450'],
    title: 'A SQL Server file may be too fragmented',
    meaning:
      'Errors 665 and 1450 can occur when a heavily fragmented file reaches an NTFS limit. The file is often a database snapshot, such as the one that `DBCC CHECKDB` creates. Error 1450 can also mean that Windows is low on system resources.',
    nextStep:
      'If the file name contains `MSSQL_DBCC`, run `DBCC CHECKDB` at a quieter time or on a restored copy. For other files, check the fragmentation, and consider moving them to an ReFS volume.',
    source: FRAGMENTED_FILES,
  },
  'io-error': {
    level: 'failure',
    message:
      /operating system returned error…to sql server during a|write error during log flush|logwriter: operating system error/,
    errors: [823],
    unless: /error:? (?:665|1450)\b/,
    title: 'SQL Server could not read or write a database file',
    meaning:
      'Windows returned an error when SQL Server tried to read or write a data file or log file.',
    nextStep:
      'Read the operating system error in the message, and check the System log for disk events. Errors 665 and 1450 indicate a file system or resource limit. For any other error, also check the database with `DBCC CHECKDB`.',
    source: sqlErrorPage(823),
  },
  'log-full': {
    level: 'failure',
    message: /transaction log for database…is full/,
    evidenceKeys: ['9002'],
    title: 'A transaction log is full',
    meaning:
      'The database cannot accept changes until the transaction log is truncated or has room to grow.',
    nextStep:
      'Check the `log_reuse_wait_desc` column in `sys.databases`. Also check the free space on the disk.',
    source: SQL_LOG_FULL,
  },
  dump: {
    level: 'failure',
    message:
      /begin stack dump|stack dump being sent to|sqldumpexceptionhandler|sql server assertion: file|exception_access_violation/,
    errors: [17_065, 17_066, 17_310],
    codes: ['EXCEPTION_ACCESS_VIOLATION'],
    title: 'SQL Server wrote a memory dump',
    meaning:
      'SQL Server writes a dump when it detects an internal problem, such as an access violation. The SQL Server process is frozen until the dump is complete, so an availability group’s lease can expire.',
    nextStep:
      'In the ERRORLOG, read the reason that follows “BEGIN STACK DUMP”. Keep the dump file for Microsoft Support.',
    source: SQL_FAILOVER,
    symptom: 'lease-expired',
  },
  'database-offline': {
    level: 'failure',
    message:
      /the log for database (?:(?!\. ).){1,140} is not available|causing failure of the availability group/,
    errors: [9001, 41_653],
    title: 'A database went offline after an error',
    meaning:
      'SQL Server took the database offline, for example because it could not write to the transaction log. The availability group fails over in this situation only if database-level health detection is enabled.',
    nextStep:
      'Read the errors that were logged just before the database went offline, and check the disk that holds the transaction log.',
    source: DATABASE_HEALTH,
  },
  'sql-busy': {
    level: 'failure',
    message: /unable to complete login process due to delay in/,
    title: 'SQL Server was too slow to accept a connection',
    meaning:
      'The login timed out, usually because the instance was overloaded. A replica cannot become primary until the cluster can connect to it.',
    nextStep:
      'On the affected replica, check the processor load and the worker thread usage at the time of the error.',
    source: SQL_NO_FAILOVER,
  },
  'sql-crashed': {
    level: 'failure',
    message:
      /the sql server \([^)]{1,40}\) service terminated (?:unexpectedly|with)|sql server is terminating because of (?:a )?fatal exception/,
    title: 'The SQL Server service ended unexpectedly',
    meaning: 'The SQL Server process crashed, was forcibly terminated or exited with an error.',
    nextStep:
      'Read the last entries in ERRORLOG, or in ERRORLOG.1 if SQL Server has started again. Then look for dump files in the same folder.',
    source: SQL_FAILOVER,
    symptom: 'sql-server-stopped',
  },
  'component-error': {
    level: 'failure',
    message: /failure detected, the state of \w+ component is error/,
    title: 'SQL Server reported itself as unhealthy',
    meaning:
      '`sp_server_diagnostics` reported an error that counts as a failure at the configured failure condition level. One possible cause is an excessive number of memory dumps.',
    nextStep:
      'In SQL Server’s `LOG` folder, open the `SQLDIAG` extended event files. Read the diagnostic data for the component that reported the error.',
    source: SQL_FAILOVER,
  },
  'not-synchronised': {
    level: 'failure',
    message: /one or more databases are(?: not|n.t) synchronized or have/,
    evidenceKeys: ['41142'],
    title: 'The replica was not synchronised, so it could not become primary',
    meaning:
      'To fail over without data loss, the replica must use synchronous commit and all its databases must be synchronised.',
    nextStep:
      'Check the `is_failover_ready` column in `sys.dm_hadr_database_replica_cluster_states`. If the value is 0 for any database, a forced failover to this replica can cause data loss.',
    source: SQL_NO_FAILOVER,
    symptom: 'availability-group-stays-resolving',
  },
  'forced-failover': {
    level: 'failure',
    message: /suspend_from_partner/,
    codes: ['SUSPEND_FROM_PARTNER'],
    title: 'A failover was forced',
    meaning:
      'A forced failover suspends data movement to the secondary databases and can cause data loss.',
    nextStep:
      'When you resume data movement, each suspended database discards the changes that the new primary replica does not have. To keep those changes, first create a snapshot of the suspended database and copy the data out of it.',
    source: SQL_FORCED_FAILOVER,
  },
  'log-gap': {
    level: 'failure',
    message:
      /has insufficient transaction log data to preserve the log backup chain|has not been rolled forward to a point in time|is not recovered far enough to/,
    errors: [1408, 1412, 1478],
    title: 'More log backups must be restored to the secondary database',
    meaning:
      'The restored secondary database cannot join the availability group because it is too far behind the primary database.',
    nextStep:
      'Back up the log of the primary database. Restore all missing log backups to the secondary database with the `NORECOVERY` option. Then try to join the secondary database again.',
    source: PREPARE_SECONDARY,
  },
  'endpoint-handshake': {
    level: 'failure',
    message:
      /mirroring login attempt…failed with error|connection handshake failed\. an os call failed/,
    title: 'The connection handshake between two replicas failed',
    meaning:
      'A connection reached the database mirroring endpoint, but SQL Server could not complete the login.',
    nextStep:
      'Read the error message to find the cause. Then check that each replica has a login for the other replica’s service account, and that both servers can reach a domain controller.',
    source: REPLICA_DISCONNECTED,
  },
};
