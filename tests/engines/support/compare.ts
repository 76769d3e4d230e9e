import { createHash } from 'node:crypto';

export const hashTrace = (trace: string): string =>
  createHash('sha256').update(trace).digest('hex');

interface Trace {
  readonly occurrences: readonly unknown[];
}

/** Describes the first difference between two traces, as a starting point for debugging. */
function firstDifference(nodeTrace: string, engineTrace: string): string {
  const { occurrences: nodeEvents } = JSON.parse(nodeTrace) as Trace;
  const { occurrences: engineEvents } = JSON.parse(engineTrace) as Trace;
  const longest = Math.max(nodeEvents.length, engineEvents.length);
  for (let index = 0; index < longest; index += 1) {
    const nodeEvent = JSON.stringify(nodeEvents[index]);
    const engineEvent = JSON.stringify(engineEvents[index]);
    if (nodeEvent !== engineEvent) return `event ${index} is ${engineEvent}, in Node ${nodeEvent}`;
  }
  return 'the events match, but the refusals or the steady-state time differ';
}

/**
 * Compares the events from another JavaScript engine with those from Node.js, and returns a line
 * for each run that differs.
 */
export function describeTraceDifferences(
  names: readonly string[],
  nodeTraces: readonly string[],
  engineTraces: readonly string[],
): string[] {
  if (nodeTraces.length !== engineTraces.length)
    return [`${engineTraces.length} runs instead of ${nodeTraces.length}`];
  return names.flatMap((name, index) => {
    const nodeTrace = nodeTraces[index] ?? '';
    const engineTrace = engineTraces[index] ?? '';
    if (hashTrace(nodeTrace) === hashTrace(engineTrace)) return [];
    return [`${name}: ${firstDifference(nodeTrace, engineTrace)}`];
  });
}
