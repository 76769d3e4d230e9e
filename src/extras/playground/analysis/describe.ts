import { describeCount, describeList } from '#helpers';
import { describeDuration, type Milliseconds } from '#model';
import { isLasting, type FailureResult } from '#widgets/failure-report.ts';
import {
  MAIN_SITES,
  hasTwoSites,
  HEARTBEAT_SETTING_NAMES,
  nodesIn,
  WINDOWS_VERSIONS,
  WITNESS_CHOICES,
  witnessChoiceOf,
  WORKLOADS,
  type Cluster,
  type ClusterNode,
} from '#cluster-builder';
import { failureKey, isSingleFailure } from './failures.ts';
import type { Recommendation } from './recommend.ts';
import { procedureFor, type ProcedureId } from './row-links.ts';
import type { AnalysisRow, DataLoss, ManualRecovery, OutageCause, RunResult } from './simulate.ts';
import { describeParts } from './verdict.ts';

const CAUSES: Readonly<Record<Exclude<OutageCause, 'unreachable' | 'client-access'>, string>> = {
  'no-nodes': 'All nodes are down.',
  storage: 'All nodes depend on the unavailable disks, so a failover cannot restore the service.',
  quorum: 'The cluster loses quorum.',
  'no-failover-target':
    'The cluster keeps quorum, but no remaining node can take over automatically.',
};

/** Names the time as downtime, because an outage can begin well after its fault. */
const withDowntime = (downtime: Milliseconds): string =>
  `with ${describeDuration(downtime)} of downtime`;

/** Explains what happens to the service when only the second site has quorum. */
function describeSecondSite({ outcome, cause, hasTakenOver, owners, downtime }: RunResult): string {
  if (cause === 'client-access')
    return `The databases are activated in the second site, but the service stays down for users. The replay shows only the databases, so it reports the service as online ${withDowntime(downtime)}.`;
  if (outcome !== 'stays-down')
    return `The second site takes over ${withDowntime(downtime)}, and users are assumed to reach it without the link.`;
  return hasTakenOver
    ? `${owners[1]} takes over in the second site, but users in the first site cannot reach it without the link, so the service stays down for them.`
    : 'No node in the second site can take over automatically, so the service stays down in both sites.';
}

function describeRun(run: RunResult, { fault, pickKeepingQuorum }: AnalysisRow): string {
  const { outcome, cause, wasDown, owners, downtime, pick, isCommitDelay } = run;
  if (
    cause === 'unreachable' ||
    cause === 'client-access' ||
    (fault === 'link' && run.isInSecondSite)
  )
    return `Only the second site keeps quorum. ${describeSecondSite(run)}`;
  const firstEvent =
    fault === 'witness-server' ? 'the witness fails' : 'the node is shut down for patching';
  if (cause !== null) {
    const reason = pickKeepingQuorum
      ? `The result depends on which node dynamic quorum has left without a vote. If ${pickKeepingQuorum} has no vote, the cluster keeps quorum, but no remaining node can take over automatically. If ${pick} has no vote, the cluster loses quorum.`
      : CAUSES[cause];
    return wasDown ? `The service stops as soon as ${firstEvent}. ${reason}` : reason;
  }
  if (outcome === 'no-outage') return 'The cluster keeps quorum, and the service stays online.';
  const [before, after] = owners;
  const duration = describeDuration(downtime);
  if (isCommitDelay)
    return `${after} stays online as the primary replica. Only commits are delayed: they wait ${duration} for a synchronous replica that no longer responds.`;
  if (fault === 'disk')
    return `The database is activated on another server, ${withDowntime(downtime)}.`;
  if (before === 'several' || after === 'several')
    return `The affected databases are activated on other servers, ${withDowntime(downtime)}.`;
  return before === after
    ? `The service is unavailable for ${duration} and then resumes on ${after}.`
    : `${after} takes over ${withDowntime(downtime)}.`;
}

/** Describes the repairs as an instruction, such as `start SQL2 or bring the witness back online`. */
function describeRepairs(alternatives: ManualRecovery['alternatives']): string {
  const conjunction = alternatives.length > 1 ? 'or' : 'and';
  const repairs = alternatives.flat();
  const nodes = repairs.filter(({ verb }) => verb === 'power-on').map(({ part }) => part);
  const others = repairs
    .filter(({ verb }) => verb !== 'power-on')
    .map(({ verb }) =>
      verb === 'mend' ? 'repair the link between the sites' : 'bring the witness back online',
    );
  // A comma separates the list of nodes from the other repairs.
  const comma = nodes.length > 1 && others.length === 1 ? ',' : '';
  const starts = nodes.length > 0 ? [`start ${describeList(nodes, conjunction)}${comma}`] : [];
  return describeList([...starts, ...others], conjunction);
}

/** Returns a phrase such as `2 logs`, or an empty string if nothing was lost. */
export function describeLoss({ commitsLost, logsLost }: DataLoss): string {
  return describeList([
    ...(commitsLost > 0 ? [describeCount(commitsLost, 'commit')] : []),
    ...(logsLost > 0 ? [describeCount(logsLost, 'log')] : []),
  ]);
}

const DATA_AT_RISK = {
  logs: 'Replication is asynchronous, so any transaction logs that have not been copied can be lost.',
  commits:
    'Replication is asynchronous, so any committed transactions that have not reached that replica can be lost.',
} as const;

/** The ways to regain quorum that replace the general Windows procedure. */
const QUORUM_ACTIONS: Readonly<Partial<Record<ProcedureId, string>>> = {
  switchover: 'perform a datacentre switchover',
  dagQuorum: 'remove them from the cluster, as in a datacentre switchover',
};

