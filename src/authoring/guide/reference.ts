import type { ParameterName, Scenario } from '#model';
import { parameterDefaultOf } from '#model/parameters';
import type { PropertyName } from '#model/schema';
import type { DiagramLayer, RunMetricName } from '#presentation';

/** Describes each property that the `set` action can change, for the author reference. */
export const PROPERTY_DESCRIPTIONS: Readonly<Record<PropertyName, string>> = {
  SameSubnetDelay:
    'The heartbeat interval. Specify a duration, such as 1s. Requires Windows Server 2008 or later.',
  SameSubnetThreshold:
    'The number of missed heartbeats before a node is declared down. Requires Windows Server 2008 or later.',
  CrossSubnetDelay:
    'The heartbeat interval between nodes in different subnets. Specify a duration, such as 1s. Requires Windows Server 2008 or later.',
  CrossSubnetThreshold:
    'The number of missed heartbeats before a node in another subnet is declared down. Requires Windows Server 2008 or later.',
  FailoverThreshold:
    'The maximum number of times that a group can fail over within FailoverPeriod. After this limit is reached, another failure leaves the group in the failed state. The special value 4294967295 sets the limit to the number of nodes minus one.',
  FailoverPeriod:
    'The period during which a group’s failovers are counted towards FailoverThreshold. Specify a duration in whole hours, such as 6h.',
  AutoFailbackType:
    'Controls whether a group fails back to a preferred owner. Specify "prevent" or "allow".',
  FailbackWindowStart:
    'The hour (0 to 23) at which the failback window starts. Use -1 for no window, which allows immediate failback.',
  FailbackWindowEnd:
    'The hour (0 to 23) at which the failback window ends. Use -1 for no window, which allows immediate failback.',
  PreferredOwners:
    'An ordered list of the group’s preferred owners, such as "NODE1,NODE2". Use "none" to clear the list.',
  PossibleOwners: 'The nodes that can host a resource, such as "NODE1,NODE2".',
  RestartAction:
    'How the cluster responds when a resource fails. With "leave", the resource stays in the failed state. With "restart", the cluster restarts the resource but never moves its group. With "fail-over", the cluster tries restarts first, and moves the group if they fail.',
  RestartThreshold:
    'The number of times that a resource can restart within RestartPeriod before its group fails over.',
  RestartPeriod:
    'How long each failure of a resource counts towards RestartThreshold. Specify a duration, such as 15m. The value cannot exceed RetryPeriodOnFailure.',
  RetryPeriodOnFailure:
    'How long the cluster waits before it retries a failed resource. Specify a duration, such as 1h. The value cannot be less than RestartPeriod. To turn off retries, use the special value 4294967295ms.',
  PendingTimeout:
    'How long the cluster waits for a resource to report progress while the resource is coming online or going offline. Specify a duration, such as 3m.',
  DiskRunChkDsk:
    'Controls what the cluster does with a disk that is marked as dirty. Specify a number: 0, 1, 2, 3 or 6 (run Chkdsk), 4 (skip Chkdsk) or 5 (mark the disk as failed). Requires Windows Server 2008 or later.',
  LooksAlivePollInterval:
    'The interval between basic health checks (LooksAlive) of a resource. Specify a duration, such as 5s.',
  IsAlivePollInterval:
    'The interval between thorough health checks (IsAlive) of a resource. Specify a duration, such as 1m.',
};

