import type { Instant } from './instant.ts';

export interface QueueEntry {
  readonly at: Instant;
  /** Sorts entries that have the same time. It is also the entry's unique key in the queue. */
  readonly order: number;
}

/** Scheduled tasks, sorted by time and `order` so that the next one due is last in the array. */
export type EventQueue<Task extends QueueEntry> = Task[];

/** Adds an entry, replacing any entry with the same `order`. */
export function enqueue<Task extends QueueEntry>(queue: EventQueue<Task>, entry: Task): void {
  const { at, order } = entry;
  removeFromQueue(queue, order);
  // Most new entries belong near the end, where shifting by hand is faster than `splice`.
  let index = queue.length;
  for (; index > 0; index -= 1) {
    const previous = queue[index - 1] as Task;
    if (previous.at > at || (previous.at === at && previous.order > order)) break;
    queue[index] = previous;
  }
  queue[index] = entry;
}

/** Removes the entry with this `order`, if there is one. */
export function removeFromQueue<Task extends QueueEntry>(
  queue: EventQueue<Task>,
  order: number,
): void {
  const index = queue.findIndex((entry) => entry.order === order);
  if (index >= 0) queue.splice(index, 1);
}

/** Returns the next entry without removing it, or undefined if the queue is empty. */
export function peek<Task extends QueueEntry>(queue: EventQueue<Task>): Task | undefined {
  return queue.at(-1);
}
