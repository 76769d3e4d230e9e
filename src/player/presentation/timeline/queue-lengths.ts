import {
  replicationStateOf,
  hasLogQueues,
  logPositionOf,
  forEachStateChange,
  type Execution,
  type ReplicationState,
  type Instant,
} from '#model';

/** The copy queue length at an instant. */
export interface QueueSample {
  readonly at: Instant;
  readonly copyQueueLength: number;
}

/**
 * Samples the copy queue of the first passive copy, if there is one, at `sampleCount` evenly spaced
 * times. It adds samples just before and at each state change, where the queue stops growing.
 */
export function sampleQueueLengths(
  execution: Execution,
  from: Instant,
  to: Instant,
  sampleCount: number,
): readonly QueueSample[] {
  const { plan } = execution.run;
  const [copy] = plan.copies;
  if (!copy) return [];
  const changes: { from: Instant; replication: ReplicationState }[] = [];
  forEachStateChange(execution, (at, world) => {
    const replication = replicationStateOf({ plan, world, copy });
    // Shallow copies are enough because the nested values read here are never mutated.
    const snapshot = { group: { ...replication.group }, copy: { ...replication.copy } };
    changes.push({ from: at, replication: { ...replication, ...snapshot } });
  });
  const [first] = changes;
  if (!first) return [];
  const evenTimes = Array.from({ length: sampleCount }, (_, index) =>
    Math.round(from + ((to - from) * index) / (sampleCount - 1)),
  );
  const changeTimes = new Set(changes.flatMap((change) => [change.from - 1, change.from]));
  const times = [...evenTimes, ...[...changeTimes].filter((at) => at > from && at < to)];
  return times
    .toSorted((a, b) => a - b)
    .map((at) => {
      const { replication } = changes.findLast((change) => change.from <= at) ?? first;
      const { open, inspected } = logPositionOf(replication, at);
      return { at, copyQueueLength: hasLogQueues(replication.copy) ? open - 1 - inspected : 0 };
    });
}
