/** Returns how many random runs a property test tries: all of them with --deep, else the first third. */
export function runCount(all: number): number {
  return process.env['DEEP'] ? all : Math.ceil(all / 3);
}
