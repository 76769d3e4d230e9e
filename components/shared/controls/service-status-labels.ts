import type { ServiceStatus, DisplayStatus, Frame } from '#presentation';
import type { Status } from './StatusBand.tsx';

/** The status colour of each service state, and the label that completes the text "Mail is …". */
export const SERVICE_STATUS_LABELS: Readonly<
  Record<ServiceStatus, { label: string; tone: DisplayStatus }>
> = {
  online: { label: 'online', tone: 'online' },
  degraded: { label: 'partly online', tone: 'pending' },
  'coming-back': { label: 'recovering', tone: 'pending' },
  down: { label: 'down', tone: 'failed' },
};

/** Describes the state of a cluster's service, in the terms of its kind of cluster. */
export function serviceStatusOf(frame: Frame): Status {
  const { replicas, databases, service, displayedService, clients, clusteredServer } = frame;
  if (replicas) {
    const [headline, detail] = replicas.status;
    return {
      tone: replicas.takesWrites && !replicas.isSplitBrain ? 'online' : 'failed',
      headline,
      detail,
    };
  }
  if (databases)
    return { tone: databases.tone, headline: databases.status[0], detail: databases.status[1] };
  if (frame.isSplit && (service === 'online' || service === 'degraded'))
    return { tone: 'failed', headline: 'Two clusters are running' };
  const { tone, label } = SERVICE_STATUS_LABELS[displayedService];
  return { tone, headline: `${clients.count > 0 ? 'Mail' : clusteredServer.name} is ${label}` };
}
