import { INITIAL_EVENT_ID, type EventId } from '../core/kernel/value-with-cause.ts';
import {
  firstTickAtOrAfter,
  countTicksInInterval,
  type Instant,
  type PeriodicSchedule,
} from '../core/kernel/instant.ts';
import { causeIdsOf } from '../core/kernel/rule.ts';
import { representsSite, type Plan } from '../core/scenario/plan.ts';
import type { EventOf, RunContext, World } from '../subsystem.ts';
import { userActivityIntervals, userActivityEventIds } from './workload.ts';
import type { MessageBatch } from './state.ts';

/** True if the client-facing group is a mailbox server, and so has clients and mail. */
export function hasMailboxServer({ mailboxServers, mainGroup }: Plan): boolean {
  return mailboxServers.includes(mainGroup);
}

type MailWorld = Pick<World, 'mail' | 'activityPeriods'>;

/** Counts of incoming messages by outcome. */
export interface MailCount {
  /** Messages in a mailbox, whether delivered on time or late. */
  readonly delivered: number;
  /** Delivered messages that had to wait in the transport queue. */
  readonly late: number;
  /** Messages in the transport queue or awaiting redelivery from the transport dumpster. */
  readonly waiting: number;
  /** Accepted messages that are in neither a mailbox nor a queue. */
  readonly lost: number;
  readonly duplicated: number;
}

/** Returns the schedule on which messages arrive while users are active. */
function arrivalSchedule({ messageOffset, scenario }: Plan): PeriodicSchedule {
  return { base: messageOffset, period: scenario.parameters.messagePeriod };
}

/** Counts the workload's messages that arrive in `[from, to)`. */
function countArrivals(plan: Plan, world: MailWorld, from: Instant, to: Instant): number {
  return userActivityIntervals(world, from, to).reduce(
    (sum, span) => sum + countTicksInInterval(arrivalSchedule(plan), span.from, span.to),
    0,
  );
}

/** Returns the arrival time of the next message at or after `from`, skipping `skipCount`. */
function arrivalAfter(plan: Plan, world: MailWorld, from: Instant, skipCount: number): Instant {
  const schedule = arrivalSchedule(plan);
  let remaining = skipCount;
  for (const span of userActivityIntervals(world, from, Number.POSITIVE_INFINITY)) {
    const count = countTicksInInterval(schedule, span.from, span.to);
    if (remaining < count)
      return firstTickAtOrAfter(schedule, span.from) + remaining * schedule.period;
    remaining -= count;
  }
  return Number.POSITIVE_INFINITY;
}

/** Returns the time at which the next message arrives, or Infinity while users are idle. */
export function nextMessageTime(plan: Plan, world: MailWorld, at: Instant): Instant {
  return arrivalAfter(plan, world, at + 1, 0);
}

/** Counts the messages in a batch that arrived in `[from, to)`. */
function countBatchMessages(
  plan: Plan,
  world: MailWorld,
  batch: MessageBatch,
  from: Instant,
  to: Instant,
): number {
  if (batch.isSingle) return batch.from >= from && batch.from < to ? 1 : 0;
  return countArrivals(plan, world, Math.max(batch.from, from), Math.min(batch.to ?? to, to));
}

/** Splits a batch of messages in two, after the given number of messages. */
function splitBatchAfter(
  plan: Plan,
  world: MailWorld,
  batch: MessageBatch,
  messages: number,
): readonly [MessageBatch, MessageBatch] {
  const at = arrivalAfter(plan, world, batch.from, messages);
  return [
    { ...batch, to: at },
    { ...batch, from: at },
  ];
}

/** Counts the messages that were delivered in `[from, to)` and are still in mailboxes. */
export function countDeliveredMessages(
  plan: Plan,
  world: MailWorld,
  from: Instant,
  to: Instant,
): number {
  return world.mail.reduce((sum, batch) => {
    const { deliveryStatus, deliveredAt = -1 } = batch;
    if (deliveryStatus === 'on-time') return sum + countBatchMessages(plan, world, batch, from, to);
    const isDeliveredInInterval =
      deliveryStatus === 'late' && deliveredAt >= from && deliveredAt < to;
    return isDeliveredInInterval
      ? sum + countBatchMessages(plan, world, batch, batch.from, to)
      : sum;
  }, 0);
}