/** Help text for each result that `<Reading>` can display. */
export const RUN_METRIC_DESCRIPTIONS: Readonly<Record<RunMetricName, string>> = {
  outage:
    'The duration of the outage. An outage starts when a database becomes unavailable, and ends when all databases are mounted and the mailbox server is reachable. The time that clients take to reconnect is not included. If the service cannot recover without an administrator, the page shows a message instead of a duration.',
  detection:
    'The time from the fault until the cluster declares the node down, including the wait for missed heartbeats.',
  regroup: 'The time that the remaining nodes take to agree on the new cluster membership.',
  arbitration: 'The time spent on arbitration for the quorum disk.',
  disks:
    'The total time that the disks, IP address and network name spend coming online or going offline.',
  services:
    'The time taken to start or stop the Information Store and System Attendant services, including mounting or dismounting a database. Mounts that require database recovery are not included.',
  recovery:
    'The time taken to recover and mount a database. Recovery includes restoring a backup and replaying logs.',
  clients:
    'The time needed for clients to reconnect and for mail delivery to resume after the service is restored.',
  'messages-lost':
    'The number of messages that were accepted for delivery but no longer exist in any database, log or queue.',
  'messages-late':
    'The number of messages that were delivered after waiting in the transport queue.',
  'messages-waiting': 'The number of messages currently in the transport queue.',
  owner:
    'The node that owns the group, or the last owner if the group is offline. The value is "none" if all nodes are down. For a database availability group (DAG), the value is the node on which the databases are mounted. It is "several" if they are mounted on different nodes, and "none" if they are all dismounted.',
  service:
    'The service status that clients see: "online", "degraded" (some databases are unavailable), "recovering" (resources are starting, but no database is available yet) or "down". If clients cannot reach the server, the status is always "down".',
  instant: 'The time since the first action, in the format m:ss or h:mm:ss.',
  'copy-status':
    'The status of the passive copy, as reported by Get-StorageGroupCopyStatus. If the scenario has several passive copies, the status of the first copy in the scenario file is shown.',
  'copy-queue':
    'The copy queue length: the number of closed logs that have not yet been copied and inspected. For a DAG, it is the longest queue of any passive copy.',
  'replay-queue':
    'The replay queue length: the number of copied logs that have not yet been replayed into the passive copy. For a DAG, it is the longest queue of any passive copy.',
  'changes-at-risk': 'The number of messages and other changes that exist only on the active copy.',
  'logs-lost':
    'The number of closed log files that were lost when the passive copy was activated. For a DAG, it is the total for all databases.',
  'mail-sent-again':
    'The number of missing messages that Hub Transport servers redelivered after the passive copy was activated.',
  'mail-lost':
    'The number of email messages that were permanently lost when the passive copy was activated.',
  'edits-lost':
    'The number of mailbox changes, such as saved drafts and new appointments, that were permanently lost when the passive copy was activated.',
  reseed:
    'The type of reseed that the passive copy needs before replication can resume: "none", "incremental" (the copy discards its latest logs) or "full".',
  'commits-lost':
    'The number of committed transactions that a forced failover of an availability group lost.',
  'commits-at-risk':
    'The number of committed transactions that only one replica has, or that no running replica has.',
};

/** A scenario that changes a parameter from the default for its profile (Windows version). */
export interface ParameterOverride {
  readonly scenario: string;
  readonly title: string;
  readonly value: number;
}

/** Returns the scenarios that override a parameter, in the order given. */
export function parameterOverridesOf(
  name: ParameterName,
  scenarios: readonly Scenario[],
): ParameterOverride[] {
  return scenarios.flatMap(({ id, title, parameters, profile }) => {
    const value = parameters[name];
    if (!(name in parameters)) return [];
    return value === parameterDefaultOf(name, profile).default
      ? []
      : [{ scenario: id, title, value }];
  });
}

/** The contents of each layer that `<Show>` can hide or reveal. */
export const LAYER_DESCRIPTIONS: Readonly<Record<DiagramLayer, string>> = {
  logs: 'The Information Store and its arrows.',
  shipping: 'The Replication service and its arrow.',
  queues: 'The copy status and the queue lengths, except SCR’s lag.',
  risk: 'The data at risk.',
  transport: 'Hub Transport, the transport dumpster and the public network.',
  power: 'The power feeds and their cords.',
  switches: 'The network switches.',
  'hub-transport':
    'Hub Transport, even while mail is queued, and the transport dumpster, but not the public network.',
  cluster:
    'The quorum disk and its lock, CCR’s votes and witness, the failover checklist and the IP address.',
  quorum:
    'The quorum disk, its lock and the failover checklist. Unlike "cluster", a failed network alone does not reveal it.',
  divergence: 'The comparison of two diverged logs.',
  locks:
    'The padlocks on a shared array. A cluster of three or four nodes has them only without votes, switches or power feeds.',
  name: 'The network name that users connect to.',
  heartbeats: 'The hearts on every network, and an availability group’s heartbeat timeout.',
  session: 'An availability group’s session timeout.',
  lease: 'An availability group’s lease timeout.',
  'health-check': 'An availability group’s health check timeout.',
  votes: 'The votes and their tally, in a cluster with a witness, sites, replicas or DAG copies.',
  preference: 'The activation preference of a DAG’s passive copies.',
  storage: 'The disk array and storage paths of a cluster in two sites.',
  networks: 'The private network, and the public network’s label.',
  resources: 'The resources in a cluster node. Without them, the node has one box for its service.',
};
