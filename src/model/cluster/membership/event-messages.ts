import { describeCount, describeList } from '#helpers';
import {
  defineDetailLevelMessage,
  defineLogOnlyMessage,
  defineUndetectedFaultMessage,
} from '../../handlers.ts';
import {
  byAdministrator,
  fault,
  happensTo,
  reaction,
  redundancyChange,
  turningPoint,
} from '../../core/wording/headlines.ts';
import { networkName, connectionName } from '../../core/wording/names.ts';
import { describeAssumedDuration, describeDuration } from '../../core/wording/time.ts';
import {
  eventIdsForAllVersions,
  eventIdsForWindows2003,
} from '../../core/wording/windows-events.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import {
  isWindows2008OrLater,
  isWindows2016OrLater,
} from '../../core/scenario/windows-versions.ts';
import type { EventMessagesByKind, LogLevel, Sentence } from '../../subsystem.ts';
import type { ClusterServiceState } from '../state.ts';
import {
  describeClusterExitNotification,
  describeClusterNotFound,
  clusterNotFoundEventIds,
  describeShutdown,
  serviceStopEventIds,
  serviceStopHeadline,
  describeStopReason,
  type ServiceStartBlocker,
  type ServiceStopTrigger,
  type StopReason,
} from './stop-reasons.ts';
import { sentenceCase } from '../../core/wording/sentences.ts';
import { you } from '../../core/wording/reader-actions.ts';

interface MembershipEvents {
  /** `inARow` consecutive heartbeats are lost. `ways` holds space-separated network or link IDs. */
  'heartbeats-unanswered': { ways: string; inARow: number; isLast: boolean };
  /** The first heartbeat that was due did not arrive. */
  'heartbeat-missed': { by: string; node: string; network: string };
  /** A node has lost contact with a peer on one network. Logged as event 1123. */
  'contact-lost': { by: string; node: string; network: string; missed: number; silentMs: number };
  /** A node has regained contact with a peer on one network. Logged as event 1122. */
  'contact-restored': { by: string; node: string; network: string };
  /**
   * A network interface has changed state. Logged as event 1126 (unreachable), 1127 (failed) or
   * 1125 (up). The event's subject is the cable.
   */
  'interface-state-changed': {
    node: string;
    network: string;
    state: 'up' | 'unreachable' | 'failed';
  };
  /** A whole network has changed state. Logged as event 1129 (partitioned) or 1130 (down). */
  'network-state-changed': { network: string; state: 'up' | 'partitioned' | 'down' };
  'node-declared-down': {
    by: string;
    node: string;
    /** The number of missed heartbeats, or 0 if the observing node itself lost all networks. */
    missed: number;
    silentMs: number;
  };
  /** A regroup starts. `members` holds the space-separated IDs of the participating nodes. */
  'regroup-started': { node: string; members: string };
  /** A regroup ends. `members` holds the space-separated IDs of the remaining nodes. */
  'regroup-ended': { node: string; members: string; tookMs: number };
  /** `node` is removed from the cluster membership. Logged as event 1135. */
  'node-removed': { by: string; node: string };
  'cluster-service-stopped': {
    node: string;
    reason: StopReason;
    /** The circumstance before the service stopped. Set only if it changes the Windows event ID. */
    after?: ServiceStopTrigger;
  };
  'cluster-service-started': { node: string; to: 'join' | 'form' | 'force' };
  /**
   * The service can neither join a cluster nor get quorum, and keeps retrying. `isRetry` is true
   * for an automatic restart, with no action on the node since the service stopped.
   */
  'cluster-not-found': { node: string; obstacle: ServiceStartBlocker; isRetry: boolean };
  /** The node has gained quorum and formed the cluster. */
  'cluster-formed': { node: string };
  /** An administrator starts the cluster service, which then tries to join or form a cluster. */
  'cluster-service-start-requested': { node: string };
  'cluster-service-hung': { node: string };
  /** An administrator stops the service. With `disable`, it stays stopped after a restart. */
  'cluster-service-stopping': { node: string; hosts: string; disable?: boolean };
  /** A clean shutdown or restart begins. `hosts` lists the groups that the node owns. */
  'node-shutting-down': {
    node: string;
    restart: boolean;
    service: ClusterServiceState;
    hosts: string;
  };
  /** The node has left cleanly. The peers listed in `told` need not wait for missed heartbeats. */
  'node-left': { node: string; told: string };
  /** A standalone server has booted and starts its resources. */
  'services-started': { node: string };
  'node-joined': { node: string };
  'node-paused': { node: string };
  'node-resumed': { node: string };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends MembershipEvents {}
}

