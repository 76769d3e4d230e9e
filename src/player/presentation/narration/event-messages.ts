import { describeList } from '#helpers';
import {
  EVENT_MESSAGES,
  withServerNames,
  DOCUMENTED_EVENT_IDS,
  DOCUMENTED_EVENT_IDS_2003,
  isWindows2008OrLater,
  isWindows2016OrLater,
  WINDOWS_VERSION_NAMES,
  type SimulationEvent,
  type EventKind,
  type Headline,
  type Plan,
  type Profile,
  type Sentence,
  type MessageDefinition,
  type LogLevel,
  type ReaderAction,
} from '#model';

/** Looks up an event's message definition. The cast is safe because the table is keyed by kind. */
function messageDefinitionOf({ kind }: SimulationEvent): MessageDefinition<EventKind> {
  return EVENT_MESSAGES[kind] as MessageDefinition<EventKind>;
}

/**
 * Returns the event IDs that Windows logs for a cluster event. Most events have none.
 * Without `plan`, a witness outside the cluster is taken to be a file share.
 */
export function windowsEventIdsForEvent(
  event: SimulationEvent,
  profile: Profile,
  plan?: Plan,
): readonly number[] {
  return (
    messageDefinitionOf(event).windowsEventIds?.(event, isWindows2008OrLater(profile), plan) ?? []
  );
}

/** Returns the error numbers that SQL Server logs for an event. */
export function sqlErrorNumbersForEvent(event: SimulationEvent): readonly number[] {
  return messageDefinitionOf(event).sqlErrorNumbers?.(event) ?? [];
}

/** True if Microsoft documents an event ID for this Windows version and not only for a later one. */
export function isEventIdDocumented(id: number, profile: Profile): boolean {
  const isDocumentedFor2003 = profile === 'windows-server-2003' && id in DOCUMENTED_EVENT_IDS_2003;
  // IDs in neither table come from the Windows Server 2016 event list, so apply from 2016 on.
  return id in DOCUMENTED_EVENT_IDS || isDocumentedFor2003 || isWindows2016OrLater(profile);
}

/** Returns a labelled list with a leading space, such as ` Windows event ID: 1135.` */
function labelEventIds(label: string, ids: readonly number[]): string {
  if (ids.length === 0) return '';
  return ` ${label} event ${ids.length > 1 ? 'IDs' : 'ID'}: ${describeList(ids.map(String))}.`;
}

/** Lists an event's Windows event IDs. Names the versions if an ID is known only for a later one. */
function describeLoggedEvents(event: SimulationEvent, plan: Plan): string {
  const { profile } = plan.scenario;
  const ids = windowsEventIdsForEvent(event, profile, plan);
  const documentedIds = ids.filter((id) => isEventIdDocumented(id, profile));
  const laterIds = ids.filter((id) => !documentedIds.includes(id));
  const laterVersionName = WINDOWS_VERSION_NAMES['windows-server-2016'];
  if (laterIds.length === 0) return labelEventIds('Windows', ids);
  if (documentedIds.length === 0) return labelEventIds(`Equivalent ${laterVersionName}`, ids);
  return (
    labelEventIds(WINDOWS_VERSION_NAMES[profile], documentedIds) +
    labelEventIds(laterVersionName, laterIds)
  );
}

/** Returns the headline and explanation of an event, without event IDs. */
export function eventMessageWithoutEventIds(plan: Plan, event: SimulationEvent): Sentence {
  const {
    headline: _headline,
    byReader: _byReader,
    ...sentence
  } = messageDefinitionOf(event).describe(event, plan);
  return withServerNames(plan, sentence);
}

/** Returns what the reader did, if the event's message addresses the reader. */
export function readerActionOf(plan: Plan, event: SimulationEvent): ReaderAction | undefined {
  return messageDefinitionOf(event).describe(event, plan).byReader;
}

/** Returns the short, third-person form of an event, unless the event is routine. */
export function headlineOf(plan: Plan, event: SimulationEvent): Headline | undefined {
  return withServerNames(plan, messageDefinitionOf(event).describe(event, plan).headline);
}

/**
 * Returns the headline and explanation of an event, including Windows event IDs in a cluster. The
 * event log, captions, announcements, transcript and command line all use this text.
 */
export function sentenceFor(plan: Plan, event: SimulationEvent): Sentence {
  const { text, why } = eventMessageWithoutEventIds(plan, event);
  return { text, why: why + (plan.quorum ? describeLoggedEvents(event, plan) : '') };
}

/** Returns the log level of an event. */
export function logLevelOf(plan: Plan, event: SimulationEvent): LogLevel {
  const { logLevel } = messageDefinitionOf(event);
  return typeof logLevel === 'function' ? logLevel(event, plan) : logLevel;
}
