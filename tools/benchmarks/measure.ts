/** Returns the CPU time used so far, which other processes affect less than wall-clock time. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

export function medianOf(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
}

const ROUNDS = 11;
const ROUND_MS = 120;
const CALLS_PER_BATCH = 4;

const WARM_UP_MS = 6_000;

/** Runs `call` repeatedly, so that JIT compilation is not charged to the first measurement. */
export function warmUp(call: () => void): void {
  const startMs = cpuMs();
  while (cpuMs() - startMs < WARM_UP_MS) call();
}

/** CPU time per call, in milliseconds. */
export interface CallTimings {
  readonly median: number;
  /** The CPU time per call in the fastest measurement round. */
  readonly fastest: number;
}

function measureRound(call: () => void): number {
  const startMs = cpuMs();
  let calls = 0;
  while (cpuMs() - startMs < ROUND_MS) {
    for (let index = 0; index < CALLS_PER_BATCH; index += 1) call();
    calls += CALLS_PER_BATCH;
  }
  return (cpuMs() - startMs) / calls;
}

/** Times the calls in interleaved rounds, after an equal number of warm-up rounds. */
export function measureInterleaved(calls: readonly (() => void)[]): readonly CallTimings[] {
  const rounds = calls.map((): number[] => []);
  for (let round = -ROUNDS; round < ROUNDS; round += 1)
    for (const [index, call] of calls.entries()) {
      const msPerCall = measureRound(call);
      if (round >= 0) rounds[index]?.push(msPerCall);
    }
  return rounds.map((timings) => ({ median: medianOf(timings), fastest: Math.min(...timings) }));
}

export function medianCpuMsOf(call: () => void): number {
  return measureInterleaved([call])[0]?.median ?? Number.NaN;
}