/**
 * Counts messages by outcome, from time 0 up to and including `at`. If a restore went back before
 * time 0, the count starts at the backup. All counts are 0 if the client-facing group has no
 * mailboxes.
 */
export function countMail(plan: Plan, world: MailWorld, at: Instant): MailCount {
  if (!hasMailboxServer(plan)) return { delivered: 0, late: 0, waiting: 0, lost: 0, duplicated: 0 };
  const until = at + 1;
  const startAt = world.mail[0]?.from ?? 0;
  const size = (batch: MessageBatch): number =>
    countBatchMessages(plan, world, batch, startAt, until);
  const total = (deliveryStatus: MessageBatch['deliveryStatus']): number =>
    world.mail
      .filter((batch) => batch.deliveryStatus === deliveryStatus)
      .reduce((sum, batch) => sum + size(batch), 0);
  const singles = world.mail.filter(({ isSingle }) => isSingle);
  const accepted =
    countArrivals(plan, world, startAt, until) +
    singles.reduce((sum, batch) => sum + size(batch), 0);
  const late = total('late');
  const delivered = total('on-time') + late;
  const waiting = total('waiting') + total('awaiting-redelivery');
  const markedLost = total('lost');
  const accountedFor = delivered + waiting + markedLost;
  return {
    delivered,
    late,
    waiting,
    lost: markedLost + Math.max(0, accepted - accountedFor),
    duplicated: Math.max(0, accountedFor - accepted),
  };
}

/** Closes the current batch of messages, so that later messages start a new one. */
function closeOpenBatch(world: MailWorld, at: Instant): readonly MessageBatch[] {
  return world.mail.map((batch): MessageBatch =>
    batch.to === null ? { ...batch, to: at } : batch,
  );
}

function startBatch(
  { at, world }: RunContext,
  deliveryStatus: MessageBatch['deliveryStatus'],
): MessageBatch {
  return { from: at, to: null, deliveryStatus, cause: world.service.cause };
}

/** Starts to hold new messages in the transport queue. */
export function startQueueingMail(context: RunContext): void {
  const { world } = context;
  context.cancel('queue-retries', context.plan.mainGroup);
  world.mail = [...closeOpenBatch(world, context.at), startBatch(context, 'waiting')];
}

/** Resumes immediate delivery, and schedules queued messages for the queue's next retry. */
export function resumeMailDelivery(context: RunContext): void {
  const { world, plan, parameters } = context;
  world.mail = [...closeOpenBatch(world, context.at), startBatch(context, 'on-time')];
  const retrySchedule = { base: plan.queueOffset, period: parameters.queueRetryPeriod };
  context.schedule(
    firstTickAtOrAfter(retrySchedule, context.at + 1),
    'queue-retries',
    plan.mainGroup,
  );
}

/** Adds a single message on top of the regular workload. */
export function receiveMessage({ at, world }: RunContext, cause: EventId): void {
  const deliveryStatus = world.service.value === 'online' ? 'on-time' : 'waiting';
  world.mail = [...world.mail, { from: at, to: at, deliveryStatus, cause, isSingle: true }];
}

/** Delivers the queued messages if the service is online. */
export function deliverQueuedMail(context: RunContext): void {
  const { world, plan } = context;
  if (world.service.value !== 'online') return;
  const waiting = world.mail.filter(({ deliveryStatus }) => deliveryStatus === 'waiting');
  const messages = waiting.reduce(
    (sum, batch) =>
      sum + countBatchMessages(plan, world, batch, batch.from, batch.to ?? context.at),
    0,
  );
  const first = waiting[0];
  world.mail = world.mail.map((batch): MessageBatch =>
    batch.deliveryStatus === 'waiting'
      ? { ...batch, deliveryStatus: 'late', deliveredAt: context.at }
      : batch,
  );
  if (messages === 0 || !first) return;
  const firstArrivalAt = first.isSingle ? first.from : arrivalAfter(plan, world, first.from, 0);
  const keptBy = world.queueLostEventId === null ? null : 'senders';
  const values = { messages, longestWaitMs: context.at - firstArrivalAt, keptBy } as const;
  const because = causeIdsOf(
    userActivityEventIds(world),
    waiting,
    world.queueLostEventId ?? INITIAL_EVENT_ID,
  );
  const reason = { because, rule: 'retry-queue' };
  context.record('queue-delivered', plan.mainGroup.id, values, reason);
}

