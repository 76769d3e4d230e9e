import { seededRandomIntegerBelow, seededRandomStartOffset } from '../kernel/random.ts';
import type { Milliseconds } from '../kernel/instant.ts';
import type { ResolvedResourceGroup, ResolvedResource } from './group-plan.ts';
import type { Scenario } from './types.ts';

/** A set of clients with the same retry period, and their sorted offsets within that period. */
export interface RetrySchedule {
  readonly period: Milliseconds;
  /** The offset of each client within the retry period. */
  readonly offsets: readonly Milliseconds[];
}

/** Precomputed data about the clients and mail of a scenario's client-facing group. */
export interface ClientWorkloadConfig {
  /** The time within its retry period at which each client tries to reconnect. */
  readonly clientOffsets: readonly Milliseconds[];
  /** The clients grouped by retry period. */
  readonly retrySchedules: readonly RetrySchedule[];
  /** The time within the message period at which each incoming email arrives. */
  readonly messageOffset: Milliseconds;
  readonly queueOffset: Milliseconds;
  /** The resources that must respond before a client can reach any database. */
  readonly requiredResources: readonly ResolvedResource[];
  /** The mailbox databases that clients use. */
  readonly databases: readonly ResolvedResource[];
}

function clientOffsetsIn({ seed, parameters }: Scenario): readonly Milliseconds[] {
  const { mailboxes, clientRetryPeriod, webRetryPeriod, webAccessClients } = parameters;
  return Array.from({ length: mailboxes }, (_, clientIndex) => {
    const period = clientIndex < webAccessClients ? webRetryPeriod : clientRetryPeriod;
    return seededRandomIntegerBelow(period, seed, 'client', clientIndex);
  });
}

function retrySchedulesIn(
  { parameters }: Scenario,
  offsets: readonly Milliseconds[],
): RetrySchedule[] {
  const { clientRetryPeriod, webRetryPeriod, webAccessClients } = parameters;
  const sorted = (values: readonly Milliseconds[]): Milliseconds[] =>
    values.toSorted((a, b) => a - b);
  return [
    { period: webRetryPeriod, offsets: sorted(offsets.slice(0, webAccessClients)) },
    { period: clientRetryPeriod, offsets: sorted(offsets.slice(webAccessClients)) },
  ].filter((schedule) => schedule.offsets.length > 0);
}

/**
 * Returns the resources that clients need. Reading mail does not need the System Attendant. If a
 * network name depends on any one of several IP addresses, only the name is checked.
 */
function clientFacingResourcesIn({
  resources,
}: ResolvedResourceGroup): readonly ResolvedResource[] {
  const hasMailboxes = resources.some(({ type }) => type === 'mailbox-database');
  return resources.filter(({ type, index }) =>
    type === 'ip-address'
      ? !resources.some(
          (networkName) =>
            networkName.type === 'network-name' &&
            networkName.dependsOnAny &&
            networkName.providers.includes(index),
        )
      : !hasMailboxes || type === 'network-name' || type === 'information-store',
  );
}

export function buildClientWorkloadConfig(
  scenario: Scenario,
  subject: ResolvedResourceGroup,
): ClientWorkloadConfig {
  const { seed, parameters } = scenario;
  const clientOffsets = clientOffsetsIn(scenario);
  return {
    clientOffsets,
    retrySchedules: retrySchedulesIn(scenario, clientOffsets),
    messageOffset: seededRandomStartOffset(seed, 'message', subject.id, parameters.messagePeriod),
    queueOffset: seededRandomStartOffset(seed, 'queue', subject.id, parameters.queueRetryPeriod),
    requiredResources: clientFacingResourcesIn(subject),
    databases: subject.resources.filter(({ type }) => type === 'mailbox-database'),
  };
}
