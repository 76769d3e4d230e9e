import { describeDuration, nameOf, withServerNames, type Instant, type Milliseconds } from '#model';
import {
  downtimeUntil,
  findOutages,
  ownerOf,
  eventMessageWithoutEventIds,
  timeoutsExpiredInLatestOutage,
  type TimeoutExpiry,
  type NarratedRun,
} from '#presentation';

/** The type of outcome: writes only pause, the group restarts in place, or it fails over. */
export type FreezeOutcomeKind = 'pause' | 'restart' | 'failover';

export interface FreezeOutcome {
  readonly kind: FreezeOutcomeKind;
  /** The name of the primary replica's server after the freeze. */
  readonly primary: string;
  /** The total time without writes. */
  readonly outage: Milliseconds;
  /** The instant at which the freeze has ended and writes are available again. */
  readonly finishedAt: Instant;
  /** The timeout that determined the outcome, or null if none did. */
  readonly decidingTimeout: TimeoutExpiry['id'] | null;
  /** A headline that names the timeout that determined the outcome. */
  readonly text: string;
  readonly why: string;
}

export const TIMEOUT_NAMES: Readonly<Record<TimeoutExpiry['id'], string>> = {
  lease: 'lease timeout',
  session: 'session timeout',
  heartbeat: 'heartbeat timeout',
  health: 'health check timeout',
};

/** Returns the time at which writes are available again and the freeze has ended. */
function finishTimeOf({ timeline, execution }: NarratedRun): Instant {
  const restoredAt = findOutages(timeline.service).at(-1)?.to ?? 0;
  return Math.max(restoredAt, execution.run.actions.at(-1)?.at ?? 0);
}

/** Explains how the expired timeout led to the restart or failover. */
function explainOutcome(
  { plan, execution, firstActionAt }: NarratedRun,
  decidingTimeout: TimeoutExpiry,
  primary: string,
): string {
  const timeoutEvent = execution.occurrences[decidingTimeout.eventId];
  if (!timeoutEvent) return '';
  const { text: event, why } = eventMessageWithoutEventIds(plan, timeoutEvent);
  // The diagram shows the end of the run, which is later than this event.
  const text = `At ${describeDuration(timeoutEvent.at - (firstActionAt ?? 0))}: ${event}`;
  const { name, owner } = plan.mainGroup;
  if (decidingTimeout.id === 'heartbeat') {
    const hasLeaseExpired = execution.occurrences.some(
      ({ kind, at }) => kind === 'lease-expired' && at < decidingTimeout.at,
    );
    const lease = ` The lease expired earlier, but ${owner} was frozen and could not enforce it.`;
    return `${text} because the heartbeats from ${owner} have stopped.${hasLeaseExpired ? lease : ''}`;
  }
  return execution.occurrences.some(({ kind }) => kind === 'failover-started')
    ? `${text}. The cluster cannot restart ${name} on ${owner}, because SQL Server is not responding. The availability group fails over, and ${primary} becomes the primary replica.`
    : `${text}. ${why}`;
}

export function freezeOutcomeOf(run: NarratedRun): FreezeOutcome {
  const { plan, timeline, execution } = run;
  const finishedAt = finishTimeOf(run);
  const primary = ownerOf(plan, run.worldAt(finishedAt));
  const decidingTimeout =
    timeoutsExpiredInLatestOutage(execution.occurrences, timeline, finishedAt)?.decidingExpiry ??
    null;
  return withServerNames(plan, {
    kind: primary !== plan.mainGroup.owner ? 'failover' : decidingTimeout ? 'restart' : 'pause',
    primary: nameOf(plan, primary),
    finishedAt,
    outage: downtimeUntil(run, finishedAt),
    decidingTimeout: decidingTimeout?.id ?? null,
    text: decidingTimeout
      ? `The ${TIMEOUT_NAMES[decidingTimeout.id]} determines the outcome`
      : 'No restart or failover occurs',
    why: decidingTimeout
      ? explainOutcome(run, decidingTimeout, primary)
      : `${plan.mainGroup.owner} starts responding again in time, so the availability group stays online.`,
  });
}

/** Returns the outcome, or null if the run has not finished by the given time. */
export const freezeOutcomeIfFinished = (run: NarratedRun, at: Instant): FreezeOutcome | null =>
  run.firstActionAt !== null && at >= finishTimeOf(run) ? freezeOutcomeOf(run) : null;
