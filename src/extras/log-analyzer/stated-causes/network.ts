import {
  CLUSTER_ACCOUNTS,
  CLUSTER_EVENTS,
  DELETED_OBJECT,
  HEARTBEATS,
  KERBEROS,
  NETWORK_NAME,
} from './sources.ts';
import type { StatedCauses } from './stated-cause.ts';

/** Faults of networks, network names and Active Directory. */
export const NETWORK_CAUSES: StatedCauses = {
  'duplicate-address': {
    level: 'root',
    message:
      /detected an address conflict for ip address|ip address <…(?:is already in use|status 5057)|cluster ip address is already in use/,
    evidenceKeys: ['1049'],
    codes: ['error 5057'],
    title: 'Another device is using the IP address',
    meaning:
      'Windows detected the same IP address elsewhere on the network. A cluster IP address resource cannot come online while another device uses its address.',
    nextStep:
      'To find the other device’s MAC address, read the message or run `arp -a`. Then assign a different IP address to either the device or the cluster resource.',
    source: CLUSTER_EVENTS,
    symptom: 'address-taken',
  },
  'adapter-failed': {
    level: 'root',
    message:
      /network link (?:is|has been) (?:down|disconnected)|cluster network interface…on network…failed\.|cluster node has (?:lost all|no) network connectivity|cluster network .{1,80}? is down/,
    evidenceKeys: ['1127', '1130', '1553', '1554'],
    title: 'A network connection failed',
    meaning: 'A network adapter was disconnected, or a node lost access to a cluster network.',
    nextStep:
      'Run `Get-NetAdapter` (on Windows Server 2003, `cluster netinterface`) to see the adapter’s status. Check the cable, the switch port and any recent changes to drivers or virtual switches.',
    source: CLUSTER_EVENTS,
  },
  'object-missing': {
    level: 'root',
    message:
      /(?:associated error code|network name|computer object)…there is no such object on the server|network name…(?:status|error|result):? (?:8240|(?:0x)?80072030)\b/,
    evidenceKeys: ['1684', '1685'],
    codes: ['error 8240', '0x80072030'],
    title: 'The computer object for a network name cannot be found',
    meaning:
      'The cluster could not find the network name’s computer object in Active Directory. The object may have been deleted.',
    nextStep:
      'Restore the computer object from the Active Directory Recycle Bin, and check that the object is enabled. A Windows Server 2003 domain has no Recycle Bin, so restore the object from a backup.',
    source: DELETED_OBJECT,
    symptom: 'name-does-not-start',
  },
  'object-disabled': {
    level: 'root',
    message:
      /computer object in active directory (?:to be|was) disabled|network name…account is (?:currently )?disabled/,
    evidenceKeys: ['1686', '1687', '1688'],
    title: 'The computer object for a network name is disabled',
    meaning:
      'The computer object is disabled in Active Directory, so clients that connect to the network name might fail to authenticate.',
    nextStep:
      'Enable the computer object in Active Directory, and find out who or what disabled it.',
    source: CLUSTER_EVENTS,
  },
  'object-quota': {
    level: 'root',
    message: /exceeded the maximum number of computer accounts/,
    title: 'The quota for computer objects has been reached',
    meaning:
      'The account has already created the maximum number of computer objects that the domain allows. The default limit is 10.',
    nextStep:
      'Ask a domain administrator to give the cluster name object (CNO), or the cluster service account on Windows Server 2003, the “Create Computer Objects” permission. If the error continues, ask them to raise the domain’s quota for computer objects, or to prestage the object (create it in advance).',
    source: CLUSTER_ACCOUNTS,
    symptom: 'no-rights-to-the-name',
  },
  'object-denied': {
    level: 'root',
    message:
      /associated error code is:? (?:access is denied|insufficient access)|(?:create|update)…computer (?:account|object)…(?:status 5\b|access is denied)/,
    evidenceKeys: ['name-access-denied'],
    title: 'The cluster lacks permissions in Active Directory',
    meaning:
      'Active Directory denied the cluster’s request to create or change the computer object for a network name.',
    nextStep:
      'Check that the cluster name object (CNO) has two permissions: “Create Computer Objects” on the container that holds the CNO, and “Full Control” on the computer object for the network name. On Windows Server 2003, the cluster service account needs these permissions instead.',
    source: CLUSTER_ACCOUNTS,
    symptom: 'no-rights-to-the-name',
  },
  'object-password': {
    level: 'root',
    message:
      /(?:associated error code is|network name)…(?:unknown user name or bad password|user name or password is incorrect|(?:status|error|result):? 1326\b)/,
    codes: ['error 1326'],
    title: 'The password of a cluster computer object was rejected',
    meaning:
      'The password that the cluster stores for the computer object does not match the password in Active Directory.',
    nextStep:
      'If the error refers to the cluster name object (CNO), take the cluster’s “Name” resource offline in Failover Cluster Manager. Then select More Actions > Repair Active Directory Object. You need the “Reset Password” permission on the computer object. Windows Server 2003 has no repair action, so check the cluster service account’s password and its permissions on the object.',
    source: CLUSTER_ACCOUNTS,
  },
  'no-domain-controller': {
    level: 'failure',
    message:
      /getting dc name failed|locate a write?able domain controller|unable to reach any available domain controller|no logon servers available|not able to set up a secure session with a domain controller|specified domain either does not exist or could not be contacted|failed to create a cluster identity token/,
    evidenceKeys: ['1211', '1212', '1683'],
    title: 'No domain controller could be reached',
    meaning:
      'The node could not contact a suitable domain controller. The cluster needs a writable domain controller to create or update the computer object for a network name.',
    nextStep:
      'Check the node’s DNS servers, and run `nltest /dsgetdc:DOMAIN /writable`, where `DOMAIN` is the name of your domain.',
    source: CLUSTER_EVENTS,
  },
  'object-not-created': {
    level: 'failure',
    evidenceKeys: ['1193', '1194'],
    title: 'The computer object for a network name could not be created',
    meaning:
      'The cluster name object (CNO) may lack the “Create Computer Objects” permission. If the computer object already exists, the CNO may lack “Full Control” on it. Another possible cause is that the CNO has reached its quota of computer objects.',
    nextStep:
      'Read the error text in the event. In Active Directory, find the container that holds the CNO, and check the CNO’s permissions on that container. If a computer object for the network name already exists, also check the CNO’s permissions on that object. On Windows Server 2003, check the cluster service account instead of the CNO.',
    source: CLUSTER_EVENTS,
    symptom: 'no-rights-to-the-name',
  },
  'duplicate-name': {
    level: 'failure',
    message:
      /duplicate name exists on the network|matches this cluster node name|cannot be registered with netbios/,
    title: 'A network name could not be registered',
    meaning: 'A cluster node or another computer may already be using the name.',
    nextStep:
      'Use `nbtstat` and `Resolve-DnsName` (on Windows Server 2003, `nslookup`) to check whether another computer has registered the name.',
    source: CLUSTER_EVENTS,
  },
  'address-network': {
    level: 'failure',
    message:
      /is not configured to allow client access|ensure the network property…matches a cluster network|none of the ip addresses configured for the availability group listener can be hosted|is not valid in the cluster-allowed ip range|matching cluster network for the specified ip address could not be found/,
    errors: [19_456, 19_457],
    evidenceKeys: ['1223', '1360'],
    title: 'An IP address is not on a cluster network that allows client access',
    meaning:
      'Either the IP address does not belong to any cluster network on this node, or it belongs to a network that does not allow client access.',
    nextStep:
      'Run `Get-ClusterNetwork | Format-Table Name, Address, AddressMask, Role` (on Windows Server 2003, `cluster network /prop`), and check whether the IP address is in one of the listed subnets. In a multi-subnet cluster, a network name needs an IP address in each subnet.',
    source: CLUSTER_EVENTS,
  },
  'virtual-adapter': {
    level: 'failure',
    message:
      /cluster service was unable to access network adapter|virtual adapter failed to (?:initialize|generate a unique)/,
    evidenceKeys: ['1289', '4871', '4872'],
    title: 'The cluster’s virtual network adapter did not start',
    meaning:
      'The cluster service cannot run without the Microsoft Failover Cluster Virtual Adapter.',
    nextStep:
      'In Device Manager, select View > Show hidden devices, and then check the virtual adapter for errors.',
    source: CLUSTER_EVENTS,
  },
  'join-network': {
    level: 'failure',
    message:
      /failed to join the cluster(?:\. a (?:udp|tcp) connection| because it could not (?:communicate|send and receive))/,
    evidenceKeys: ['1572', '1652', '1653'],
    title: 'A node cannot reach the other nodes over the network',
    meaning: 'The node could not join the cluster because its connections to other nodes failed.',
    nextStep:
      'Check that the other nodes are running. Also check that the routing and firewall rules allow UDP and TCP traffic on port 3343 in both directions.',
    source: CLUSTER_EVENTS,
  },
  partition: {
    level: 'failure',
    message: /cluster network .{1,80}? is partitioned/,
    evidenceKeys: ['1129'],
    title: 'A cluster network is partitioned',
    meaning: 'Some nodes cannot communicate with each other over this network.',
    nextStep:
      'Find out which nodes can still reach each other. Then check the switches and links between the nodes.',
    source: CLUSTER_EVENTS,
  },
  'join-authentication': {
    level: 'failure',
    message:
      /failed to establish a communication session while joining|security handshake between…did not complete/,
    evidenceKeys: ['1570', '1571'],
    title: 'Nodes could not authenticate each other',
    meaning:
      'Authentication or authorisation between two nodes failed or timed out, so a node could not join the cluster.',
    nextStep:
      'Check that the nodes run compatible versions of the cluster service. Also check their clocks and any recent changes to security policies.',
    source: CLUSTER_EVENTS,
  },
  heartbeats: {
    level: 'effect',
    message:
      /missed (?:two|more than…of) consecutive heart ?beats|lost the udp connection from local endpoint|remote endpoint…unreachable from|all routes for route…are down|is unreachable by at least one other cluster node/,
    evidenceKeys: ['missed-heartbeats', '1126'],
    title: 'Heartbeats between nodes were lost',
    meaning:
      'Heartbeats from a node stopped arriving on at least one network. Either the network dropped or delayed them, or the node was frozen or powered off. The cluster removes a node only if it is unreachable on every network.',
    nextStep:
      'If the node that stopped responding was still running, check for packet loss. Also check whether a snapshot, backup or live migration was in progress.',
    source: HEARTBEATS,
    followsStop: true,
  },
  'object-not-updated': {
    level: 'effect',
    message: /computer object associated with…could not be updated/,
    evidenceKeys: ['1206', '1207'],
    title: 'The computer object for a network name could not be updated',
    meaning:
      'The cluster could not change the computer object in Active Directory, possibly because the cluster name object (CNO) lacks the required permissions.',
    nextStep:
      'Read the error text in the event. Check that the computer object exists and that the cluster name object (CNO), or the cluster service account on Windows Server 2003, has the “Full Control” permission on it.',
    source: NETWORK_NAME,
  },
  'dns-denied': {
    level: 'warning',
    message:
      /access to update the secure dns|dns (?:bad key|operation refused|signature failed to verify)|does not have the sufficient privileges to update that record/,
    evidenceKeys: ['1257'],
    title: 'The DNS server refused to update the record for a network name',
    meaning:
      'The cluster may lack permission to update the DNS zone or an existing record. Until the record is updated, clients may receive an outdated IP address.',
    nextStep:
      'Check that the cluster name object (CNO), or the cluster service account on Windows Server 2003, has permission to update the record, and that the zone accepts dynamic updates.',
    source: CLUSTER_EVENTS,
  },
  'dns-failed': {
    level: 'warning',
    message:
      /network name resource…failed to (?:register (?:dns name|the name|dynamic updates)|modify the dns)/,
    evidenceKeys: ['1195', '1196'],
    title: 'A network name could not be registered in DNS',
    meaning: 'The cluster could not update the DNS record. The log message gives the reason.',
    nextStep:
      'Check the DNS server settings of each network adapter. Also check the permissions on the DNS record.',
    source: CLUSTER_EVENTS,
  },
  kerberos: {
    level: 'warning',
    message: /krb_ap_err_modified|cannot generate sspi context/,
    codes: ['KRB_AP_ERR_MODIFIED'],
    title: 'Kerberos authentication to a server failed',
    meaning:
      'The service principal name (SPN) may be duplicated or registered to the wrong account. Alternatively, the server’s account password may differ from the password stored in Active Directory.',
    nextStep:
      'Run `setspn -X` to find duplicate SPNs. To see which account an SPN is registered to, run `setspn -Q` followed by the SPN. On Windows Server 2003, list each account’s SPNs with `setspn -L` instead.',
    source: KERBEROS,
  },
};
