import type { SimulationEvent, EventId } from '#model';

/** Returns an event and all its direct and indirect causes, in chronological order. */
export function causeChainOf(
  events: readonly SimulationEvent[],
  id: EventId,
): readonly SimulationEvent[] {
  const chainIds = new Set<EventId>([id]);
  for (let index = id; index >= 0; index -= 1) {
    if (chainIds.has(index)) events[index]?.because.forEach((cause) => chainIds.add(cause));
  }
  return events.filter((event) => chainIds.has(event.id));
}
