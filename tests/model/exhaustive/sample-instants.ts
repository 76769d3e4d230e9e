import { firstTickAtOrAfter, type Instant, type Milliseconds, type Plan, type World } from '#model';

/** Time steps from coarse to fine, in milliseconds. */
const STEPS = [
  3_600_000, 600_000, 60_000, 30_000, 10_000, 5_000, 1_000, 500, 100, 50, 10, 5, 1,
] as const;

/**
 * Picks a time strictly between two instants, or returns null if there is none. Prefers round
 * numbers since the scenario start, so that different runs often pick the same time.
 */
function sampleInstantBetween(plan: Plan, from: Instant, to: Instant): Instant | null {
  const { start } = plan.scenario;
  for (const period of STEPS) {
    const at = firstTickAtOrAfter({ base: start, period }, from + 1);
    if (at < to) return at;
  }
  return null;
}

/** Returns one instant in each interval between the given instants, and one after the last. */
export function sampleInstants(plan: Plan, instants: readonly Instant[]): Instant[] {
  const afterLast = (instants.at(-1) ?? plan.scenario.start) + 2 * STEPS[0];
  return [...instants, afterLast].flatMap((to, index, all) => {
    const from = all[index - 1];
    const between = from === undefined ? null : sampleInstantBetween(plan, from, to);
    return between === null ? [] : [between];
  });
}

interface PeriodicProcess {
  readonly base: Instant;
  readonly period: Milliseconds;
}

/** Returns the periodic processes of an idle cluster: heartbeats, renewals and health checks. */
function processesOf({ scenario }: Plan, world: World): PeriodicProcess[] {
  const { heartbeatPeriod, reservationRenewalPeriod, looksAlivePollPeriod, isAlivePollPeriod } =
    scenario.parameters;
  const withPeriod = (bases: readonly Instant[], period: Milliseconds): PeriodicProcess[] =>
    bases.map((base) => ({ base, period }));
  const pollBases = world.resources.map(({ pollBase }) => pollBase);
  return [
    ...world.nodes.flatMap(({ heartbeatBases, crossSubnetHeartbeatBases }) => [
      ...withPeriod(heartbeatBases, heartbeatPeriod),
      ...withPeriod(crossSubnetHeartbeatBases, heartbeatPeriod),
    ]),
    ...withPeriod(
      world.disks.map(({ renewalBase }) => renewalBase),
      reservationRenewalPeriod,
    ),
    ...withPeriod(pollBases, looksAlivePollPeriod),
    ...withPeriod(pollBases, isAlivePollPeriod),
  ];
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}

function leastCommonMultiple(periods: readonly Milliseconds[]): Milliseconds {
  return periods.reduce(
    (multiple, period) => (multiple / greatestCommonDivisor(multiple, period)) * period,
    1,
  );
}

/** One full period of an idle cluster's repeating activity. */
export interface IdleCycle {
  readonly length: Milliseconds;
  /** The instants in the cycle at which a periodic process is due. */
  readonly boundaries: readonly Instant[];
  /** One sample time between each pair of consecutive times at which a periodic process is due. */
  readonly gaps: readonly Instant[];
}

export function cycleOf(plan: Plan, world: World, from: Instant): IdleCycle {
  const processes = processesOf(plan, world);
  const length = leastCommonMultiple(processes.map(({ period }) => period));
  const boundaries = new Set<Instant>();
  for (const process of processes) {
    for (let at = firstTickAtOrAfter(process, from); at < from + length; at += process.period)
      boundaries.add(at);
  }
  const sorted = [...boundaries].sort((a, b) => a - b);
  const gaps = sorted.flatMap((at, index) => {
    const next = sorted[index + 1] ?? (sorted[0] ?? at) + length;
    return sampleInstantBetween(plan, at, next) ?? [];
  });
  return { length, boundaries: sorted, gaps };
}
