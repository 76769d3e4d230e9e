import { DAG_MONITORING, REPLICA_DISCONNECTED, SQL_LOG_FULL } from './product-sources.ts';
import {
  CLUSTER_EVENTS,
  CLUSTER_QUORUM,
  DAC_MODE,
  DAGS,
  DATABASE_COPIES,
  DISK_ERRORS,
  ESE_ERRORS,
  KERBEROS,
  MAILBOX_SERVER_STATUS,
  MPIO,
  NETWORK_NAME,
  SQL_NO_FAILOVER,
  SYSTEM_ERRORS,
} from './sources.ts';
import type { StatedCauses } from './stated-cause.ts';

/** How to read the output of the recommended commands that give no verdict. */
export const COMMAND_LISTINGS: StatedCauses = {
  'quorum-listing': {
    level: 'listing',
    message:
      /(?:cluster|quorumtype) quorumresource\b|\bquorumresource(?: ?:| cluster| quorumtype)|quorum resource name path/,
    title: 'The cluster’s quorum configuration',
    meaning:
      'The quorum resource is the witness or quorum disk. If none is named, only the nodes vote. This output does not show whether the resource is working.',
    nextStep:
      'Run `Get-ClusterResource` (`cluster res` on Windows Server 2003), and check that the quorum resource is Online.',
    source: CLUSTER_QUORUM,
  },
  'mailbox-server-listing': {
    level: 'listing',
    title: 'The status of a clustered mailbox server',
    meaning: 'The server can be Online while its passive node is down.',
    nextStep: 'Check that `OperationalMachines` lists every node.',
    source: MAILBOX_SERVER_STATUS,
  },
  'copies-listing': {
    level: 'listing',
    title: 'Database copies without their status',
    meaning: 'Short queues or a healthy content index do not show that a copy is working.',
    nextStep:
      'Run the command again, and include `Status` or, in Exchange 2007, `SummaryCopyStatus`.',
    source: DAG_MONITORING,
  },
  'owners-listing': {
    level: 'listing',
    message: /clusterobject (?::…)?ownernodes|listing possible owners for resource/,
    title: 'The owners of a resource or group',
    meaning:
      'A resource can run only on its possible owners. For a group, the list shows preferred owners.',
    nextStep: 'Check that every resource in the group lists the target node.',
    source: SYSTEM_ERRORS,
  },
  'networks-listing': {
    level: 'listing',
    message: /name address addressmask role|\baddressmask (?:: )?255\./,
    title: 'The cluster networks',
    meaning: 'Clients can use a network whose role is ClusterAndClient (3).',
    nextStep: 'Check that the IP address is in the subnet of such a network.',
    source: CLUSTER_EVENTS,
  },
  'adapters-listing': {
    level: 'listing',
    message: /interfacedescription ifindex status/,
    title: 'The states of the network adapters',
    meaning: 'Every adapter that the cluster uses should be Up.',
    nextStep: 'Look for earlier link failures in the System log.',
    source: CLUSTER_EVENTS,
  },
  'disks-listing': {
    level: 'listing',
    message: /operationalstatus total size/,
    title: 'The disks that this server can see',
    meaning: 'A shared disk can be Offline on a node that does not own it.',
    nextStep:
      'If a disk is missing, or is Offline on its owner, check the storage and the paths to it.',
    source: DISK_ERRORS,
  },
  'paths-listing': {
    level: 'listing',
    message: /mpio disk system disk lb policy|mpio disk ?\d+: \d+ paths/,
    title: 'The multipath disks',
    meaning: 'Each disk needs at least two paths to survive a path failure.',
    nextStep: 'Run `mpclaim -s -d` with a disk’s number, and compare its paths with the cabling.',
    source: MPIO,
  },
  'time-listing': {
    level: 'listing',
    message: /leap indicator: [0-2] ?\(|current sntp value is/,
    title: 'The server’s time source',
    meaning:
      'A domain member normally takes its time from a domain controller. “Local CMOS Clock” means that it has no external source.',
    nextStep: 'Compare the source and the time on every node.',
    source: KERBEROS,
  },
  'controller-listing': {
    level: 'listing',
    message: /dom guid: …forest name:/,
    title: 'The domain controller that this server found',
    meaning: 'The cluster needs a domain controller whose flags include WRITABLE.',
    nextStep: 'Repeat the command on every node.',
    source: CLUSTER_EVENTS,
  },
  'spns-listing': {
    level: 'listing',
    message:
      /found 0 groups? of duplicate spns|(?:existing|no such) spn found|registered serviceprincipalnames for/,
    title: 'The result of an SPN query',
    meaning: 'A service principal name (SPN) must be registered to exactly one account.',
    nextStep: 'Check that the SPN exists on the account that runs the service.',
    source: KERBEROS,
  },
  'arp-listing': {
    level: 'listing',
    message: /internet address physical address type/,
    title: 'The ARP cache',
    meaning: 'Each row shows the MAC address that last answered for an IP address.',
    nextStep:
      'If the cluster’s IP address has a MAC address that belongs to no node, find that device.',
    source: CLUSTER_EVENTS,
  },
  'names-listing': {
    level: 'listing',
    message:
      /name type ttl section|netbios (?:local|remote machine) name table|\bname: \S+ address(?:es)?: \d+\./,
    title: 'The result of a name lookup',
    meaning: 'A network name should belong only to the cluster.',
    nextStep: 'If the result shows another computer’s address or a conflict, find that computer.',
    source: NETWORK_NAME,
  },
  'ports-listing': {
    level: 'listing',
    message: /localaddress localport remoteaddress|proto local address foreign address state/,
    title: 'The TCP ports in use',
    meaning: '`OwningProcess` or `PID` identifies the process that uses each port.',
    nextStep: 'Find the row that listens on your port, and look up its process in Task Manager.',
    source: REPLICA_DISCONNECTED,
  },
  'privileges-listing': {
    level: 'listing',
    message: /service_name: clussvc privileges/,
    title: 'The privileges that the cluster service requires',
    meaning: 'The service cannot start if its account lacks one of them.',
    nextStep: 'Compare the list with a working node, and check the user rights in Group Policy.',
    source: CLUSTER_EVENTS,
  },
  'checkpoint-listing': {
    level: 'listing',
    message: /lastfullbackupcheckpoint:/,
    title: 'The header of an Exchange checkpoint file',
    meaning: 'The first number after “Checkpoint” is the log generation at which recovery starts.',
    nextStep: 'Check that this log and all later logs exist.',
    source: ESE_ERRORS,
  },
  'checksums-listing': {
    level: 'listing',
    message:
      /\d (?:pages seen|uninitialized pages)|\b0 (?:(?:bad|correctable) checksums|wrong page numbers)/,
    title: 'The page counts of an Eseutil checksum test',
    meaning:
      'A database passes the test only if it has 0 bad checksums and 0 wrong page numbers. Uninitialized pages are empty, not damaged.',
    nextStep: 'Check that Eseutil finished without an error. Then check the logs too.',
    source: ESE_ERRORS,
  },
  'log-path-listing': {
    level: 'listing',
    message: /\blogfolderpath ?: ?[a-z]:/,
    title: 'The location of the transaction logs',
    meaning: 'If the logs and the database share a disk, one disk failure can destroy both.',
    nextStep: 'Check that this folder is not on the database’s disk.',
    source: DATABASE_COPIES,
  },
  'dag-listing': {
    level: 'listing',
    message: /(?:started|stopped)mailboxservers ?: ?\{|member servers operational servers/,
    title: 'The members of a DAG',
    meaning:
      'In DAC mode, a restarted member must reach every started member, or one that can already mount databases.',
    nextStep:
      'Check that every server in `StartedMailboxServers` is running. To see that list, add `| Format-List`.',
    source: DAC_MODE,
  },
  'activation-listing': {
    level: 'listing',
    message:
      /databasecopyautoactivationpolicy ?: ?(?:unrestricted|intrasiteonly)|name databasecopyautoactivationpolicy/,
    title: 'The activation policy of a Mailbox server',
    meaning:
      'Unrestricted allows automatic activation, IntrasiteOnly allows it within the site, and Blocked prevents it.',
    nextStep: 'Also compare `MaximumActiveDatabases` with the number of active databases.',
    source: DAGS,
  },
  'replicas-listing': {
    level: 'listing',
    message: /\w (?:synchronization_state_desc|is_failover_ready)\b/,
    title: 'The states of the availability replicas or databases',
    meaning:
      'A failover without data loss requires every database to be SYNCHRONIZED, with `is_failover_ready` set to 1.',
    nextStep:
      'If a database is NOT SYNCHRONIZING, check whether its replica is disconnected or its data movement is suspended.',
    source: SQL_NO_FAILOVER,
  },
  'endpoints-listing': {
    level: 'listing',
    message: /\w (?:connection_auth_desc|encryption_algorithm_desc|pvt_key_encryption_type_desc)\b/,
    title: 'The endpoints or certificates of a replica',
    meaning:
      'Replicas connect only if their endpoints are started and share an encryption algorithm and an authentication method. A certificate must not have expired.',
    nextStep: 'Run the same query on the other replica, and compare the results.',
    source: REPLICA_DISCONNECTED,
  },
  'log-reuse-listing': {
    level: 'listing',
    message: /name log_reuse_wait_desc/,
    title: 'The reasons that delay log truncation',
    meaning:
      'LOG_BACKUP waits for a log backup, ACTIVE_TRANSACTION for an open transaction, and AVAILABILITY_REPLICA for a secondary replica.',
    nextStep: 'Resolve the reason that is shown for the full log.',
    source: SQL_LOG_FULL,
  },
};
