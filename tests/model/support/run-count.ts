// The deep suite, which sets DEEP, repeats a test with more data than the other suites do.

/** Returns the number of runs for a property test: all in the deep suite, otherwise a fifth by default. */
export function runCount(fullCount: number, otherwise = Math.ceil(fullCount / 5)): number {
  return process.env['DEEP'] ? fullCount : otherwise;
}

/** Returns all the cases in the deep suite, otherwise every `step`-th one. */
export function sampleOf<Case>(cases: readonly Case[], step: number, offset = 0): readonly Case[] {
  return process.env['DEEP'] ? cases : cases.filter((_, index) => (index + offset) % step === 0);
}