const INTERFACE_STATE_MESSAGES = {
  up: {
    event: 1125,
    text: 'is reachable on',
    why: 'The node’s network adapter is connected, and its heartbeats reach the other nodes.',
  },
  unreachable: {
    event: 1126,
    text: 'is unreachable on',
    why: 'The cluster receives no heartbeats from the node over this network, so it marks the node’s network adapter as unreachable.',
  },
  failed: {
    event: 1127,
    text: 'is disconnected from',
    why: 'The node’s network adapter no longer detects a connection.',
  },
} as const;

const NETWORK_STATE_MESSAGES = {
  up: {
    events: [],
    text: 'is up again',
    why: 'At least one node can use this network again.',
  },
  partitioned: {
    events: [1129],
    text: 'is partitioned',
    why: 'Every node’s network adapter is connected, but some nodes cannot exchange heartbeats over this network.',
  },
  down: {
    events: [1130],
    text: 'is down',
    why: 'Every node has lost its connection to this network.',
  },
} as const;

const START_REASONS = {
  join: 'The node finds a running cluster member and asks to join the cluster.',
  form: 'The node finds no running cluster member, so it tries to form the cluster.',
  force: 'Because you overrode quorum, the node does not wait for the other cluster members.',
} as const;

/**
 * Chooses an event's log level by cluster size. With more than two nodes, every node reports the
 * same failure, so only their joint decision is emphasised.
 */
const levelByClusterSize =
  (upToTwoNodes: LogLevel, moreNodes: LogLevel) =>
  (_event: unknown, { nodes }: Plan): LogLevel =>
    nodes.length > 2 ? moreNodes : upToTwoNodes;

function describeRegroupResult(
  { node, members, tookMs }: MembershipEvents['regroup-ended'],
  { quorum, scenario }: Plan,
): Sentence {
  const nodes = (members || node).split(' ');
  const durationNote = isWindows2016OrLater(scenario.profile)
    ? `This regroup took ${describeDuration(tookMs)}.`
    : describeAssumedDuration('a regroup', tookMs);
  const [subject, requirement] =
    quorum?.model === 'disk'
      ? ['one of the members', 'own the quorum disk']
      : ['the members', 'have a majority of the votes'];
  return {
    text:
      nodes.length > 1
        ? `${describeList(nodes)} agree on the cluster membership`
        : `${node} finds no other cluster members`,
    why: `A regroup is the process that determines which nodes are cluster members. ${durationNote} To keep the cluster running, ${nodes.length > 1 ? subject : node} must ${requirement}.`,
  };
}

