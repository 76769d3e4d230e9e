import {
  timeoutReportsAt,
  replicaReportsAt,
  type TimeoutReport,
  type Execution,
  type Instant,
  type ReplicaReport,
  type World,
} from '#model';
import { intervalValueAtTime, type Timeline } from '../../timeline/timeline.ts';
import { isSessionClosure } from './expired-timeouts.ts';

/** The state of an availability group timeout. `isIdle` is true if it has nothing to monitor. */
export interface TimeoutState extends TimeoutReport {
  readonly isIdle: boolean;
  /** The node whose replica closed the session, if the session ended without timing out. */
  readonly closedOn?: string | undefined;
}

interface RunWithTimeline {
  readonly execution: Execution;
  readonly timeline: Timeline;
}

/** Returns the state of the lease or health check timeout, which the primary's own node enforces. */
function localTimeoutOf(
  nodeTimeout: TimeoutReport,
  isOff: boolean,
  primaryTimeouts: readonly TimeoutReport[] | null,
): TimeoutState {
  if (isOff) return { ...nodeTimeout, remaining: 0, isEnforced: false, isIdle: false };
  if (!nodeTimeout.isEnforced) return { ...nodeTimeout, isIdle: false };
  const primaryTimeout = primaryTimeouts?.find(({ id }) => id === nodeTimeout.id);
  return primaryTimeout
    ? { ...primaryTimeout, isIdle: false }
    : { ...nodeTimeout, remaining: null, expiredAt: null, isIdle: true };
}

/** Returns the state of the lease, session, heartbeat and health check timeouts for a node. */
export function timeoutStatesOf(
  { execution, timeline }: RunWithTimeline,
  world: World,
  at: Instant,
  node: string,
  replicas: readonly ReplicaReport[] = replicaReportsAt(execution.run.plan, world, at),
): readonly TimeoutState[] {
  const timeoutsFor = (replicaNode: string): readonly TimeoutReport[] =>
    timeoutReportsAt(execution.run.plan, world, at, replicaNode);
  const primary = replicas.find(({ role }) => role === 'primary')?.node;
  const primaryTimeouts = primary === undefined ? null : timeoutsFor(primary);
  const isOff = intervalValueAtTime(timeline.nodes[node] ?? [], at) === 'off';
  return timeoutsFor(node).map((nodeTimeout) => {
    if (nodeTimeout.id === 'lease' || nodeTimeout.id === 'health')
      return localTimeoutOf(nodeTimeout, isOff, primaryTimeouts);
    if (nodeTimeout.id === 'session') {
      const isEnforced = replicas.some(({ process }) => process === 'runs');
      const closure = execution.occurrences.find(
        (event) => event.at === nodeTimeout.expiredAt && isSessionClosure(event),
      );
      const closedOn = closure?.kind === 'session-lost' ? closure.values.node : undefined;
      return { ...nodeTimeout, isEnforced, isIdle: !isEnforced && !primaryTimeouts, closedOn };
    }
    const runningTimeout = [
      nodeTimeout,
      ...replicas.flatMap((replica) => timeoutsFor(replica.node)),
    ].find(({ id, remaining }) => id === nodeTimeout.id && remaining !== null);
    return { ...(runningTimeout ?? nodeTimeout), isIdle: false };
  });
}
