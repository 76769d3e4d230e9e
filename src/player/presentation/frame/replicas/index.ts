import { getById } from '#helpers';
import {
  canConfirmCommits,
  replicaReportsAt,
  type Execution,
  type Instant,
  type Milliseconds,
  type Plan,
  type ReplicaReport,
  type World,
} from '#model';
import type { Timeline } from '../../timeline/timeline.ts';
import { ownerOf } from '../../state/service-state.ts';
import { replicaViewOf, replicationLinkViews } from './replica-views.ts';
import { timeoutStatesOf } from './timeouts.ts';
import { timeoutCountdownView } from './timeout-countdowns.ts';
import { timeoutsExpiredInLatestOutage } from './expired-timeouts.ts';
import type { ReplicasView } from './types.ts';

/** The animation time of a commit, which really takes about 1 ms. */
const COMMIT_DURATION: Milliseconds = 2_200;

const commitProgressAt = (at: Instant): number =>
  Math.round(((at % COMMIT_DURATION) / COMMIT_DURATION) * 1_000) / 1_000;

function explainUnavailableWrites(host: ReplicaReport, canCommit: boolean): string {
  if (host.role !== 'primary' || host.process === 'stopped') return 'connections are refused';
  return canCommit ? 'clients cannot connect' : 'commits are waiting';
}

/** True if the cluster has an availability group. */
export const hasReplicas = ({ scenario }: Plan): boolean => scenario.replicas.length > 0;

/** Returns the view of the availability group, or null if there is none. */
export function replicasView(
  { execution, timeline }: { readonly execution: Execution; readonly timeline: Timeline },
  world: World,
  at: Instant,
): ReplicasView | null {
  const { plan } = execution.run;
  if (!hasReplicas(plan)) return null;
  const { name } = plan.mainGroup;
  const reports = replicaReportsAt(plan, world, at);
  const owner = ownerOf(plan, world);
  const ownerIndex = Math.max(
    0,
    reports.findIndex(({ node }) => node === owner),
  );
  const host = reports[ownerIndex] as ReplicaReport;
  const lastOutage = timeoutsExpiredInLatestOutage(execution.occurrences, timeline, at);
  const monitoredNode = lastOutage?.node ?? host.node;
  const otherReplicas = reports.filter(({ node }) => node !== monitoredNode);
  const runningPeer =
    otherReplicas.find(({ process }) => process === 'runs')?.node ?? monitoredNode;
  const isProcessRunning = reports.find(({ node }) => node === monitoredNode)?.process === 'runs';
  const firstActionAt = execution.occurrences[0]?.at ?? 0;
  const takesWrites = world.service.value === 'online';
  const canCommit = host.role === 'primary' && canConfirmCommits({ plan, world }).holds;
  return {
    ownerIndex,
    takesWrites,
    replicas: reports.map((report) => {
      const { paused, system } = getById(world.nodes, report.node);
      const view = replicaViewOf(report, owner, paused.value);
      return system.value === 'booting'
        ? { ...view, isStarting: true, statusText: 'starting' }
        : view;
    }),
    links: takesWrites || canCommit ? replicationLinkViews(ownerIndex, reports) : [],
    commitProgress: commitProgressAt(at),
    timeouts: timeoutStatesOf({ execution, timeline }, world, at, monitoredNode, reports).map(
      (timeout) =>
        timeoutCountdownView(
          timeout,
          lastOutage,
          {
            node: monitoredNode,
            partner: otherReplicas[0]?.node ?? monitoredNode,
            other: lastOutage && isProcessRunning ? monitoredNode : runningPeer,
          },
          firstActionAt,
        ),
    ),
    status: takesWrites
      ? [`${name} accepts writes`, `${host.node} is the primary replica`]
      : ['Writes are unavailable', explainUnavailableWrites(host, canCommit)],
  };
}
