// Records what happened to each resource, so that a recovered group does not look untouched.
import {
  describeDuration,
  nameOf,
  type Instant,
  type Plan,
  type ResolvedResource,
  type SimulationEvent,
} from '#model';
import type { NarratedRun } from '#presentation';

export interface ResourceHistory {
  /** The time from the first action until the resource last came online, such as `21 s`. */
  readonly onlineAt: string | undefined;
  /** The resource's first failure, such as `crashed at 0 s`. */
  readonly failure: string | undefined;
}

function describeFailure(
  plan: Plan,
  { type }: ResolvedResource,
  { kind, values }: SimulationEvent,
  time: string,
): string | undefined {
  // Without a time, these two words would read as the present state.
  if (kind === 'resource-crashed') return `crashed at ${time}`;
  if (kind === 'resource-hung') return `hung at ${time}`;
  if (kind === 'check-hung') return 'check hung';
  if (kind === 'resource-stopped-outside') return 'was stopped';
  if (kind !== 'resource-failed') return undefined;
  if (values.how === 'attempt' || values.how === 'time-out') return 'did not start';
  if (values.how === 'damage') return 'read a corrupt page';
  if (type === 'ip-address') return `lost its network on ${nameOf(plan, values.node)}`;
  return type === 'physical-disk' ? 'lost access' : 'failed a check';
}

/** Returns the history of each resource by ID, from the start of the latest outage until `at`. */
export function resourceHistoriesAt(
  { plan, execution, firstActionAt }: NarratedRun,
  at: Instant,
): ReadonlyMap<string, ResourceHistory> {
  const past = execution.occurrences.filter((event) => event.at <= at);
  const since = past.findLast(({ kind }) => kind === 'service-lost')?.at ?? 0;
  const timeOf = (event: SimulationEvent): string =>
    describeDuration(event.at - (firstActionAt ?? since));
  return new Map(
    plan.mainGroup.resources.map((resource) => {
      const events = past.filter((event) => event.at >= since && event.subject === resource.id);
      const online = events.findLast(({ kind }) => kind === 'resource-online');
      const onlineAt = online && timeOf(online);
      const [failure] = events.flatMap(
        (event) => describeFailure(plan, resource, event, timeOf(event)) ?? [],
      );
      return [resource.id, { onlineAt, failure }];
    }),
  );
}
