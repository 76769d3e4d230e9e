import {
  INITIAL_EVENT_ID,
  type ValueWithCause,
  type EventId,
} from '../core/kernel/value-with-cause.ts';
import { turningPoint } from '../core/wording/headlines.ts';
import type { Instant } from '../core/kernel/instant.ts';
import { eventReasonForUserAction, causeIdsOf } from '../core/kernel/rule.ts';
import { createRefusal, type Refusal } from '../core/wording/refusals.ts';
import type {
  ReadContext,
  RunContext,
  EventMessagesByKind,
  Subsystem,
  World,
} from '../subsystem.ts';

/** A period, starting at `from`, in which users are either active or idle. */
interface ActivityPeriod extends ValueWithCause<boolean> {
  readonly from: Instant;
}

type ActivityWorld = Pick<World, 'activityPeriods'>;

/** Returns the current period of user activity. Its `value` is true if users are active. */
export function currentUserActivity({ activityPeriods }: ActivityWorld): ActivityPeriod {
  return activityPeriods.at(-1) as ActivityPeriod;
}

/** Returns the events that last started or stopped log generation, for use as causes. */
export function userActivityEventIds(world: World): readonly EventId[] {
  return causeIdsOf(world.service, currentUserActivity(world));
}

/** A half-open time interval. */
interface Span {
  readonly from: Instant;
  readonly to: Instant;
}

/** Returns the intervals between two times in which users were active. */
export function userActivityIntervals(
  { activityPeriods }: ActivityWorld,
  from: Instant,
  to: Instant,
): readonly Span[] {
  return activityPeriods.flatMap((period, index) => {
    const begin = Math.max(period.from, from);
    const end = Math.min(activityPeriods[index + 1]?.from ?? to, to);
    return period.value && begin < end ? [{ from: begin, to: end }] : [];
  });
}

/** Counts the logs that user activity filled between two times. */
export function countLogsFilled({ world, plan }: ReadContext, from: Instant, to: Instant): number {
  const spans = userActivityIntervals(world, from, to);
  const activeMs = spans.reduce((sum, span) => sum + span.to - span.from, 0);
  return Math.floor(activeMs / plan.scenario.parameters.logGenerationPeriod);
}

function setUserActivity(context: RunContext, group: string, isActive: boolean): Refusal | null {
  const { world, at } = context;
  const before = currentUserActivity(world);
  if (before.value === isActive)
    return createRefusal(
      'already-so',
      isActive
        ? 'Simulated user activity has already started.'
        : 'Simulated user activity has already stopped.',
    );
  const kind = isActive ? 'writing-started' : 'writing-stopped';
  const cause = context.record(kind, group, { group }, eventReasonForUserAction(before));
  world.activityPeriods = [...world.activityPeriods, { from: at, value: isActive, cause }];
  return null;
}

/** The subsystem that starts and stops user activity. */
export const workloadSubsystem: Subsystem = {
  state({ scenario }) {
    const initialPeriod: ActivityPeriod = {
      from: Number.NEGATIVE_INFINITY,
      value: true,
      cause: INITIAL_EVENT_ID,
    };
    const startsIdle = scenario.parameters.usersWrite === 0;
    return {
      activityPeriods: startsIdle
        ? [initialPeriod, { ...initialPeriod, from: 0, value: false } satisfies ActivityPeriod]
        : [initialPeriod],
    };
  },
  actions: {
    'stop-writing': {
      targetKinds: ['storage-group'],
      perform: (context, { part }) => setUserActivity(context, part, false),
    },
    'start-writing': {
      targetKinds: ['storage-group'],
      perform: (context, { part }) => setUserActivity(context, part, true),
    },
  },
};

export const workloadEventMessages = {
  'writing-stopped': () => ({
    text: 'The working day ends',
    headline: turningPoint('offline', 'the working day ends'),
    why: 'No mail arrives and no new transaction logs are generated until the next working day starts.',
  }),
  'writing-started': () => ({
    text: 'Users start work',
    headline: turningPoint('offline', 'users start work'),
    why: 'Mail starts to arrive. If the database is mounted, this activity generates transaction logs.',
  }),
} satisfies EventMessagesByKind<'writing-stopped' | 'writing-started'>;

declare module '../subsystem.ts' {
  interface World {
    /** The periods in which users were active or idle, oldest first. */
    activityPeriods: readonly ActivityPeriod[];
  }
  interface EventPayloads {
    'writing-stopped': { group: string };
    'writing-started': { group: string };
  }
}