/** Loses the messages in the transport queue when the mailbox server's site is lost. */
export function loseQueuedMail(
  context: RunContext,
  { id, values: { node } }: EventOf<'node-powered-off'>,
): void {
  const { world, plan, at } = context;
  if (!representsSite(plan, node) || world.queueLostEventId !== null) return;
  const waiting = closeOpenBatch(world, at).filter(
    ({ deliveryStatus }) => deliveryStatus === 'waiting',
  );
  const messages = waiting.reduce(
    (sum, batch) => sum + countBatchMessages(plan, world, batch, batch.from, batch.to ?? at),
    0,
  );
  const because = causeIdsOf(id, waiting);
  const cause = context.record(
    'queue-lost',
    plan.mainGroup.id,
    { messages },
    { because, rule: 'lose-queue' },
  );
  world.queueLostEventId = cause;
  if (waiting.length === 0) return;
  world.mail = closeOpenBatch(world, at).map((batch): MessageBatch =>
    batch.deliveryStatus === 'waiting' ? { ...batch, deliveryStatus: 'lost', cause } : batch,
  );
  world.mail = [...world.mail, { from: at, to: null, deliveryStatus: 'waiting', cause }];
}

/** A point in the delivered mail: a time (`at`), plus `after` messages delivered at that time. */
export interface MailSequencePosition {
  readonly at: Instant;
  readonly after: number;
}

interface SplitBatch {
  readonly batch: MessageBatch;
  readonly isNewer: boolean;
}

/** Splits delivered mail into older and newer. Queued mail counts as older, so it is unaffected. */
function splitMailAt(
  plan: Plan,
  world: World,
  { at, after }: MailSequencePosition,
): readonly SplitBatch[] {
  let remaining = after;
  return world.mail.flatMap((batch): readonly SplitBatch[] => {
    const { deliveryStatus, from, to, deliveredAt } = batch;
    const older = { batch, isNewer: false };
    const newer = { batch, isNewer: true };
    if (deliveryStatus === 'waiting' || deliveryStatus === 'awaiting-redelivery') return [older];
    if (deliveredAt === at) {
      const size = countBatchMessages(plan, world, batch, from, to ?? at);
      const olderCount = Math.min(remaining, size);
      remaining -= olderCount;
      if (olderCount === size) return [older];
      if (olderCount === 0) return [newer];
      const [first, second] = splitBatchAfter(plan, world, batch, olderCount);
      return [
        { batch: first, isNewer: false },
        { batch: second, isNewer: true },
      ];
    }
    if ((deliveredAt ?? from) >= at) return [newer];
    if (deliveredAt !== undefined || (to !== null && to <= at)) return [older];
    return [
      { batch: { ...batch, to: at }, isNewer: false },
      { batch: { ...batch, from: at }, isNewer: true },
    ];
  });
}

/** Redelivers the messages that the transport dumpster holds. */
export function redeliverMail({ world, at }: RunContext, cause: EventId): void {
  world.mail = world.mail.map((batch): MessageBatch =>
    batch.deliveryStatus === 'awaiting-redelivery'
      ? { ...batch, deliveryStatus: 'late', cause, deliveredAt: at }
      : batch,
  );
}

/** Marks the mail delivered after `boundary` as lost, or as awaiting redelivery. */
export function markMailLostAfterPosition(
  { plan, world }: RunContext,
  boundary: MailSequencePosition,
  deliveryStatus: 'lost' | 'awaiting-redelivery' = 'lost',
): void {
  const [first] = world.mail;
  const { at } = boundary;
  const earlierBatches: MessageBatch[] =
    first && at < first.from ? [{ ...first, from: at, to: first.from, deliveryStatus }] : [];
  const mail = splitMailAt(plan, world, boundary).map(({ batch, isNewer }): MessageBatch =>
    isNewer ? { ...batch, deliveryStatus } : batch,
  );
  world.mail = [...earlierBatches, ...mail];
}