function describeRecovery(recovery: ManualRecovery, procedure: ProcedureId): string {
  const { forcesQuorum, failover, owner, alternatives } = recovery;
  const forced = forcesQuorum ? 'force quorum and force a failover' : 'force a failover';
  const action = {
    forced: `${forced} to ${owner}`,
    manual: `fail over manually to ${owner}`,
    none: QUORUM_ACTIONS[procedure] ?? 'force quorum',
  }[failover ?? 'none'];
  const reassurance =
    describeLoss(recovery) || recovery.atRisk ? '' : ' In the simulation, this loses no data.';
  const precaution =
    forcesQuorum || failover === 'forced'
      ? 'confirm that the missing nodes are off and cannot restart, and then '
      : '';
  return alternatives.length > 0
    ? `To restore service, ${describeRepairs(alternatives)}. If you cannot, ${precaution}${action}.${reassurance}`
    : `To restore service, ${precaution}${action}.${reassurance}`;
}

/** Explains an outcome that depends on how Windows breaks a tie. */
function describeTie(worst: RunResult, best: RunResult, { fault }: AnalysisRow): string {
  const [worse, better] = [worst, best].map(({ outcome, downtime, isCommitDelay }) => {
    if (isCommitDelay) return `stays online, but commits wait for ${describeDuration(downtime)}`;
    if (outcome === 'recovers') return `recovers ${withDowntime(downtime)}`;
    return outcome === 'stays-down' ? 'stays down' : 'stays online';
  });
  const secondSiteWins = (run: RunResult): string =>
    `the first site loses quorum. ${describeSecondSite(run)}`;
  if (worst.pick !== undefined) {
    const result =
      fault === 'link' && worst.isInSecondSite ? secondSiteWins(worst) : `the service ${worse}.`;
    return `The result depends on which node’s vote is removed by dynamic quorum. If ${worst.pick}’s vote is removed, ${result} If ${best.pick}’s vote is removed, the service ${better}.`;
  }
  const [first, second] = worst.witnessOwner ? [better, worst] : [worse, best];
  return `Both sites can reach the witness, and either site can win its vote. If the first site wins, the service ${first}. If the second site wins, ${secondSiteWins(second)}`;
}

/** Returns the data loss of a row's worst run, including any manual recovery. */
export const dataLossOf = ({ runs: [worst] }: AnalysisRow): DataLoss => worst.recovery ?? worst;

/** Explains a row's outcome and any manual recovery. */
export function describeRow(cluster: Cluster, row: AnalysisRow): string {
  const [worst, best] = row.runs;
  const { atRisk } = dataLossOf(row);
  const sentences = [
    row.preparation &&
      !worst.wasDown &&
      `Before patching, an administrator fails over to ${worst.owners[0]}.`,
    best ? describeTie(worst, best, row) : describeRun(worst, row),
    worst.earlierDowntime > 0 &&
      worst.cause === null &&
      `This result does not count the earlier, planned interruption of ${describeDuration(worst.earlierDowntime)}.`,
    worst.recovery && describeRecovery(worst.recovery, procedureFor(cluster, row)),
    atRisk && DATA_AT_RISK[atRisk],
  ];
  return sentences.filter(Boolean).join(' ');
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

/** Names the most likely of some failures, and counts the others. */
function describeFailures([first, ...others]: Recommendation['improved']): string {
  const condition = first?.title.replace(/^The /, 'the ');
  return `if ${condition}${others.length > 0 ? `, and in ${describeCount(others.length, 'other case')}` : ''}`;
}

/** States what a change achieves, and which of the failures in the verdict it leaves. */
export function describeBenefit(
  cluster: Cluster,
  { improved, guidance }: Recommendation,
  singles: readonly FailureResult[],
): string {
  // As an example, the failure of all of a site's nodes would read as the loss of that site.
  const resemblesSiteLoss = ({ parts }: Pick<AnalysisRow, 'parts'>): boolean =>
    parts.length > 1 &&
    hasTwoSites(cluster) &&
    MAIN_SITES.some((site) => {
      const nodes = nodesIn(cluster, site);
      return nodes.length === parts.length && nodes.every(({ id }) => parts.includes(id));
    });
  const examples = [
    ...improved.filter((row) => !resemblesSiteLoss(row)),
    ...improved.filter(resemblesSiteLoss),
  ];
  const prevented = new Set(improved.map(failureKey));
  const remaining = singles.filter((result) => isLasting(result) && !prevented.has(result.key));
  const sentences = [
    guidance,
    examples.length > 0 && `The service then survives ${describeFailures(examples)}.`,
    remaining.length > 0 && `The loss of ${describeParts(remaining)} can still stop the service.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

/** True if a change allows more lasting outages than it prevents, and survives no more single failures. */
export const isNetLoss = ({ improved, worsened }: Recommendation): boolean =>
  !improved.some(isSingleFailure) && worsened.filter(isLasting).length > improved.length;

/** States the results that a change makes worse, followed by its cost. */
export function describeTradeOff(change: Recommendation): string {
  const { improved, worsened, cost } = change;
  const lasting = worsened.filter(isLasting);
  const brief = worsened.filter((row) => !isLasting(row));
  const loss = brief.some(({ losesData }) => losesData) ? ' with possible data loss' : '';
  const sentences = [
    lasting.length > 0 && `In return, the service can stay down ${describeFailures(lasting)}.`,
    brief.length > 0 && `The change adds a short interruption${loss} ${describeFailures(brief)}.`,
    isNetLoss(change) &&
      `It allows more outages than it prevents (${lasting.length} against ${improved.length}), so make it only if faults outside the first site are your greater risk.`,
    cost,
  ];
  return sentences.filter(Boolean).join(' ');
}
