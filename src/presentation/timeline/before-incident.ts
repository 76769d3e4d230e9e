import type { Execution, Instant } from '#model';

/** True while a run is still being set up: its last action is not yet past, and no outage has begun. */
export const isBeforeIncident = ({ run, occurrences }: Execution, at: Instant): boolean =>
  run.actions.some((action) => action.at >= at) &&
  !occurrences.some((event) => event.kind === 'service-lost' && event.at <= at);