export const membershipEventMessages = {
  'heartbeats-unanswered': ({ values }, plan) => ({
    text: `${values.inARow} consecutive heartbeats are lost`,
    headline: reaction('failed', `${values.inARow} heartbeats in a row are lost`),
    why: `Packets are being dropped at random on ${describeList(values.ways.split(' ').map((path) => connectionName(plan, path)))}. The number of consecutive lost heartbeats has reached the cluster’s heartbeat threshold.${values.isLast ? ' The packet loss will continue, but this message will not be repeated.' : ''}`,
  }),
  'heartbeat-missed': defineDetailLevelMessage(({ values }, plan) => ({
    text: `${values.by} misses a heartbeat from ${values.node}`,
    why: `An expected heartbeat did not arrive on ${networkName(plan, values.network)}. The cluster tolerates a single missed heartbeat.`,
  })),
  'contact-lost': {
    logLevel: levelByClusterSize('step', 'detail'),
    windowsEventIds: eventIdsForWindows2003(1123),
    describe: ({ values }, plan) => ({
      text: `${values.by} loses contact with ${values.node} on ${networkName(plan, values.network)}`,
      why: `${values.by} has missed ${describeCount(values.missed, 'consecutive heartbeat')} on this network, so it treats the connection as lost.`,
    }),
  },
  'contact-restored': {
    logLevel: levelByClusterSize('step', 'detail'),
    windowsEventIds: eventIdsForWindows2003(1122),
    describe: ({ values }, plan) => ({
      text: `${values.by} regains contact with ${values.node} on ${networkName(plan, values.network)}`,
      why: `${values.by} has received a heartbeat from ${values.node}.`,
    }),
  },
  'interface-state-changed': {
    logLevel: ({ values }) => (values.state === 'up' ? 'detail' : 'step'),
    windowsEventIds: ({ values }) => [INTERFACE_STATE_MESSAGES[values.state].event],
    describe: ({ values }, plan) => ({
      text: `${values.node} ${INTERFACE_STATE_MESSAGES[values.state].text} ${networkName(plan, values.network)}`,
      why: INTERFACE_STATE_MESSAGES[values.state].why,
    }),
  },
  'network-state-changed': {
    logLevel: 'step',
    windowsEventIds: ({ values }) => NETWORK_STATE_MESSAGES[values.state].events,
    describe: ({ values }, plan) => {
      const { text, why } = NETWORK_STATE_MESSAGES[values.state];
      const name = networkName(plan, values.network);
      return { text: `${sentenceCase(plan, name)} ${text}`, why };
    },
  },
  'node-declared-down': {
    logLevel: levelByClusterSize('decision', 'step'),
    describe: ({ values }, plan) => ({
      text: `${values.by} declares ${values.node} down`,
      headline: reaction(
        'failed',
        values.missed === 0
          ? happensTo(values.by, 'notices that it is cut off', 'are cut off')
          : plan.nodes.length > 2
            ? `${values.by} gets no heartbeats from ${values.node}`
            : happensTo(values.by, `declares ${values.node} down`, 'declare each other down'),
      ),
      ...(values.missed === 0
        ? {
            why: `${values.by} detects that all its network connections to ${values.node} are down, so it does not wait for missed heartbeats.`,
          }
        : {
            why: `Heartbeats from ${values.node} have stopped on every network that carries them. A node is declared down after ${describeCount(values.missed, 'missed heartbeat')}.`,
            otherwise: `If one heartbeat had arrived in time on any cluster network, ${values.node} would have stayed in the cluster.`,
          }),
    }),
  },
  'regroup-started': defineDetailLevelMessage(({ values, rule }) => {
    const members = (values.members || values.node).split(' ');
    return {
      text: `${describeList(members)} ${members.length > 1 ? 'start' : 'starts'} to regroup`,
      why:
        rule === 'heed-exclusion'
          ? `${members.length > 1 ? 'A node' : describeList(members)} was declared down although it is still running, so the nodes must agree on a new cluster membership.`
          : 'During a regroup, the nodes that can still communicate agree on the new cluster membership.',
    };
  }),
  'regroup-ended': defineLogOnlyMessage(({ values }, plan) => describeRegroupResult(values, plan)),
  'node-removed': {
    logLevel: levelByClusterSize('step', 'decision'),
    windowsEventIds: eventIdsForAllVersions(1135),
    describe: ({ values }) => ({
      text: `${values.by} removes ${values.node} from its list of cluster members`,
      why: `The cluster removes any node that it can no longer reach.`,
    }),
  },
  'cluster-service-stopped': {
    windowsEventIds: serviceStopEventIds,
    describe: ({ values }, plan) => ({
      text: `The cluster service stops on ${values.node}`,
      headline: serviceStopHeadline(values),
      why: describeStopReason(values, plan),
    }),
  },
  'cluster-service-started': defineLogOnlyMessage(({ values }) => ({
    text: `The cluster service starts on ${values.node}`,
    why: START_REASONS[values.to],
  })),
  'cluster-not-found': {
    logLevel: ({ values }) => (values.isRetry ? 'step' : 'decision'),
    windowsEventIds: clusterNotFoundEventIds,
    describe: describeClusterNotFound,
  },
  'cluster-formed': {
    logLevel: 'step',
    windowsEventIds: eventIdsForAllVersions(1061),
    describe: ({ values }) => ({
      text: `${values.node} forms the cluster`,
      headline: turningPoint('pending', `${values.node} starts the cluster again`),
      why: `${values.node} has quorum, so it can bring resource groups online. Other nodes can now join the cluster.`,
    }),
  },
  'cluster-service-start-requested': ({ values }) => ({
    ...you('start', `the cluster service on ${values.node}`),
    headline: byAdministrator(`starts ${values.node}’s cluster service`),
    why: `${values.node} looks for a running cluster to join. If there is none, it tries to get quorum and form the cluster itself.`,
  }),
  'cluster-service-hung': defineUndetectedFaultMessage(({ values }, { scenario }) => ({
    ...you('simulate', `a hang of the cluster service on ${values.node}`),
    headline: fault(`the cluster service hangs on ${values.node}`),
    why: `The cluster network driver keeps sending heartbeats, so the other nodes do not detect the hang. After ${describeDuration(scenario.parameters.clusterServiceHangTimeout)}, a watchdog timer ${isWindows2008OrLater(scenario.profile) ? 'crashes the node with a stop error. Microsoft documents this behaviour for Windows Server 2008 R2' : 'terminates the service'}.`,
  })),
  'cluster-service-stopping': ({ values }) => ({
    ...you(values.disable ? 'disable' : 'stop', `the cluster service on ${values.node}`),
    headline: byAdministrator(
      `${values.disable ? 'disables' : 'stops'} ${values.node}’s cluster service`,
    ),
    why:
      values.hosts === ''
        ? `${values.node} hosts no resource groups, so nothing needs to move to another node.`
        : `${values.node} first takes its resource groups offline. They move to another node if one can host them.`,
  }),
  'node-shutting-down': ({ values, why }, plan) => ({
    ...(values.restart ? you('restart', values.node) : you('shut down', values.node)),
    headline: byAdministrator(values.restart ? 'restarts' : 'shuts down', values.node),
    why: describeShutdown(values, why, plan),
  }),
  'node-left': defineLogOnlyMessage(({ values, why }) => ({
    text: `${values.node} leaves the cluster`,
    why: why || describeClusterExitNotification(values),
  })),
  'services-started': defineLogOnlyMessage(({ values }) => ({
    text: `${values.node} starts its services`,
    headline: turningPoint('pending', `${values.node} has booted and starts its services`),
    why: 'A standalone server does not need quorum to start its services.',
  })),
  'node-joined': {
    windowsEventIds: (_, is2008) => (is2008 ? [1062] : [1062, 1122]),
    describe: ({ values, why }) => ({
      text: `${values.node} rejoins the cluster`,
      headline: redundancyChange(
        'online',
        happensTo(values.node, 'rejoins the cluster', 'rejoin the cluster'),
      ),
      why,
    }),
  },
  'node-paused': ({ values }) => ({
    ...you('pause', values.node),
    headline: byAdministrator('pauses', values.node),
    why: 'A paused node keeps its current resource groups, but no other groups can move to it.',
  }),
  'node-resumed': ({ values }) => ({
    ...you('resume', values.node),
    headline: byAdministrator('resumes', values.node),
    why: 'The node is no longer paused, so resource groups can move to it again.',
  }),
} satisfies EventMessagesByKind<keyof MembershipEvents>;
