import { describeCount, describeDuration, describeList } from '#model';
import {
  hasTwoSites,
  MAX_SYNCHRONOUS_REPLICAS,
  HEARTBEAT_SETTING_NAMES,
  nodesIn,
  synchronousReplicaCount,
  WINDOWS_VERSIONS,
  WITNESS_CHOICES,
  witnessChoiceOf,
} from '../cluster.ts';
import type { Cluster, ClusterNode } from '../cluster.ts';
import { WORKLOADS } from '../workloads.ts';
import type { Recommendation } from './analyse.ts';
import { FAULT_KINDS } from './failures.ts';
import { procedureFor } from './row-links.ts';
import { severityOf } from './simulate.ts';
import type { AnalysisRow, ManualRecovery, OutageCause, Outcome, RunResult } from './simulate.ts';

export const OUTCOME_LABELS: Readonly<Record<Outcome, string>> = {
  'stays-down': 'Stays down',
  'may-stay-down': 'May stay down',
  recovers: 'Recovers automatically',
  'no-outage': 'No outage',
};

const CAUSES: Readonly<Record<OutageCause, string>> = {
  'no-nodes': 'All nodes are down.',
  storage: 'All nodes depend on the unavailable disks, so a failover cannot restore the service.',
  quorum: 'The cluster loses quorum.',
  unreachable:
    'The second site keeps quorum, but users in the first site cannot connect to the service.',
  'no-failover-target':
    'The cluster keeps quorum, but no remaining node can take over automatically.',
};

function describeRun(
  { outcome, cause, wasDown, owners, downtime, pick }: RunResult,
  { fault, pickKeepingQuorum }: AnalysisRow,
): string {
  const firstEvent =
    fault === 'witness-server' ? 'the witness fails' : 'the node is shut down for patching';
  if (cause !== null) {
    const reason = pickKeepingQuorum
      ? `The result depends on which node dynamic quorum has left without a vote. If ${pickKeepingQuorum} has no vote, the cluster keeps quorum, but no remaining node can take over automatically. If ${pick} has no vote, the cluster loses quorum.`
      : CAUSES[cause];
    return wasDown ? `The service stops as soon as ${firstEvent}. ${reason}` : reason;
  }
  if (outcome === 'no-outage') return '';
  const [before, after] = owners;
  const duration = describeDuration(downtime);
  if (before === 'several' || after === 'several')
    return `The affected databases are activated on other servers after ${duration}.`;
  return before === after
    ? `The service is unavailable for ${duration} and then resumes on ${after}.`
    : `${after} takes over after ${duration}.`;
}

/** Describes the repairs as an instruction, such as `start SQL2 or bring the witness back online`. */
function describeRepairs(alternatives: ManualRecovery['alternatives']): string {
  const list = new Intl.ListFormat('en-GB', {
    type: alternatives.length > 1 ? 'disjunction' : 'conjunction',
  });
  const repairs = alternatives.flat();
  const nodes = repairs.filter(({ verb }) => verb === 'power-on').map(({ part }) => part);
  const others = repairs
    .filter(({ verb }) => verb !== 'power-on')
    .map(({ verb }) =>
      verb === 'mend' ? 'repair the link between the sites' : 'bring the witness back online',
    );
  // A comma separates the list of nodes from the other repairs.
  const comma = nodes.length > 1 && others.length === 1 ? ',' : '';
  const starts = nodes.length > 0 ? [`start ${list.format(nodes)}${comma}`] : [];
  return list.format([...starts, ...others]);
}

function describeRecovery(recovery: ManualRecovery, isSwitchover: boolean): string {
  const { forcesQuorum, failover, owner, commitsLost, logsLost, alternatives } = recovery;
  const forced = forcesQuorum ? 'force quorum and then force a failover' : 'force a failover';
  const action = {
    forced: `${forced} to ${owner}`,
    manual: `fail over manually to ${owner}`,
    none: isSwitchover
      ? 'perform a datacentre switchover, which includes forcing quorum'
      : 'force quorum',
  }[failover ?? 'none'];
  const lost = [
    ...(commitsLost > 0 ? [describeCount(commitsLost, 'committed transaction')] : []),
    ...(logsLost > 0 ? [describeCount(logsLost, 'transaction log')] : []),
  ];
  const loss = describeList(lost) || 'no data';
  return alternatives.length > 0
    ? `To restore service, ${describeRepairs(alternatives)}. If you cannot, ${action}. In the simulation, the forced recovery loses ${loss}.`
    : `To restore service, ${action}. In the simulation, you lose ${loss}.`;
}

