/** The zero-based index of an event in its run. */
export type EventId = number;

/** The placeholder event ID for an initial value, which no event has caused. */
export const INITIAL_EVENT_ID: EventId = -1;

/** A piece of simulation state, with the ID of the event that last set it. */
export interface ValueWithCause<Value> {
  readonly value: Value;
  /** The event that last set the value. */
  readonly cause: EventId;
}

export function initialValueWithoutCause<Value>(value: Value): ValueWithCause<Value> {
  return { value, cause: INITIAL_EVENT_ID };
}
