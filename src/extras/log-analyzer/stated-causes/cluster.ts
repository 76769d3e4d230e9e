import {
  CLEAR_NODE,
  CLUSTER_EVENTS,
  clusterStatePage,
  NODE_REMOVAL,
  QUORUM_LOG_RECOVERY,
  START_NODE,
  SYSTEM_ERRORS,
  WITNESS,
} from './sources.ts';
import type { StatedCauses } from './stated-cause.ts';

const CHECK_OTHER_NODE =
  'Run `Get-ClusterNode` (`cluster node` on Windows Server 2003) on another node to see whether the cluster is running there.';
const START_CLUSTER_SERVICE =
  'If the service is stopped, read the System log to find out why. Unless an administrator stopped the service deliberately, fix the cause and start the service with `net start clussvc`. The cluster runs only when enough nodes have started to reach quorum.';
const CHECK_CLUSTER_SERVICE = `${CHECK_OTHER_NODE} On the affected node, check the service with \`Get-Service ClusSvc\` or \`sc.exe query clussvc\`. ${START_CLUSTER_SERVICE}`;

/** Failures of witnesses, cluster resources and the cluster service. */
export const CLUSTER_CAUSES: StatedCauses = {
  'witness-denied': {
    level: 'root',
    message:
      /file share witness…(?:(?:error|status|with|code was):? \W?(?:0x)?5\b|access is denied)/,
    title: 'Access to the file share witness was denied',
    meaning:
      'The file server denied access to the cluster’s account (error 5). This account is the cluster name object (CNO), unless the witness was configured with a local account on the file server.',
    nextStep:
      'Check that the account has the Full Control permission on both the share and its folder.',
    source: WITNESS,
  },
  'witness-password': {
    level: 'root',
    message:
      /file share witness…(?:(?:error|status|with|code was):? \W?(?:0x)?(?:1326|52e)\b|user name or password is incorrect)/,
    title: 'The file share witness rejected the cluster’s user name or password',
    meaning:
      'The cluster could not log on to the file server (error 1326). It normally logs on as the cluster name object (CNO). In Windows Server 2019 and later, it can use a local account on the file server instead.',
    nextStep:
      'If the witness uses a local account, run `Set-ClusterQuorum` with `-FileShareWitness` and `-Credential` to supply the current password. Otherwise, check that the CNO is enabled. To reset the CNO’s password, take the cluster’s “Name” resource offline in Failover Cluster Manager, and select More Actions > Repair Active Directory Object.',
    source: WITNESS,
  },
  'cloud-witness-key': {
    level: 'root',
    message: /cloud witness resource failed to authenticate/,
    evidenceKeys: ['1659'],
    title: 'Azure denied access to the cloud witness',
    meaning:
      'The cluster may be using an access key that is no longer valid for the storage account.',
    nextStep:
      'If the access key has changed, run `Set-ClusterQuorum -CloudWitness -AccountName NAME -AccessKey KEY`, where `NAME` is the storage account and `KEY` is its current access key.',
    source: CLUSTER_EVENTS,
  },
  'cluster-database': {
    level: 'root',
    message:
      /cluster database could not be loaded|configuration data on this node is either missing or corrupt|attempt to read configuration data from the windows registry failed/,
    evidenceKeys: ['1057', '1090', '1575'],
    title: 'The cluster configuration on a node is missing or corrupt',
    meaning:
      'The cluster service cannot start without its copy of the cluster database. Event 1090 can also mean that the server is not a member of a cluster.',
    nextStep:
      'Start the cluster service on a node that has an intact cluster database, and then on the affected node. As a last resort, if there is no such node, restore the system state from a backup. You then lose all system state changes made since the backup, including changes to the cluster configuration.',
    source: CLUSTER_EVENTS,
  },
  'quorum-log': {
    level: 'root',
    message:
      /quorum log file…(?:is corrupt|could not be found)|quolog\.log\W? was found to be corrupt/,
    evidenceKeys: ['1147', '1148'],
    title: 'The quorum log is missing or corrupt',
    meaning:
      'The cluster service cannot read its log on the quorum disk. On Windows Server 2003 and earlier, the cluster may not start until that log is restored or reset.',
    nextStep:
      'If the cluster does not start, stop the cluster service on every node, and restore the quorum log from a backup. Without a backup, start one node with `/fixquorum` and check the quorum disk. Use `/resetquorumlog` last, because it rebuilds the log from that node’s configuration, which may be out of date.',
    source: QUORUM_LOG_RECOVERY,
    symptom: 'quorum-disk-lost',
  },
  'cluster-rights': {
    level: 'root',
    message:
      /service account is missing one or more of the required privileges|(?:cluster|cliusr)…not been granted the requested logon type/,
    title: 'A cluster account is missing a required user right',
    meaning:
      'An account that the cluster uses lacks a privilege or logon right. A security policy or Group Policy may have removed it.',
    nextStep:
      'Run `sc.exe qprivs clussvc` to list the cluster service’s privileges. Also check the “Deny access to this computer from the network” policy. The policy must not list the cluster’s local account, `CLIUSR`, or a group that contains all local accounts. On Windows Server 2003, check the cluster service account’s user rights in Local Security Policy instead.',
    source: CLUSTER_EVENTS,
  },
  versions: {
    level: 'root',
    message:
      /incompatible versions of the cluster service|incompatibility between versions of the cluster service/,
    evidenceKeys: ['1546', '1547'],
    title: 'The nodes run incompatible versions of the cluster service',
    meaning: 'The node cannot form or join the cluster until all nodes run compatible versions.',
    nextStep: 'Compare the Windows version and the installed updates on each node.',
    source: CLUSTER_EVENTS,
  },
  'witness-unreachable': {
    level: 'failure',
    message:
      /file share witness…(?:(?:error|status|with|code was):? \W?(?:53|64|67|121|0x35|0x43)\b|network (?:path|name) (?:was not|cannot be) found)/,
    codes: ['error 53', 'error 64', 'error 67', 'error 121'],
    title: 'The file share witness could not be reached',
    meaning:
      'Errors 53 and 67 mean that the file server or share was not found. Errors 64 and 121 mean that the connection was lost or timed out.',
    nextStep:
      'Check that the file server was running and that the share exists. From each node, run `Test-NetConnection SERVER -Port 445`, where `SERVER` is the file server.',
    source: WITNESS,
  },
  'cloud-witness': {
    level: 'failure',
    message: /cloud witness resource could not reach/,
    evidenceKeys: ['1658'],
    title: 'The cloud witness could not be reached',
    meaning: 'The node could not connect to the Azure storage account.',
    nextStep:
      'Check that the storage account exists and that the node uses TLS 1.2. Also check that the proxy and firewall allow connections from the node to the storage account on TCP port 443.',
    source: WITNESS,
  },
  'resource-hung': {
    level: 'failure',
    message: /resource type…timed out while processing the control code/,
    evidenceKeys: ['1230'],
    title: 'A cluster resource stopped responding',
    meaning:
      'The resource did not respond in time, so the cluster restarted the process that hosts it, the Resource Hosting Subsystem (RHS). Other resources in the same process can also be affected.',
    nextStep:
      'Find the resource name in the message, and then check the storage, network or service that the resource depends on.',
    source: CLUSTER_EVENTS,
    symptom: 'resource-does-not-answer',
  },
  'no-possible-owner': {
    level: 'failure',
    message:
      /node is not a possible owner of the (?:resource|group)|error_host_node_not_(?:resource|group)_owner/,
    codes: ['ERROR_HOST_NODE_NOT_RESOURCE_OWNER', 'ERROR_HOST_NODE_NOT_GROUP_OWNER'],
    title: 'The node is not an owner of the resource or group',
    meaning:
      'An operation on a resource or group failed. Either the node is not the current owner, or it is not on the list of possible owners.',
    nextStep:
      'Check whether the resource logged an earlier error, and run `Get-ClusterOwnerNode` (on Windows Server 2003, `cluster resource NAME /listowners`) to list its possible owners. Do not change the owners of an availability group, because SQL Server sets them automatically.',
    source: SYSTEM_ERRORS,
  },
  'already-joined': {
    level: 'failure',
    message: /cluster node is already a member of the cluster/,
    evidenceKeys: ['5065'],
    title: 'The server already has a cluster configuration',
    meaning:
      'Either the server is already a member of a cluster, or it kept its cluster configuration after it was evicted.',
    nextStep:
      'Run `Get-ClusterNode` on another node to check whether the server is still a member. `Clear-ClusterNode` deletes a server’s cluster configuration, so run it only for a server that has been evicted. On Windows Server 2003, the two commands are `cluster node` and `cluster node NAME /forcecleanup`.',
    source: CLEAR_NODE,
  },
  'node-removed': {
    level: 'effect',
    evidenceKeys: ['1135'],
    title: 'A node was removed from the cluster',
    meaning:
      'The nodes lost contact with each other. Either the network between them failed, or the removed node was frozen or stopped.',
    nextStep:
      'Check the System log of the removed node to see whether it restarted. If the node kept running, check for packet loss, a virtual machine snapshot or a live migration.',
    source: NODE_REMOVAL,
    followsStop: true,
  },
  'witness-failed': {
    level: 'effect',
    message:
      /file share witness resource…failed to come online|detected a problem with the witness resource|failed to update the cluster configuration data on the witness/,
    evidenceKeys: [
      '1557',
      '1558',
      '1562',
      '1563',
      '1564',
      '1573',
      'file-share-witness',
      'type Cloud Witness',
    ],
    healthChecks: ['FileShareQuorum'],
    title: 'A node could not use the witness',
    meaning:
      'The node cannot count the witness’s vote towards quorum. Either the node could not reach the witness, access was denied, or another node had locked the witness.',
    nextStep:
      'Check that each node can reach the witness. For a file share witness, also check that the cluster name object (CNO) has the required permissions on the share.',
    source: CLUSTER_EVENTS,
  },
  'quorum-lost': {
    level: 'effect',
    // SQL Server logs event 41092 for other reasons too, so its message has to name quorum.
    message: /(?:replica manager is going offline because…|\(wsfc\) node )has lost quorum/,
    evidenceKeys: ['1177'],
    title: 'A node lost quorum',
    meaning:
      'The node could no longer communicate with a majority of the cluster’s voters, so it took its resource groups offline.',
    nextStep:
      'Check which nodes were unreachable just before the event, and whether the witness was reachable. Then find out what interrupted the connections.',
    source: CLUSTER_EVENTS,
  },
  quarantine: {
    level: 'effect',
    evidenceKeys: ['1672', '1676'],
    title: 'A node was quarantined',
    meaning:
      'The node left the cluster several times in a short period, so the cluster has quarantined it. The message says when the node can rejoin.',
    nextStep:
      'Find out why the node kept leaving the cluster. After you fix the cause, run `Start-ClusterNode -ClearQuarantine` on that node.',
    source: CLUSTER_EVENTS,
  },
  'old-configuration': {
    level: 'effect',
    message: /latest copy of cluster configuration data was not available/,
    evidenceKeys: ['1561', '5398'],
    title: 'The cluster cannot start with the available nodes',
    meaning:
      'The running nodes may have an outdated cluster configuration, because they were offline or disconnected when it last changed.',
    nextStep:
      'Start all nodes and check that they can reach each other. Force quorum only if the missing nodes have failed permanently and you have confirmed that they are off and cannot restart. Forcing quorum can discard recent changes to the cluster configuration.',
    source: CLUSTER_EVENTS,
  },
  'host-process-ended': {
    level: 'effect',
    message:
      /resource host(?:ing)? subsystem \(rhs\) (?:process )?stopped unexpectedly|faulting application(?: name:)? rhs\.exe/,
    evidenceKeys: ['1146'],
    title: 'The process that hosts cluster resources was terminated',
    meaning:
      'The Resource Hosting Subsystem (RHS) process was terminated, typically because a resource crashed or stopped responding.',
    nextStep:
      'Look for event 1230 or an application crash shortly before the process was terminated. Either entry names the resource or its DLL.',
    source: CLUSTER_EVENTS,
  },
  'service-halted': {
    level: 'effect',
    message:
      /halted to prevent an inconsistency|internal cluster service operation exceeded the defined threshold/,
    evidenceKeys: ['1006', '1073', '5377'],
    title: 'The cluster service stopped itself',
    meaning:
      'The cluster service stops deliberately if it cannot stay synchronised with the other nodes, or if an internal operation takes too long.',
    nextStep:
      'Check whether the node had network problems or was under heavy load just before the service stopped.',
    source: CLUSTER_EVENTS,
  },
  'service-not-running': {
    level: 'effect',
    message: /\bthe cluster service is not running|wsfc cluster (?:service )?is offline/,
    errors: [41_401, 41_402],
    title: 'The cluster service is not running, or is reported as offline',
    meaning:
      'If the service has stopped on one node, the other nodes may still be running the cluster. The Always On dashboard also reports the service as offline if the cluster has lost quorum or is running with forced quorum.',
    nextStep: CHECK_CLUSTER_SERVICE,
    source: START_NODE,
  },
  'service-stopped': {
    level: 'effect',
    message: /\bstopped clussvc cluster service/,
    title: 'The cluster service is stopped, starting or stopping',
    meaning:
      'A node can run groups only while its cluster service is running. The other nodes may still be running the cluster.',
    nextStep: `${CHECK_OTHER_NODE} ${START_CLUSTER_SERVICE}`,
    source: START_NODE,
  },
  'service-running': {
    level: 'reading',
    message: /\brunning clussvc cluster service/,
    title: 'The cluster service reports Running',
    meaning: 'The service also runs while its node is waiting to join or form a cluster.',
    nextStep:
      'Run `Get-ClusterNode` (`cluster node` on Windows Server 2003), and check that the node is Up.',
    source: clusterStatePage('node'),
  },
  'no-rpc-endpoint': {
    level: 'effect',
    message: /system error 1753\b|^there are no more endpoints available from the endpoint mapper/,
    codes: ['error 1753'],
    title: 'The command could not reach a service on the server',
    meaning:
      'Error 1753, “There are no more endpoints available from the endpoint mapper”, means that the server answered, but the service that the command needs is not accepting remote procedure calls (RPC). If the command was `cluster.exe`, the cluster service is probably not running on that node, or is still starting.',
    nextStep: `These steps apply only to a cluster command. ${CHECK_CLUSTER_SERVICE}`,
    source: SYSTEM_ERRORS,
  },
  'drain-failed': {
    level: 'effect',
    message: /node drain failed on|for drain could not be completed/,
    evidenceKeys: ['1137', '1677'],
    title: 'A node drain failed',
    meaning: 'At least one group could not be moved off the node.',
    nextStep: 'Check which groups are still on the node, and why the other nodes cannot host them.',
    source: CLUSTER_EVENTS,
  },
};
