import { getOrThrow } from '#helpers';
import { seededExponential } from '../../core/kernel/random.ts';
import { TASK_PRIORITY } from '../../core/kernel/instant.ts';
import { INITIAL_EVENT_ID, type EventId } from '../../core/kernel/value-with-cause.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { SITE_LINK_ID } from '../../core/scenario/site-plan.ts';
import type { RunContext, TaskKind, World } from '../../subsystem.ts';
import {
  heartbeatPeriodFor,
  heartbeatThresholdFor,
  intervalsUntilHeartbeatMiss,
} from './heartbeats.ts';

/*
 * Simulates random heartbeat loss. Only a burst that reaches the heartbeat threshold matters, so
 * one seeded random number gives the time of the next burst. Single heartbeats are not sampled.
 */

/** The scope of a burst of packet loss: one network, the site link or all networks at once. */
const BURST_SCOPE = { network: 0, link: 1, all: 2 } as const;

/** Returns the share of heartbeats lost at random, which is 0 if the path is disconnected. */
function lossRateOn({ world }: RunContext, path: string): number {
  const connection = path === SITE_LINK_ID ? world.link : world.networks[path];
  return connection?.value === 'cut' ? 0 : (world.impairments[path]?.value.lost ?? 0) / 100;
}

/** Returns the mean number of heartbeats until `inARow` consecutive ones are lost. */
function meanHeartbeatsUntilBurst(consecutiveMisses: number, lossRate: number): number {
  let burstProbability = 1;
  for (let index = 0; index < consecutiveMisses; index += 1) burstProbability *= lossRate;
  return (1 / burstProbability - 1) / (1 - lossRate);
}

/** Returns the heartbeat settings for a burst: cross-subnet if all its heartbeats cross subnets. */
function burstSettings(context: RunContext, scope: number) {
  const { heartbeatLinks, siteOf } = context.plan;
  const links = heartbeatLinks.filter(
    ({ sender, receiver }) => scope !== BURST_SCOPE.link || siteOf[sender] !== siteOf[receiver],
  );
  const route = { acrossSubnets: links.length > 0 && links.every((link) => link.acrossSubnets) };
  return {
    period: heartbeatPeriodFor(context, route),
    threshold: heartbeatThresholdFor(context, route),
  };
}

function scheduleBurst(context: RunContext, path: string, scope: number, lossRate: number): void {
  const { at, plan } = context;
  if (lossRate === 0)
    return context.cancel('loss-burst-starts', getOrThrow(plan.parts, path), scope);
  const { period, threshold } = burstSettings(context, scope);
  const consecutiveMisses = threshold.value;
  const meanWait = Math.max(
    1,
    meanHeartbeatsUntilBurst(consecutiveMisses, lossRate) - consecutiveMisses,
  );
  const heartbeatsUntilBurst = seededExponential(
    meanWait,
    plan.scenario.seed,
    `losses ${path} ${scope}`,
    at,
  );
  const due = at + Math.ceil(heartbeatsUntilBurst * period.value);
  context.schedule(due, 'loss-burst-starts', getOrThrow(plan.parts, path), scope);
}

/** The number of packet loss bursts to simulate. Without a limit, the run would never end. */
const MAX_BURSTS = 3;

/** Selects a counter of packet loss bursts: one for the site link, one shared by all networks. */
type BurstCounter = keyof World['lossBurstCounts'];
const burstCounterFor = (path: string): BurstCounter =>
  path === SITE_LINK_ID ? 'link' : 'networks';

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
  world.lossBurstCounts = { ...world.lossBurstCounts, [counter]: 0 };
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
  const combinedLossRate = internalNetworks.reduce(
    (product, network) => product * lossRateOn(context, network),
    1,
  );
  // If all networks lose packets (independently, by assumption), only simultaneous loss matters.
  if (others.length > 0 && combinedLossRate > 0)
    scheduleBurst(context, first, BURST_SCOPE.all, combinedLossRate);
  else
    for (const network of internalNetworks)
      scheduleBurst(context, network, BURST_SCOPE.network, lossRateOn(context, network));
}

function affectedPathsOf(
  { plan }: RunContext,
  networkIndex: number,
  scope: number,
): readonly string[] {
  if (scope === BURST_SCOPE.all) return plan.internalNetworks;
  return [
    scope === BURST_SCOPE.link ? SITE_LINK_ID : (plan.scenario.networks[networkIndex]?.id ?? ''),
  ];
}

function setLossBurst(
  context: RunContext,
  paths: readonly string[],
  isActive: boolean,
  cause: EventId,
): void {
  const { world } = context;
  const changed = paths.map((path) => [path, { value: isActive, cause }] as const);
  world.lossBursts = { ...world.lossBursts, ...Object.fromEntries(changed) };
}

function beginBurst(context: RunContext, networkIndex: number, scope: number): void {
  const { world, plan } = context;
  const paths = affectedPathsOf(context, networkIndex, scope);
  // If all networks now lose packets, a simultaneous burst on all of them replaces this burst.
  const isSuperseded =
    scope === BURST_SCOPE.network &&
    plan.internalNetworks.length > 1 &&
    plan.internalNetworks.every((path) => lossRateOn(context, path) > 0);
  if (isSuperseded || paths.some((path) => lossRateOn(context, path) === 0)) return;
  const { period, threshold } = burstSettings(context, scope);
  const firstPath = paths[0] ?? '';
  const counter = burstCounterFor(firstPath);
  const burstCount = world.lossBurstCounts[counter] + 1;
  if (burstCount > MAX_BURSTS) return;
  world.lossBurstCounts = { ...world.lossBurstCounts, [counter]: burstCount };
  const isLast = burstCount === MAX_BURSTS;
  const values = { ways: paths.join(' '), inARow: threshold.value, isLast };
  const because = causeIdsOf(
    (counter === 'link' ? paths : plan.internalNetworks).map(
      (path) => world.impairments[path]?.cause ?? INITIAL_EVENT_ID,
    ),
    period,
    threshold,
  );
  const cause = context.record('heartbeats-unanswered', firstPath, values, {
    because,
    rule: 'lose-some',
  });
  setLossBurst(context, paths, true, cause);
  const until = context.at + intervalsUntilHeartbeatMiss(plan, threshold.value) * period.value;
  context.schedule(until, 'loss-burst-ends', getOrThrow(plan.parts, firstPath), scope);
}

function endBurst(context: RunContext, networkIndex: number, scope: number): void {
  const paths = affectedPathsOf(context, networkIndex, scope);
  const cause = context.world.lossBursts[paths[0] ?? '']?.cause;
  if (cause === undefined) return;
  setLossBurst(context, paths, false, cause);
  context.recheck();
  const counter = burstCounterFor(paths[0] ?? '');
  if (context.world.lossBurstCounts[counter] < MAX_BURSTS) scheduleNextBurst(context, counter);
}

export const packetLossTasks = {
  'loss-burst-starts': { priority: TASK_PRIORITY.action, run: beginBurst },
  'loss-burst-ends': { priority: TASK_PRIORITY.action, run: endBurst },
} satisfies Record<string, TaskKind>;
