import { describeList, getOrThrow } from '#helpers';
import {
  isCausedByAction,
  resourceName,
  describeDuration,
  EVENT_MESSAGES,
  type Execution,
  type Instant,
  type Milliseconds,
  type SimulationEvent,
  type EventId,
  type EventKind,
  type EventOf,
  type Plan,
} from '#model';
import { namesOfComponent, namesOfEvent } from '../narration/event-names.ts';
import {
  eventToDescribe,
  explainInCaption,
  isDagResourceEvent,
} from '../narration/caption-details.ts';
import { failedSiteOf } from '../phrases/site-names.ts';
import { describeActionEvents } from '../narration/reader-actions.ts';
import { eventMessageWithoutEventIds, logLevelOf } from '../narration/event-messages.ts';
import type { TimelineStep } from './timeline-steps.ts';

/** A caption that describes a simulation event, displayed from `at` until the next caption. */
export interface NarratedEvent {
  /** The ID of the event that the caption describes. */
  readonly id: EventId;
  readonly at: Instant;
  /** The time of the event, which can be slightly earlier than `at`. */
  readonly eventAt: Instant;
  readonly text: string;
  readonly why: string;
  readonly otherwise?: string;
  /** The names of the parts that the caption is about. */
  readonly names: readonly string[];
}

function narrateEvent(execution: Execution, event: SimulationEvent): NarratedEvent {
  const { run, occurrences: events } = execution;
  const { id, at } = event;
  const sentence = eventMessageWithoutEventIds(run.plan, eventToDescribe(events, event));
  return {
    id,
    at,
    eventAt: at,
    ...sentence,
    why: explainInCaption(execution, event, sentence.why),
    names: namesOfEvent(run.plan, event),
  };
}

/**
 * Picks the event to narrate from several simultaneous ones. In order of priority: the reader's
 * action, the cause of an outage, the last event of the client-facing group, and the last event.
 */
function mostSignificantEvent(
  plan: Plan,
  simultaneousEvents: readonly SimulationEvent[],
): SimulationEvent | undefined {
  return (
    simultaneousEvents.find(isCausedByAction) ??
    simultaneousEvents.find(({ kind }) => EVENT_MESSAGES[kind].explainsOutage) ??
    simultaneousEvents.findLast(({ subject }) => subject === plan.mainGroup.id) ??
    simultaneousEvents.at(-1)
  );
}

/** Narrates an event. For a reader's action, the text includes all simultaneous actions. */
export function narrateWithSimultaneousActions(
  execution: Execution,
  mainEvent: SimulationEvent,
): NarratedEvent {
  const narratedEvent = narrateEvent(execution, mainEvent);
  if (!isCausedByAction(mainEvent)) return narratedEvent;
  const actionEvents = execution.occurrences.filter(
    (event) => event.at === mainEvent.at && isCausedByAction(event),
  );
  const { plan } = execution.run;
  // The failure of a site also cuts its link, but the servers are what explains it.
  const powerCut =
    failedSiteOf(plan, actionEvents) &&
    actionEvents.find(({ kind }) => kind === 'node-powered-off');
  return {
    ...(powerCut ? narrateEvent(execution, powerCut) : narratedEvent),
    id: mainEvent.id,
    text: describeActionEvents(plan, actionEvents),
    names: actionEvents.flatMap((event) => namesOfEvent(plan, event)),
  };
}

const ACTIVE_MANAGER_EVENTS: readonly EventKind[] = [
  'copy-selected',
  'copy-refused',
  'no-copy-found',
];

/** True if an event needs its own caption even though it occurs at the same instant as an action. */
const isCaptionedResponse = ({ kind, values }: SimulationEvent): boolean =>
  ACTIVE_MANAGER_EVENTS.includes(kind) ||
  (kind === 'cluster-service-stopped' && values.reason === 'quorum-lost');

/** The delay between the caption of an action and the caption of such an event. */
const RESPONSE_DELAY: Milliseconds = 500;

/** Returns the startup time of a resource, or null if it does not come online. */
function timeToStart(
  events: readonly SimulationEvent[],
  resource: string,
  at: Instant,
): number | null {
  const next = events.find(
    (other) => other.subject === resource && other.at > at && other.kind.startsWith('resource-'),
  );
  return next?.kind === 'resource-online' ? next.at - at : null;
}

/** Explains which dependencies allow the given resources to start now. */
function explainStartOrder(plan: Plan, starting: readonly string[]): string {
  const providers = [
    ...new Set(starting.flatMap((id) => getOrThrow(plan.resources, id).dependsOn)),
  ];
  const areSeveral = starting.length > 1;
  if (providers.length === 0)
    return areSeveral
      ? 'These resources have no dependencies, so they start first.'
      : 'This resource has no dependencies, so it starts first.';
  const names = describeList(providers.map((id) => resourceName(plan, id)));
  const are = providers.length > 1 ? 'are' : 'is';
  return `${areSeveral ? 'These resources' : 'This resource'} can start because ${names} ${are} online.`;
}

