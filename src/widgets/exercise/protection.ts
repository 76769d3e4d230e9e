import { describeCount } from '#helpers';
import { runCheck, type InspectedCluster } from '../checks.ts';

/** The service's remaining protection against another failure. */
export interface Protection {
  readonly summary: string;
  /** The work that would restore protection, if the service is online without it. */
  readonly remainingTask?: string;
}

function protectionByCopy(copy: NonNullable<InspectedCluster['frame']['copy']>): Protection {
  if (!copy.hasPassiveCopy)
    return {
      summary: 'No usable passive copy',
      remainingTask:
        'Repair any failed hardware and seed a new passive copy. Until then, the database has only one copy.',
    };
  if (copy.status !== 'Healthy')
    return {
      summary: `Copy status: ${copy.status}`,
      remainingTask: 'Restore replication. Until then, the passive copy receives no new logs.',
    };
  // One log is normally in transit.
  if (copy.copyQueueLength <= 1) return { summary: 'Passive copy up to date' };
  return {
    summary: `Passive copy ${describeCount(copy.copyQueueLength, 'log')} behind`,
    remainingTask:
      'Fix the slow log shipping. Until the passive copy catches up, the mail in the copy queue is at risk.',
  };
}

function protectionByStandby(state: InspectedCluster): Protection {
  const findings = [...runCheck('nodes', state), ...runCheck('interfaces', state)];
  const standby = state.plan.nodes.find(
    (node) =>
      node !== state.frame.owner &&
      findings.every(({ cells, tone }) => cells[0] !== node || tone === 'online'),
  );
  if (standby) return { summary: `${standby} can take over` };
  const summary = 'No node to fail over to';
  const remainingTask =
    'Return a second node to service. Until then, the cluster cannot fail over.';
  return state.plan.quorum ? { summary, remainingTask } : { summary };
}

export function protectionOf(state: InspectedCluster): Protection {
  const { copy, service } = state.frame;
  if (service !== 'online') return { summary: 'Service not restored' };
  return copy ? protectionByCopy(copy) : protectionByStandby(state);
}
