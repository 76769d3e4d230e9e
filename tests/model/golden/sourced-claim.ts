import type { ParameterName, Scenario } from '#model';
import type { TestRun } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/scenario.ts';

/** The documents that a test's expected behaviours may cite, by article number or short title. */
export const CITED_DOCUMENTS = [
  'KB 176970',
  'KB 244331',
  'KB 258078',
  'KB 258750',
  'KB 286342',
  'KB 299631',
  'KB 309186',
  'KB 814459',
  'KB 892422',
  'KB 896143',
  'KB 914458',
  'KB 921181',
  'KB 947712',
  'KB 947713',
  'KB 950805',
  'KB Q163913',
  'KB Q168948',
  'KB Q171277',
  'KB Q171791',
  'KB Q176320',
  'KB Q197047',
  'KB Q252974',
  'KB Q254101',
  'KB Q257925',
  'KB Q289863',
  'TechNet aa996024',
  'TechNet aa997195',
  'TechNet aa997676',
  'TechNet aa997963',
  'TechNet aa998182',
  'TechNet aa998823',
  'TechNet aa998870',
  'TechNet bb124063',
  'TechNet bb219028',
  'TechNet bb266899',
  'TechNet bb267001',
  'TechNet bb288910',
  'TechNet bb629581',
  'TechNet bb676465',
  'TechNet bb676571',
  'TechNet bb691321',
  'TechNet bb693352',
  'TechNet cc738028',
  'TechNet cc738794',
  'TechNet cc740098',
  'TechNet cc773510',
  'TechNet cc780365',
  'TechNet cc787665',
  'TechNet dd197500',
  'TechNet dd197562',
  'TechNet dd354047',
  'Microsoft, Active Manager',
  'Microsoft, Datacenter Activation Coordination mode',
  'Microsoft, Datacenter switchovers',
  'Microsoft, Manage mailbox database copies',
  'Microsoft, Update a mailbox database copy',
  'Microsoft, Activate a lagged mailbox database copy',
  'Microsoft, Set-MailboxServer',
  'Exchange Team Blog, 2010',
  'Exchange Team Blog, 3 March 2016',
  'Exchange 2007 help: Move-ClusteredMailboxServer',
  'Exchange 2007 help: Stop-ClusteredMailboxServer',
  'Exchange 2007 help: How to Move a Clustered Mailbox Server',
  'Exchange 2007 help: rollups on a clustered mailbox server',
  'Exchange 5.5 documentation, services stopped outside the cluster',
  'Exchange 2003 resource tree',
  'Failover Cluster API: QuarantineThreshold',
  'Failover Cluster API: Failover',
  'Failover Cluster API: ArbitrationDelay (2012)',
  'Failover Cluster API: AutoFailbackType',
  'Failover Cluster API: ClusSvcHangTimeout',
  'Failover Cluster API: ClusSvcRegroupOpeningTimeout (2012)',
  'Failover Cluster API: DeadlockTimeout',
  'Failover Cluster API: DiskRunChkDsk',
  'Failover Cluster API: FailoverPeriod',
  'Failover Cluster API: FailoverThreshold',
  'Failover Cluster API: HangRecoveryAction (2008 R2)',
  'Failover Cluster API: IsAlivePollInterval',
  'Failover Cluster API: LooksAlivePollInterval',
  'Failover Cluster API: PauseClusterNode',
  'Failover Cluster API: PendingTimeout',
  'Failover Cluster API: QuorumArbitrationTimeMax',
  'Failover Cluster API: RestartAction',
  'Failover Cluster API: RestartDelay (2012)',
  'Failover Cluster API: RestartPeriod',
  'Failover Cluster API: RetryPeriodOnFailure',
  'Failover Cluster API: Role',
  'Failover Cluster API: Arbitrate (storage pools, 2012)',
  'MS-CMRP: ApiPauseNode',
  'Microsoft Learn, Understanding quorum',
  'Microsoft Learn, Manage quorum',
  'test results of a cluster of two (DocteurAtomic)',
  'benw, Exchange 2007 single copy cluster changes',
  'Il Poison Packet, Microsoft Italy, 26 July 2009',
  'T. McMichael, 22 January 2009',
  'expta.com, 12 June 2009',
  'experts-exchange 19639',
  'itprotoday, Identifying Cluster Failover Times',
  'smtp25.blogspot.com, May 2007',
  'prevent unexpected failovers (joshthecoder.com, 21 May 2020)',
  'timmcmic 2009-09-21, mount points',
  'D. Kenyon-Smith, Microsoft, log replay',
  'askcore 2012-03-05, a check of 80 hours',
  'askcore 2012-07-09, removed nodes',
  'clusterhelp 2007-06, persistent reservations',
  'patent 10235077, persistent reservations',
  'serverbrain.org, persistent reservations',
  'Microsoft clustering blog 2010, quorum model',
  'Windows IT Pro, stagger the boot menus',
  'SQL Server documentation: lease, cluster and health check timeouts',
  'SQL Server documentation: availability modes',
  'SQL Server documentation: failover modes',
  'SQL Server documentation: multi-subnet clustering',
  'SQL Server documentation: perform a forced manual failover',
  'test results of a cluster on Windows Server 2019',
  'event 1130 of failover clusters',
  'event 1553 of failover clusters',
  'event 5396 of failover clusters',
  'event 1562 of failover clusters',
  'event 1572 of failover clusters',
  'Microsoft, June 2015: Virtual Machine Compute Resiliency in Windows Server 2016',
] as const;

/** The source of an expected behaviour: a document, an assumed parameter or a simulation rule. */
export type ClaimSource =
  | (typeof CITED_DOCUMENTS)[number]
  | `assumption: ${ParameterName}`
  | `rule: ${string}`;

/** An assertion on a simulation run. On failure, it throws an error with the actual result. */
export type Check = (run: TestRun) => void;

/**
 * Maps a sentence that states an expected behaviour to the check for it. Each sentence ends with
 * its source in brackets.
 */
export type Claims = Readonly<Record<`${string} (${ClaimSource})`, Check>>;

/** Returns the citation in brackets at the end of a sentence that states an expected behaviour. */
export function claimSourceOf(sentence: string): string {
  const modelSource = /.* \(((?:assumption|rule): .+)\)$/.exec(sentence)?.[1];
  const source = modelSource ?? CITED_DOCUMENTS.find((text) => sentence.endsWith(` (${text})`));
  if (source === undefined) throw new Error(`the claim cites no known source: ${sentence}`);
  return source;
}

/** A golden case: a cluster, the actions applied to it and the expected behaviour. */
export interface GoldenCase {
  /** The test title in kebab-case, and the base name of the snapshot file if there is one. */
  readonly name: string;
  /** Options that change the default two-node cluster, or a complete scenario. */
  readonly cluster: ClusterOptions | Scenario;
  /** Actions in command-line syntax, such as `1s power-off NODE1`, timed from the scenario start. */
  readonly actions: readonly string[];
  /** The end time, for runs that need more than an hour after the last action. */
  readonly until?: string;
  readonly claims: Claims;
}