/** Narrates the resources that start first in a timeline step, and names the slowest. */
function narrateResourceStarts(
  { occurrences: events, run: { plan } }: Execution,
  { from, to }: TimelineStep,
): NarratedEvent[] {
  const starts = events.filter(
    (other): other is EventOf<'resource-going-online'> =>
      other.kind === 'resource-going-online' && other.at >= from && other.at < to,
  );
  const [first] = starts;
  if (!first || isDagResourceEvent(plan, first)) return [];
  const resourceIds = starts.filter(({ at }) => at === first.at).map(({ subject }) => subject);
  const startTimes = resourceIds.map((id) => timeToStart(events, id, first.at));
  const allStart = !startTimes.includes(null);
  const verb = allStart ? 'brings' : 'tries to bring';
  const startDurations = startTimes.map((duration) => duration ?? 0);
  const longest = Math.max(...startDurations);
  const slowest = resourceIds[startDurations.indexOf(longest)] ?? first.subject;
  const names = resourceIds.map((id) => resourceName(plan, id));
  const subject =
    names.length > 1
      ? `The slowest resource in this step, ${resourceName(plan, slowest)},`
      : 'This step';
  const durationSentence =
    allStart && longest > 0 ? ` ${subject} takes ${describeDuration(longest)}.` : '';
  return [
    {
      id: first.id,
      at: from,
      eventAt: first.at,
      text: `${first.values.node} ${verb} ${describeList(names)} online`,
      why: explainStartOrder(plan, resourceIds) + durationSentence,
      names: [...resourceIds.flatMap((id) => namesOfComponent(plan, id)), first.values.node],
    },
  ];
}

const WHY_MAILBOXES_WAIT =
  'Users cannot connect until an administrator has reassigned their mailboxes to this server in Active Directory.';

/** Returns the caption for a timeline step that starts no resource, based on its first event. */
function narrateStepStart(
  execution: Execution,
  { key, from }: TimelineStep,
  since: Instant,
): NarratedEvent[] {
  const { occurrences: events, run } = execution;
  const stepEvents = events.filter(
    (other) =>
      other.at > since &&
      other.at <= from &&
      logLevelOf(run.plan, other) === 'step' &&
      !isDagResourceEvent(run.plan, other),
  );
  // While nothing happens, the reason for the wait matters more than the last resource to start.
  const reasonForWait =
    key === 'idle' && stepEvents.length > 0
      ? events.find(({ at, kind }) => at === since && kind === 'database-waits')
      : undefined;
  const mainEvent = reasonForWait ?? stepEvents.find(({ at }) => at === from) ?? stepEvents.at(-1);
  if (!mainEvent) return [];
  const caption = { ...narrateEvent(execution, mainEvent), at: from };
  return [key === 'mailboxes' ? { ...caption, why: WHY_MAILBOXES_WAIT } : caption];
}

/** Keeps only the first and last of consecutive identical entries. */
function withoutRepeats(narratedEvents: readonly NarratedEvent[]): readonly NarratedEvent[] {
  const textAt = (index: number): string | undefined => narratedEvents[index]?.text;
  return narratedEvents.filter(
    ({ text }, index) => textAt(index - 1) !== text || textAt(index + 1) !== text,
  );
}

/**
 * Returns the narration of a run in order. It has an entry for each of the cluster's decisions, and
 * one for each timeline step that starts without a decision.
 */
export function narratedEventsOf(
  execution: Execution,
  steps: readonly TimelineStep[],
): readonly NarratedEvent[] {
  const { occurrences: events, run } = execution;
  const decisions = events.filter((other) => logLevelOf(run.plan, other) === 'decision');
  const instants = [...new Set(decisions.map(({ at }) => at))];
  const decisionMoments = instants.flatMap((at) => {
    const mainEvent = mostSignificantEvent(
      run.plan,
      decisions.filter((decision) => decision.at === at),
    );
    if (!mainEvent) return [];
    const responseEvent = decisions.find(
      (decision) => decision.at === at && isCaptionedResponse(decision),
    );
    const hasSeparateResponse = isCausedByAction(mainEvent) && responseEvent !== undefined;
    return [
      narrateWithSimultaneousActions(execution, mainEvent),
      ...(hasSeparateResponse
        ? [{ ...narrateEvent(execution, responseEvent), at: at + RESPONSE_DELAY }]
        : []),
    ];
  });
  const stepMoments = steps
    .filter(({ from }) => !instants.includes(from))
    .flatMap((step) => {
      const resourceStartMoments = narrateResourceStarts(execution, step);
      const since = instants.findLast((at) => at < step.from) ?? step.from;
      return resourceStartMoments.length > 0
        ? resourceStartMoments
        : narrateStepStart(execution, step, since);
    });
  return withoutRepeats([...decisionMoments, ...stepMoments].toSorted((a, b) => a.at - b.at));
}
