import { EVENT_MESSAGES, type EventKind } from '#model';

/** All event kinds, taken from the message table. */
export const ALL_EVENT_KINDS = Object.keys(EVENT_MESSAGES) as EventKind[];
