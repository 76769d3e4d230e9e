import { seededExponential } from '../../kernel/random.ts';
import { TASK_PRIORITY } from '../../kernel/instant.ts';
import { INITIAL_EVENT_ID } from '../../kernel/value-with-cause.ts';
import { getOrThrow } from '../../kernel/lookup.ts';
import { causeIdsOf } from '../../kernel/rule.ts';
import { SITE_LINK_ID } from '../../scenario/site-plan.ts';
import type { RunContext, TaskKind, World } from '../../subsystem.ts';
import { sameSubnetDelay, sameSubnetThreshold } from '../properties/read.ts';
import { intervalsUntilHeartbeatMiss } from './heartbeats.ts';

/*
 * Simulates random heartbeat loss. Only a burst that reaches the heartbeat threshold matters, so
 * one seeded random number gives the time of the next burst. Single heartbeats are not sampled.
 */

/** The scope of a burst of packet loss: one network, the site link or all networks at once. */
const BURST_SCOPE = { network: 0, link: 1, all: 2 } as const;

function lossRateOn({ world }: RunContext, way: string): number {
  return (world.traffic[way]?.value.lost ?? 0) / 100;
}

/** Returns the mean number of heartbeats until `inARow` consecutive ones are lost. */
function meanHeartbeatsUntilBurst(inARow: number, lossRate: number): number {
  let all = 1;
  for (let one = 0; one < inARow; one += 1) all *= lossRate;
  return (1 / all - 1) / (1 - lossRate);
}

function scheduleBurst(context: RunContext, way: string, index: number, lossRate: number): void {
  if (lossRate === 0) return;
  const { at, plan } = context;
  const inARow = sameSubnetThreshold(context).value;
  const first = Math.max(1, meanHeartbeatsUntilBurst(inARow, lossRate) - inARow);
  const wait = seededExponential(first, plan.scenario.seed, `losses ${way} ${index}`, at);
  const due = at + Math.ceil(wait * sameSubnetDelay(context).value);
  context.schedule(due, 'losses-begin', getOrThrow(plan.parts, way), index);
}

/** The number of packet loss bursts to simulate. Without a limit, the run would never end. */
const MAX_BURSTS = 3;

/** Selects a counter of packet loss bursts: one for the site link, one shared by all networks. */
type BurstCounter = keyof World['silencesTold'];
const burstCounterFor = (way: string): BurstCounter => (way === SITE_LINK_ID ? 'link' : 'networks');

/** Schedules the next burst after the loss rate of a network or the site link changes. */
export function schedulePacketLossBursts(context: RunContext, part: string): void {
  if (part === SITE_LINK_ID || context.plan.internalNetworks.includes(part))
    restartBursts(context, burstCounterFor(part));
}

/** Reschedules all bursts after the heartbeat settings change. */
export function reschedulePacketLossBursts(context: RunContext): void {
  restartBursts(context, 'networks');
  if (context.plan.scenario.sites.length > 0) restartBursts(context, 'link');
}

function restartBursts(context: RunContext, counter: BurstCounter): void {
  const { world } = context;
  world.silencesTold = { ...world.silencesTold, [counter]: 0 };
  scheduleNextBurst(context, counter);
}

function scheduleNextBurst(context: RunContext, counter: BurstCounter): void {
  if (counter === 'link')
    scheduleBurst(context, SITE_LINK_ID, BURST_SCOPE.link, lossRateOn(context, SITE_LINK_ID));
  else scheduleNetworkBursts(context);
}

function scheduleNetworkBursts(context: RunContext): void {
  const { internalNetworks } = context.plan;
  const [first = '', ...others] = internalNetworks;
  const together = internalNetworks.reduce((all, one) => all * lossRateOn(context, one), 1);
  // If all networks lose packets (independently, by assumption), only simultaneous loss matters.
  if (others.length > 0 && together > 0) scheduleBurst(context, first, BURST_SCOPE.all, together);
  else
    for (const network of internalNetworks)
      scheduleBurst(context, network, BURST_SCOPE.network, lossRateOn(context, network));
}

function affectedPathsOf({ plan }: RunContext, number: number, index: number): readonly string[] {
  if (index === BURST_SCOPE.all) return plan.internalNetworks;
  return [index === BURST_SCOPE.link ? SITE_LINK_ID : (plan.scenario.networks[number]?.id ?? '')];
}

function setPathsSilent(
  context: RunContext,
  ways: readonly string[],
  value: boolean,
  since: number,
): void {
  const { world } = context;
  const changed = ways.map((way) => [way, { value, since }] as const);
  world.silences = { ...world.silences, ...Object.fromEntries(changed) };
}

function beginBurst(context: RunContext, number: number, index: number): void {
  const { world, plan } = context;
  const ways = affectedPathsOf(context, number, index);
  // If all networks now lose packets, a simultaneous burst on all of them replaces this burst.
  const isOvertaken =
    index === BURST_SCOPE.network &&
    plan.internalNetworks.length > 1 &&
    plan.internalNetworks.every((way) => lossRateOn(context, way) > 0);
  if (isOvertaken || ways.some((way) => lossRateOn(context, way) === 0)) return;
  const [period, threshold] = [sameSubnetDelay(context), sameSubnetThreshold(context)];
  const way = ways[0] ?? '';
  const counter = burstCounterFor(way);
  const burstCount = world.silencesTold[counter] + 1;
  if (burstCount > MAX_BURSTS) return;
  world.silencesTold = { ...world.silencesTold, [counter]: burstCount };
  const isLast = burstCount === MAX_BURSTS;
  const values = { ways: ways.join(' '), inARow: threshold.value, isLast };
  const because = causeIdsOf(
    (counter === 'link' ? ways : plan.internalNetworks).map(
      (one) => world.traffic[one]?.since ?? INITIAL_EVENT_ID,
    ),
    period,
    threshold,
  );
  const since = context.record('heartbeats-unanswered', way, values, {
    because,
    rule: 'lose-some',
  });
  setPathsSilent(context, ways, true, since);
  const until = context.at + intervalsUntilHeartbeatMiss(plan, threshold.value) * period.value;
  context.schedule(until, 'losses-end', getOrThrow(plan.parts, way), index);
}

function endBurst(context: RunContext, number: number, index: number): void {
  const ways = affectedPathsOf(context, number, index);
  const since = context.world.silences[ways[0] ?? '']?.since;
  if (since === undefined) return;
  setPathsSilent(context, ways, false, since);
  context.recheck();
  const counter = burstCounterFor(ways[0] ?? '');
  if (context.world.silencesTold[counter] < MAX_BURSTS) scheduleNextBurst(context, counter);
}

export const packetLossTasks = {
  'losses-begin': { rank: TASK_PRIORITY.action, run: beginBurst },
  'losses-end': { rank: TASK_PRIORITY.action, run: endBurst },
} satisfies Record<string, TaskKind>;
