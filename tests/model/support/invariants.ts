import { INVARIANTS, forEachStateChange, type Execution } from '#model';

/** Describes the first invariant violation in a run, or returns null if there is none. */
export function firstInvariantViolation(execution: Execution): string | null {
  let first: string | null = null;
  forEachStateChange(execution, (at, world) => {
    for (const { name, findViolation } of INVARIANTS) {
      const violation = first === null ? findViolation(execution.run.plan, world) : null;
      if (violation !== null) first = `${at}: ${name}: ${violation}`;
    }
  });
  return first;
}
