// Compares the simulated downtime of servers that fail and are repaired at random with the exact
// solution of the corresponding Markov chain.
import { expect, test } from 'vitest';
import { HOUR, MINUTE, planOf, seededRandom, YEAR, type Parameters, type Plan } from '#model';
import { loadScenario } from '#authoring';
import { roundDownToTimeSlot } from '../../../src/widgets/availability/random-times.ts';
import { SteadyStateCache } from '../../../src/widgets/availability/steady-state-cache.ts';
import { labelledActionOf } from '../../../src/widgets/availability/failure-modes.ts';
import { ClusterStateTracker } from '../../../src/widgets/availability/cluster-state-tracker.ts';
import { clusterPlan } from '../../model/support/scenario.ts';
import { meanAndErrorOf } from './support/full-run-comparison.ts';

/** The failure rate of a running server and the repair rate of a failed one, per millisecond. */
const FAILURES_PER_MS = 1 / (2_000 * HOUR);
const REPAIRS_PER_MS = 1 / (4 * HOUR);

/** Makes startup almost instant, so that only failures and repairs take time. */
const INSTANT_STARTUP: Partial<Parameters> = {
  bootDuration: 1_000,
  joinDuration: 100,
  clusterServiceRestartDelay: 1_000,
  heartbeatPeriod: 200,
  regroupDuration: 1_000,
  diskOnlineDuration: 1,
  ipAddressOnlineDuration: 1,
  networkNameOnlineDuration: 1,
  systemAttendantOnlineDuration: 1,
  informationStoreOnlineDuration: 1,
  databaseMountDuration: 1,
  recoveryDurationPerLog: 10,
};

/** Returns one year's downtime in minutes, counting only outages longer than `minOutageMs`. */
function downtimeMinutesIn(
  cache: SteadyStateCache,
  seed: number,
  crews: number,
  minOutageMs: number,
): number {
  const tracker = new ClusterStateTracker(cache);
  const up = new Set(cache.plan.nodes);
  const down: string[] = [];
  let draws = 0;
  const nextRandom = (): number => (seededRandom(seed, 'chain', (draws += 1)) + 0.5) / 2 ** 32;
  for (let at = 0; ;) {
    const failureRate = up.size * FAILURES_PER_MS;
    const repairRate = Math.min(down.length, crews) * REPAIRS_PER_MS;
    at -= Math.log(nextRandom()) / (failureRate + repairRate);
    if (at >= YEAR) break;
    const isFailure = nextRandom() * (failureRate + repairRate) < failureRate;
    const nodes = isFailure ? [...up] : down;
    const node = nodes[Math.floor(nextRandom() * nodes.length)] as string;
    tracker.perform(
      labelledActionOf(isFailure ? 'power-off' : 'power-on', node),
      roundDownToTimeSlot(Math.floor(at)),
    );
    if (isFailure) {
      up.delete(node);
      down.push(node);
    } else {
      up.add(node);
      down.splice(down.indexOf(node), 1);
    }
  }
  let minutes = 0;
  let lostAt = YEAR;
  for (const { at, isOnline } of [...tracker.changes, { at: YEAR, isOnline: true }]) {
    if (!isOnline) lostAt = at;
    else if (at - lostAt > minOutageMs) minutes += (Math.min(at, YEAR) - lostAt) / MINUTE;
    if (isOnline) lostAt = YEAR;
  }
  return minutes;
}

interface Case {
  readonly plan: Plan;
  readonly exactMinutes: number;
  readonly crews?: number;
  readonly minOutageMs?: number;
}

const nodeMajorityPlan = (nodes: number): Plan =>
  clusterPlan({ nodes, quorum: 'node-majority', parameters: INSTANT_STARTUP });

const cases: Readonly<Record<string, Case>> = {
  'one repairable server': {
    plan: planOf(loadScenario('one-server', { parameters: INSTANT_STARTUP })),
    exactMinutes: 1_049.1018,
  },
  'a majority of 2 votes': { plan: nodeMajorityPlan(2), exactMinutes: 2_096.1096 },
  'a majority of 3 votes': {
    plan: nodeMajorityPlan(3),
    exactMinutes: 6.2737,
    minOutageMs: MINUTE / 4,
  },
  'a majority of 4 votes': {
    plan: nodeMajorityPlan(4),
    exactMinutes: 12.5307,
    minOutageMs: MINUTE / 4,
  },
  'two servers, one repair crew and a two-minute failover': {
    // The cluster service accounts for the rest of the two minutes.
    plan: clusterPlan({ parameters: { ...INSTANT_STARTUP, databaseMountDuration: 107_700 } }),
    exactMinutes: 12.9301,
    crews: 1,
  },
};

test.each(Object.entries(cases))(
  'downtime matches the Markov chain for %s',
  (_, { plan, exactMinutes, crews = Infinity, minOutageMs = 0 }) => {
    const cache = new SteadyStateCache(plan);
    const yearlyMinutes = Array.from({ length: 30_000 }, (_year, seed) =>
      downtimeMinutesIn(cache, seed, crews, minOutageMs),
    );
    const { mean, error } = meanAndErrorOf(yearlyMinutes);
    expect(Math.abs(mean - exactMinutes) / error).toBeLessThan(4);
  },
);
