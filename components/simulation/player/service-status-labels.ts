import type { ServiceStatus, DisplayStatus } from '#presentation';

/** The status colour of each service state, and the label that completes the text "Mail is …". */
export const SERVICE_STATUS_LABELS: Readonly<
  Record<ServiceStatus, { label: string; tone: DisplayStatus }>
> = {
  online: { label: 'online', tone: 'online' },
  degraded: { label: 'partly online', tone: 'pending' },
  'coming-back': { label: 'recovering', tone: 'pending' },
  down: { label: 'down', tone: 'failed' },
};