/** Explains a row's outcome and any manual recovery. Empty if there is no outage. */
export function describeRow(cluster: Cluster, row: AnalysisRow): string {
  const [worst, best] = row.runs;
  const isSwitchover = procedureFor(cluster, row) === 'switchover';
  const uncertainOutcome = `The result depends on which node’s vote is removed by dynamic quorum. If ${worst.pick}’s vote is removed, the service stays down. If ${best?.pick}’s vote is removed, the service ${best?.outcome === 'recovers' ? `recovers after ${describeDuration(best.downtime)}` : 'stays online'}.`;
  const recovery = worst.recovery ? ` ${describeRecovery(worst.recovery, isSwitchover)}` : '';
  return `${best ? uncertainOutcome : describeRun(worst, row)}${recovery}`;
}

/** Returns the assumption of the model that a row depends on, or an empty string. */
export function rowAssumptionOf(cluster: Cluster, { fault, outcome, runs }: AnalysisRow): string {
  const { workload, servers, witness, witnessType } = cluster;
  const hasSharedDisks = workload !== 'ag' && workload !== 'dag';
  const voters = servers.filter(({ hasVote }) => hasVote);
  const isTie = nodesIn({ ...cluster, servers: voters }, 'first').length * 2 === voters.length;
  if (fault === 'link' && workload === 'dag' && runs[0].isInSecondSite)
    return 'Users can still reach the second site, where the databases are now active.';
  if (fault === 'link' && witness === 'third' && isTie)
    return 'Both sites can still reach the witness, but only one site can get the witness’s vote. In this simulation, the vote goes to the first site.';
  if (
    fault === 'site' &&
    (hasSharedDisks || witnessType === 'disk') &&
    runs[0].cause !== 'no-nodes'
  )
    return 'The shared storage is replicated between the sites, so it stays available when one site fails.';
  if (fault === 'witness-server' && outcome === 'may-stay-down' && voters.length === 2)
    return 'In the simulation, only one of the two nodes keeps its vote after the witness fails. If that node also fails, the cluster stops. Sources disagree about whether real clusters do this, so plan for an outage.';
  if (runs[0].recovery?.commitsLost)
    return 'The simulation uses example values for the write rate and replication delay, so your data loss will differ.';
  if (workload === 'dag' && runs[0].recovery)
    return 'In the simulation, the passive database copies are up to date. In a real failure, you can lose any transaction logs that have not been copied yet.';
  return '';
}

/** Returns a warning if some SQL Server versions allow fewer synchronous replicas, or else an empty string. */
export function replicaLimitWarning(synchronousCount: number): string {
  return synchronousCount > MAX_SYNCHRONOUS_REPLICAS
    ? `This availability group has ${synchronousCount} synchronous-commit replicas, including the primary. SQL Server 2017 and earlier allow at most three, and SQL Server 2019 raises the limit to five.`
    : '';
}

/** Returns a warning if SQL Server might not allow the replica modes, or else an empty string. */
export function replicaWarningOf(cluster: Cluster): string {
  const warning = replicaLimitWarning(synchronousReplicaCount(cluster));
  return (
    warning &&
    `${warning} Check each replica’s mode under “Node settings and heartbeat thresholds”.`
  );
}

