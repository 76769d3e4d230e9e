import { clusterStatePage, NODE_REMOVAL } from './sources.ts';
import type { StatedCauses } from './stated-cause.ts';

const LIST_RESOURCES = '`Get-ClusterResource` (`cluster res` on Windows Server 2003)';

/** The states that the Get-Cluster cmdlets and cluster.exe print, starting with the most serious. */
export const CLUSTER_STATE_CAUSES: StatedCauses = {
  'node-down': {
    level: 'effect',
    title: 'A node is not an active member of the cluster',
    meaning:
      'A Down node is off, unreachable or not running the cluster service. A Joining or Isolated node is not an active member either. No group or database can move to the node until it is Up.',
    nextStep:
      'Check the power, the network, the cluster service and the System log on that node. Do not restart another node until you know that the cluster would keep quorum.',
    source: clusterStatePage('node'),
    otherSource: NODE_REMOVAL,
  },
  'resource-failed': {
    level: 'effect',
    title: 'A cluster resource is in the Failed state',
    meaning:
      'The resource stopped working or could not start. The resources that depend on it cannot come online.',
    nextStep:
      'On the node that owns the resource, find event 1069 in the System log and read the errors just before it. Fix that fault, and then bring the resource online. For a database on shared storage, check that its disks are in the same group: disks left in Cluster Group can be online on the wrong node.',
    source: clusterStatePage('resource'),
  },
  'group-failed': {
    level: 'effect',
    title: 'A cluster group is in the Failed state',
    meaning:
      'At least one resource has failed in this group, which is a clustered role or a clustered mailbox server.',
    nextStep: `Run ${LIST_RESOURCES} to find the failed resource.`,
    source: clusterStatePage('group'),
  },
  'group-offline': {
    level: 'effect',
    title: 'A cluster group is not fully online',
    meaning:
      'All of the group’s resources are offline (Offline), some are offline (Partially Online), or some are still starting or stopping (Pending).',
    nextStep: `Unless an administrator took the group offline deliberately, run ${LIST_RESOURCES} to find the resources that are not online.`,
    source: clusterStatePage('group'),
  },
  'network-not-up': {
    level: 'warning',
    title: 'A cluster network or network interface is not up',
    meaning:
      'A Failed interface can reach no other interface, and an Unreachable interface cannot reach at least one. An interface is Unavailable while its node is down. A network is Down if none of its interfaces can communicate, and Partitioned if only some can.',
    nextStep:
      'Check that the node is running. Then check the adapter, its cable and its switch port.',
    source: clusterStatePage('netinterface'),
    otherSource: clusterStatePage('network'),
  },
  'resource-offline': {
    level: 'warning',
    title: 'A cluster resource is offline or pending',
    meaning:
      'The resource was taken offline, is waiting for a dependency, or is still starting or stopping. In a multi-subnet cluster, the IP addresses for the other subnets are normally Offline.',
    nextStep:
      'If the resource should be running, check the resources that it depends on, and then bring it online.',
    source: clusterStatePage('resource'),
  },
  'node-paused': {
    level: 'warning',
    title: 'A cluster node is paused',
    meaning: 'A Paused node can vote, but accepts no groups.',
    nextStep: 'If the maintenance of the node is complete, resume the node.',
    source: clusterStatePage('node'),
  },
  'cluster-working': {
    level: 'reading',
    title: 'A cluster node, network, group or resource reports Up or Online',
    meaning:
      'This output covers only the listed objects, at the time when the command ran. The Available Storage group is normally Offline if it has no disks.',
    nextStep:
      'Check that nothing is missing from the list. Look in the System log for earlier failures.',
    source: clusterStatePage('group'),
  },
};
