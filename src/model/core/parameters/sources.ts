import { capitalised } from '#helpers';
import type { Source } from './types.ts';

/** Creates a source for a page of the Failover Cluster API reference. */
const clusterApiSource = (topic: string, page: string): Source => ({
  title: `Failover Cluster API: ${topic}`,
  address: `https://learn.microsoft.com/en-us/previous-versions/windows/desktop/mscs/${page}`,
});

/** Creates a source for a TechNet article. `page` begins with the article ID. */
export const technetSource = (page: string, topic: string): Source => ({
  title: `Microsoft TechNet ${page.slice(0, 'cc000000'.length)}: ${capitalised(topic)}`,
  address: `https://technet.microsoft.com/en-us/library/${page}`,
});

/** The documents that parameter defaults are taken from. */
export const SOURCES = {
  kb892422: {
    title:
      'Microsoft KB 892422: Overview of event ID 1123 and event ID 1122 logging in Windows 2000-based and Windows Server 2003-based server clusters',
  },
  testNodeFailure: technetSource(
    'cc780365(v=ws.10).aspx',
    'Test node failure (Windows Server 2003)',
  ),
  eventList: {
    title:
      'Events 1553 and 1554 of the Microsoft-Windows-FailoverClustering event provider, taken from a recent version of Windows Server',
  },
  leaseAndHealth: {
    title: 'Lease, cluster and health check timeouts of availability groups (Microsoft)',
    address:
      'https://learn.microsoft.com/en-us/sql/database-engine/availability-groups/windows/availability-group-lease-healthcheck-timeout',
  },
  availabilityModes: {
    title: 'Availability modes of an availability group (Microsoft)',
    address:
      'https://learn.microsoft.com/en-us/sql/database-engine/availability-groups/windows/availability-modes-always-on-availability-groups',
  },
  createAvailabilityGroup: {
    title: 'CREATE AVAILABILITY GROUP (Microsoft)',
    address:
      'https://learn.microsoft.com/en-us/sql/t-sql/statements/create-availability-group-transact-sql',
  },
  kb309186: {
    title: 'Microsoft KB 309186: How the Cluster service reserves a disk and brings a disk online',
    address:
      'https://learn.microsoft.com/en-us/troubleshoot/windows-server/high-availability/cluster-service-reserves-brings-disk',
  },
  kb947712: {
    title:
      'Microsoft KB 947712: Failover cluster resource recovery behavior in Windows Server 2008',
    address: 'https://support.microsoft.com/en-us/kb/947712',
  },
  arbitrationTimeMax: clusterApiSource(
    'QuorumArbitrationTimeMax',
    'cluster-quorumarbitrationtimemax',
  ),
  arbitrate2012: clusterApiSource(
    'Arbitrate (storage pools, Windows Server 2012)',
    'storage-pools-arbitrate',
  ),
  arbitrationDelay2012: clusterApiSource(
    'ArbitrationDelay property of a file share witness (Windows Server 2012)',
    'file-share-quorum-witness-resources-arbitrationdelay',
  ),
  witnessRestart: clusterApiSource('WitnessRestartInterval', 'witnessrestartinterval'),
  failedShare: {
    title: 'File share witness failures on Windows Server 2008 (T. McMichael, 22 January 2009)',
    address:
      'https://learn.microsoft.com/en-us/archive/blogs/timmcmic/exchange-2007-sp1-ccr-windows-2008-clusters-file-share-witness-fsw-failures',
  },
  lostShare: {
    title: 'Failure of the file share witness moves the cluster group (expta.com, 12 June 2009)',
    address: 'https://blog.expta.com/2009/06/failure-of-fsw-causes-cluster-group-to.html',
  },
  patched: {
    title: 'Prevent unexpected failovers when patching AGs (J. Darnell, 21 May 2020)',
    address:
      'https://www.joshthecoder.com/2020/05/21/prevent-unexpected-failovers-when-patching-ags.html',
  },
  dd197562: technetSource(
    'dd197562(WS.10).aspx',
    'Configure heartbeat and DNS settings in a multi-site failover cluster',
  ),
  thresholds: {
    title: 'Heartbeat thresholds for SQL Server on Azure virtual machines (Microsoft Learn)',
    address:
      'https://learn.microsoft.com/en-us/azure/azure-sql/virtual-machines/windows/hadr-cluster-best-practices',
  },
  thresholds2016: {
    title:
      'Latency defaults of Windows Server 2016 failover clusters (Windows IT Pro, 1 March 2017)',
    address: 'http://windowsitpro.com/windows-server-2016/what-are-defaults-2016-latency-settings',
  },
  recorded: {
    title:
      'Test results from a two-node Windows Server 2019 cluster (published on GitHub by DocteurAtomic)',
    address: 'https://github.com/DocteurAtomic/sqlserver-hadr',
  },
  hangTimeout: clusterApiSource('ClusSvcHangTimeout', 'clusters-clussvchangtimeout'),
  q252974: {
    title: 'Microsoft KB Q252974: Error Message: System Process - Lost Delayed-Write Data',
  },
  cc740098: {
    title: 'Microsoft TechNet cc740098: Setting group properties (Windows Server 2003)',
    address:
      'https://learn.microsoft.com/en-us/previous-versions/windows/it-pro/windows-server-2003/cc740098(v=ws.10)',
  },
  restartDelay2012: clusterApiSource(
    'RestartDelay (Windows Server 2012)',
    'resources-restartdelay',
  ),
  retryPeriod: clusterApiSource('RetryPeriodOnFailure', 'resources-retryperiodonfailure'),
  pendingTimeout: clusterApiSource('PendingTimeout', 'resources-pendingtimeout'),
  quarantineThreshold: clusterApiSource('QuarantineThreshold', 'quarantinethreshold'),
  quarantine: {
    title: 'Microsoft, June 2015: Virtual Machine Compute Resiliency in Windows Server 2016',
    address:
      'https://blogs.msdn.microsoft.com/clustering/2015/06/03/virtual-machine-compute-resiliency-in-windows-server-2016/',
  },
  sharedMonitor: {
    title: 'joshthecoder.com, 3 December 2018: Troubleshooting an AG Failure',
    address: 'https://www.joshthecoder.com/2018/12/03/always-run-rhs-in-separate-process.html',
  },
  deadlockTimeout: clusterApiSource('DeadlockTimeout', 'deadlocktimeout'),
  kb244331: {
    title:
      'Microsoft KB 244331: MAC Address Changes for Virtual Server During a Failover with Clustering',
  },
  looksAlive: clusterApiSource(
    'LooksAlivePollInterval property (resource types)',
    'resource-types-looksalivepollinterval',
  ),
  isAlive: clusterApiSource(
    'IsAlivePollInterval of resource types',
    'resource-types-isalivepollinterval',
  ),
  restartPeriod: clusterApiSource('RestartPeriod', 'resources-restartperiod'),
  failoverThreshold: clusterApiSource('FailoverThreshold of groups', 'groups-failoverthreshold'),
  failoverThreshold2003: {
    title:
      'Failover Cluster API: FailoverThreshold of groups (MSDN aa369668, November 2012 edition)',
  },
  failoverPeriod: clusterApiSource('FailoverPeriod of groups', 'groups-failoverperiod'),
  regroupTimeout: clusterApiSource(
    'ClusSvcRegroupOpeningTimeout (Windows Server 2012)',
    'clusters-clussvcregroupopeningtimeout',
  ),
  checkpointDepth: {
    title:
      'Checkpoint depth is 20 MB per storage group (blog post on smtp25.blogspot.com, May 2007)',
    address: 'https://smtp25.blogspot.com/2007/05/checkpoint-depth-is-20mg-per-storage.html',
  },
  q257925: {
    title: 'Microsoft KB Q257925: Cluster Server Does Not Detect Network Problems in Windows NT',
  },
  lostLogResilience: technetSource(
    'bb288910(EXCHG.80).aspx',
    'Lost Log Resilience and transaction log activity',
  ),
  standby: technetSource('bb676465(EXCHG.80).aspx', 'enabling standby continuous replication'),
  damagedLog: {
    title: 'Log replay for corrupt files (D. Kenyon-Smith, Microsoft, 2008)',
    address:
      'http://blogs.technet.com/danielkenyon-smith/archive/2008/12/23/log-replay-for-corrupt-files-ccr.aspx',
  },
  messageSize: {
    title: 'Capacity planning of transaction logs (Exchange Team Blog, 2010)',
    address:
      'https://techcommunity.microsoft.com/t5/Exchange-Team-Blog/Capacity-Planning-8211-Yes-Transaction-Log-Space-is-Critical-to/ba-p/602717',
  },
  dumpster: technetSource('aa997963.aspx', 'the transport dumpster'),
} as const satisfies Record<string, Source>;
