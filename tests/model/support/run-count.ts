/** Returns the number of runs for a property test: all if DEEP is set, otherwise a fifth. */
export function runCount(fullCount: number): number {
  return process.env['DEEP'] ? fullCount : Math.ceil(fullCount / 5);
}
