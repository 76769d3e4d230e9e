import { technetSource, type Source } from '#model/parameters';

/** Sources for the results of the installation choices. */
export const SOURCES = {
  requirements: technetSource(
    'cc757143(v=ws.10).aspx',
    'hardware and editions for server clusters (Windows Server 2003)',
  ),
  editions: technetSource('bb232170.aspx', 'editions of Exchange Server 2007'),
  nodes: technetSource('cc787244(v=ws.10).aspx', 'nodes of server clusters (Windows Server 2003)'),
  directoryNode: {
    title: 'Exchange Server Analyzer: Using a domain controller as a cluster node',
  },
  planning: {
    title: 'Exchange Server 2007 Help: Planning for Single Copy Clusters',
  },
  account: technetSource('bb125149.aspx', 'installing a cluster for Exchange Server 2007'),
  hosting: {
    title: 'Microsoft’s guide to hosted Exchange: The cluster service account',
  },
  kb258750: { title: 'Microsoft KB 258750: The private heartbeat network of a server cluster' },
  q176320: { title: 'Microsoft KB Q176320: Network failures in server clusters' },
  roles: technetSource('bb125132(EXCHG.80).aspx', 'networks of a cluster for Exchange Server 2007'),
  bindingOrder: technetSource('aa995710(v=exchg.80).aspx', 'binding order of network adapters'),
  updates: {
    title:
      'Exchange Server Analyzer: Warning about putting the heartbeat adapter first in the binding order',
  },
  oneServerOn: technetSource(
    'cc758783(v=ws.10).aspx',
    'preparing shared disks (Windows Server 2003)',
  ),
  letters: { title: 'Dell and Adaptec guides to Windows clusters' },
  kb280345: { title: 'Microsoft KB 280345: The quorum disk' },
  seed: { title: 'P. Cunningham, “Single Copy Clusters”, theemailadmin.com, 30 July 2009' },
  onePath: {
    title: 'Experts Exchange: Adventures in Exchange 2007 Clustering',
    address:
      'https://www.experts-exchange.com/articles/19639/Adventures-in-Exchange-2007-Clustering.html',
  },
  singleCopy: technetSource('aa997195(v=exchg.80).aspx', 'Single Copy Cluster Recovery Behavior'),
  mountPoints: {
    title: 'Mount points in Exchange 2007 clusters (T. McMichael, Microsoft, 21 September 2009)',
    address:
      'https://blogs.technet.microsoft.com/timmcmic/2009/09/21/considerations-when-using-mountpoints-with-exchange-2007-clusters/',
  },
  changes: {
    title: 'Exchange 2007 Single Copy Cluster Changes (TechNet blog by benw)',
    address: 'https://blogs.technet.microsoft.com/benw/exchange-2007-single-copy-cluster-changes',
  },
  q168948: { title: 'Microsoft KB Q168948: Resources in the default Cluster Group' },
  wizard: {
    title: 'TechGenix: A practical look at migrating to Exchange 2007, part 2',
    address: 'https://techgenix.com/practical-look-migrating-exchange-2003-exchange-2007-part2/',
  },
  wrox: { title: 'Wrox, Professional Windows PowerShell for Exchange Server 2007, chapter 92' },
  dataPath: {
    title: 'Exchange Server Analyzer: Using a file share as the cluster’s data path',
  },
  modify: { title: 'Exchange Server 2007 Help: How to Modify an Exchange Installation' },
  mailboxServers: {
    title: 'Exchange Server 2007 Help: Clustered mailbox servers',
  },
  accounts: {
    title:
      'Exchange 2007 SP1 cluster install and recovery issues (TechNet blog by benw, 19 February 2009)',
    address:
      'https://blogs.technet.microsoft.com/benw/2009/02/19/exchange-2007-sp1-cluster-installrecovery-issues/',
  },
  phases: technetSource(
    'bb124899(v=exchg.80).aspx',
    'installing a single copy cluster on Windows Server 2003',
  ),
  move: {
    title: 'Exchange Server 2007 Help: How to Move a Clustered Mailbox Server',
  },
} as const satisfies Record<string, Source>;