/** Lists the assumptions that apply to the whole analysis. */
export function assumptionsOf(cluster: Cluster): readonly string[] {
  const { workload, servers } = cluster;
  const assumptions: readonly (readonly [boolean, string])[] = [
    [
      true,
      'A node failure is simulated as a permanent power loss. In the patching scenarios, the simulated failure occurs 30 minutes after one node is shut down for maintenance.',
    ],
    [
      hasTwoSites(cluster),
      workload === 'dag'
        ? 'Each site has its own subnet. Users can reach both sites, even if the link between the sites fails.'
        : 'Each site has its own subnet. Users are in the first site, and they reach the second site over the link between the sites.',
    ],
    [
      cluster.version !== '2008',
      'Dynamic quorum and dynamic witness are enabled, which is the Windows default.',
    ],
    [workload !== 'dag', `The workload initially runs on ${servers[0]?.id}.`],
    [
      workload === 'dag',
      'Each server in the first site hosts the active copy of one database. Each database has an up-to-date passive copy on every other server. Exchange can activate these copies automatically.',
    ],
    [
      workload !== 'ag' && workload !== 'dag',
      'The data is on one shared disk array. The simulation does not cover Storage Spaces Direct, which has additional quorum rules for its storage pool.',
    ],
    [
      workload === 'hyperv',
      'In the simulation, the virtual machine restarts on another node as soon as the failed node is removed from the cluster. In a real cluster on Windows Server 2016 or later, the restart can be delayed by up to 4 minutes while the cluster waits for the node to reconnect. The simulated IP address resource represents the virtual machine’s own address.',
    ],
    [
      true,
      'Downtime includes the time to detect the failure, establish quorum and start the cluster resources. The startup times are assumed values, so your application may take longer to recover.',
    ],
  ];
  return assumptions.filter(([applies]) => applies).map(([, text]) => text);
}

function describeNode({ id, hasVote, replica }: ClusterNode): string {
  const mode = { automatic: [], manual: ['manual failover'], async: ['asynchronous'] }[replica];
  const notes = [...mode, ...(hasVote ? [] : ['no vote'])];
  return notes.length > 0 ? `${id} (${notes.join(', ')})` : id;
}

/** Describes the whole configuration as a list of terms and values. */
export function describeCluster(cluster: Cluster): readonly (readonly [string, string])[] {
  const { workload, version, heartbeat, withoutVote } = cluster;
  const [first = '', second = ''] = (['first', 'second'] as const).map((site) =>
    describeList(nodesIn(cluster, site).map(describeNode)),
  );
  const facts: readonly (readonly [string, string])[] = [
    ['Workload', WORKLOADS[workload].label],
    ['Windows version', WINDOWS_VERSIONS[version].label],
    [hasTwoSites(cluster) ? 'First site' : 'Nodes', first],
    ['Second site', second],
    ['Witness', WITNESS_CHOICES[witnessChoiceOf(cluster)].label],
    ['Node without a vote (dynamic quorum)', withoutVote ?? ''],
    ...HEARTBEAT_SETTING_NAMES.map((name) => [name, String(heartbeat[name] ?? '')] as const),
  ];
  return facts.filter(([, value]) => value !== '');
}

/** Summarises the analysis in one sentence. */
export function describeTotals(rows: readonly AnalysisRow[]): string {
  const count = (outcome: Outcome): number => rows.filter((row) => row.outcome === outcome).length;
  const [down, maybe] = [count('stays-down'), count('may-stay-down')];
  const totalText = `${rows.length} failure scenarios`;
  if (down + maybe === 0) return `The cluster survives all ${totalText}.`;
  if (down === 0) return `The service may stay down in ${maybe} of the ${totalText}.`;
  return `The service stays down in ${down} of the ${totalText}${maybe > 0 ? `, and may stay down in ${maybe} more` : ''}.`;
}

const MAX_NAMED_IMPROVEMENTS = 2;

export function describeBenefit({ improved }: Recommendation): string {
  const named = improved.slice(0, MAX_NAMED_IMPROVEMENTS).map(({ title }) => `“${title}”`);
  const lead = improved.length > named.length ? ', including' : ':';
  return `With this change, the cluster survives ${describeCount(improved.length, 'more failure scenario')}${lead} ${describeList(named)}.`;
}

/** Sorts rows by outcome, worst first, then by how likely the failure is, and then by downtime. */
export function worstFirst(rows: readonly AnalysisRow[]): readonly AnalysisRow[] {
  return rows.toSorted(
    (one, other) =>
      severityOf(other) - severityOf(one) ||
      FAULT_KINDS.indexOf(one.fault) - FAULT_KINDS.indexOf(other.fault) ||
      other.runs[0].downtime - one.runs[0].downtime,
  );
}
