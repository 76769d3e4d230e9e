// Assertions for the expected behaviour of golden cases. Each function returns a check that throws
// if the run behaves differently.
import { isDeepStrictEqual } from 'node:util';
import { getById } from '#helpers';
import {
  parseDuration,
  worldAt,
  type MailCount,
  type SimulationEvent,
  type EventKind,
  type Scenario,
} from '#model';
import type { TestRun } from '../support/cluster.ts';
import { START } from '../support/scenario.ts';
import type { Check } from './sourced-claim.ts';

/** An event kind, optionally followed by a component ID: `group-moved` or `group-moved EXMBX`. */
export type EventPattern = EventKind | `${EventKind} ${string}`;

/** A duration in command-line syntax. Times are measured from the start of the scenario. */
type TimeText = string;

type Values = Readonly<Record<string, string | number | boolean | null>>;

function ensure(passes: boolean, expected: string, actual: unknown): void {
  if (!passes) throw new Error(`${expected}; got ${JSON.stringify(actual)}`);
}

function matchesPattern({ kind, subject }: SimulationEvent, pattern: EventPattern): boolean {
  const [expectedKind, expectedSubject] = pattern.split(' ');
  return kind === expectedKind && (expectedSubject === undefined || subject === expectedSubject);
}

/** Returns the events that match the pattern and have the given values. */
function matchingEvents(
  run: TestRun,
  pattern: EventPattern,
  values: Values = {},
): readonly SimulationEvent[] {
  return run.occurrences.filter((event) => {
    const eventValues = event.values as Values;
    return (
      matchesPattern(event, pattern) &&
      Object.entries(values).every(([key, value]) => eventValues[key] === value)
    );
  });
}

function timesOf(run: TestRun, pattern: EventPattern, values?: Values): number[] {
  return matchingEvents(run, pattern, values).map(({ at }) => at - START);
}

const describePattern = (pattern: EventPattern, values?: Values): string =>
  values ? `${pattern} ${JSON.stringify(values)}` : pattern;

const isBetween = (value: number, from: TimeText, to: TimeText): boolean =>
  value >= parseDuration(from) && value <= parseDuration(to);

/** Checks that the event happens exactly once, between `from` and `to` inclusive. */
export function happensOnce(
  pattern: EventPattern,
  from: TimeText,
  to: TimeText = from,
  values?: Values,
): Check {
  return (run) => {
    const times = timesOf(run, pattern, values);
    const passes = times.length === 1 && isBetween(times[0] ?? 0, from, to);
    ensure(passes, `${describePattern(pattern, values)} once from ${from} to ${to}`, times);
  };
}

/** Checks that the nth matching event (by default the first) happens between `from` and `to`. */
export function firstHappensAt(
  pattern: EventPattern,
  from: TimeText,
  to: TimeText = from,
  values?: Values,
  nth = 1,
): Check {
  return (run) => {
    const times = timesOf(run, pattern, values);
    const at = times[nth - 1];
    const passes = at !== undefined && isBetween(at, from, to);
    ensure(
      passes,
      `${describePattern(pattern, values)} number ${nth} from ${from} to ${to}`,
      times,
    );
  };
}

/** Checks that the event happens exactly this many times. */
export function happensTimes(count: number, pattern: EventPattern, values?: Values): Check {
  return (run) => {
    const times = timesOf(run, pattern, values);
    ensure(times.length === count, `${count} times ${describePattern(pattern, values)}`, times);
  };
}

/** Checks that none of the events happens. */
export function never(...patterns: readonly EventPattern[]): Check {
  return (run) => {
    for (const pattern of patterns) happensTimes(0, pattern)(run);
  };
}

/** Checks that the event never happens with these values. */
export const neverWith = (pattern: EventPattern, values: Values): Check =>
  happensTimes(0, pattern, values);

/** Checks that the event happens at least once with these values. */
export function happensWith(pattern: EventPattern, values: Values): Check {
  return (run) => {
    const actualValues = matchingEvents(run, pattern).map((event) => event.values);
    ensure(
      matchingEvents(run, pattern, values).length > 0,
      describePattern(pattern, values),
      actualValues,
    );
  };
}

/** Checks the time between the first event that matches `first` and the first that matches `second`. */
export function timeBetween(
  first: EventPattern,
  second: EventPattern,
  min: TimeText,
  max: TimeText = min,
): Check {
  return (run) => {
    const [from] = timesOf(run, first);
    const [to] = timesOf(run, second);
    const gap = from === undefined || to === undefined ? null : to - from;
    const passes = gap !== null && isBetween(gap, min, max);
    ensure(passes, `${second} ${min} to ${max} after ${first}`, [from, to]);
  };
}

/** Checks that the events happen in this order. Other events may come between them. */
export function inOrder(...patterns: readonly EventPattern[]): Check {
  return (run) => {
    let from = 0;
    for (const pattern of patterns) {
      const matchIndex = run.occurrences.findIndex(
        (event, index) => index >= from && matchesPattern(event, pattern),
      );
      ensure(
        matchIndex >= 0,
        `${patterns.join(', then ')}`,
        `no ${pattern} from event ${from} onwards`,
      );
      from = matchIndex + 1;
    }
  };
}

/** Checks that `cause` is a direct or indirect cause of the first event that matches `effect`. */
export function isCausedBy(effect: EventPattern, cause: EventPattern): Check {
  return (run) => {
    const [first] = matchingEvents(run, effect);
    ensure(first !== undefined, effect, 'no matching event');
    const chain = new Set<number>([first?.id ?? -1]);
    for (let id = first?.id ?? -1; id >= 0; id -= 1) {
      if (!chain.has(id)) continue;
      for (const causeId of run.occurrences[id]?.because ?? []) chain.add(causeId);
    }
    const passes = run.occurrences.some(
      (event) => chain.has(event.id) && matchesPattern(event, cause),
    );
    ensure(passes, `${effect} because of ${cause}`, [...chain]);
  };
}

/** Checks the service state and owner, such as `online on NODE1`, before the first action. */
export function initialOutcome(expected: string): Check {
  return (run) => {
    const world = worldAt(run.execution, START - 1);
    const got = `${world.service.value} on ${getById(world.groups, run.plan.mainGroup.id).owner.value}`;
    ensure(got === expected, `${expected} before`, got);
  };
}

/** Checks the service state and owner at a given time, or by default at the end of the run. */
export function outcome(expected: string, when?: TimeText): Check {
  return (run) => {
    const world = run.world(when);
    const got = `${world.service.value} on ${getById(world.groups, run.plan.mainGroup.id).owner.value}`;
    ensure(got === expected, `${expected} at ${when ?? 'the end'}`, got);
  };
}

function outagesOf(run: TestRun): number[] {
  return run.all('service-restored').map(({ values }) => values.outageMs);
}

/** Checks the total outage duration, and that the service is restored by the end. */
export function outage(from: TimeText, to: TimeText = from): Check {
  return (run) => {
    const outages = outagesOf(run);
    const total = outages.reduce((sum, duration) => sum + duration, 0);
    const outageCount = run.all('service-lost').length;
    const passes = outages.length === outageCount && isBetween(total, from, to);
    ensure(passes, `outage of ${from} to ${to}`, { lost: outageCount, outages });
  };
}

export const noOutage: Check = never('service-lost');

/** Checks the refusal codes of all refused actions, in order. */
export function refuses(...codes: readonly string[]): Check {
  return (run) =>
    ensure(isDeepStrictEqual(run.refusals, codes), `refusals ${codes.join()}`, run.refusals);
}

/** Checks the cluster service state of each listed node. */
export function clusterServiceStates(
  states: Readonly<Record<string, string>>,
  when?: TimeText,
): Check {
  return (run) => {
    const { nodes } = run.world(when);
    const got = Object.fromEntries(
      Object.keys(states).map((id) => [id, getById(nodes, id).service.value]),
    );
    ensure(
      isDeepStrictEqual(got, states),
      `services ${JSON.stringify(states)} at ${when ?? 'the end'}`,
      got,
    );
  };
}

/** Checks the state of each listed resource. */
export function resourceStates(states: Readonly<Record<string, string>>, when?: TimeText): Check {
  return (run) => {
    const world = run.world(when);
    const got = Object.fromEntries(
      Object.keys(states).map((id) => [id, getById(world.resources, id).state.value]),
    );
    ensure(
      isDeepStrictEqual(got, states),
      `resources ${JSON.stringify(states)} at ${when ?? 'the end'}`,
      got,
    );
  };
}

/** Checks the owner of each listed group. */
export function groupOwners(expected: Readonly<Record<string, string>>, when?: TimeText): Check {
  return (run) => {
    const { groups } = run.world(when);
    const got = Object.fromEntries(
      Object.keys(expected).map((id) => [id, getById(groups, id).owner.value]),
    );
    ensure(
      isDeepStrictEqual(got, expected),
      `owners ${JSON.stringify(expected)} at ${when ?? 'the end'}`,
      got,
    );
  };
}

/** Checks that one of these nodes owns the group. */
export function ownerAmong(group: string, nodes: readonly string[], when?: TimeText): Check {
  return (run) => {
    const owner = run.group(group, when).owner.value;
    ensure(nodes.includes(owner), `${group} on one of ${nodes.join()}`, owner);
  };
}

/** Checks which node has reserved each listed disk. Null means that the disk is not reserved. */
export function diskReservations(
  expected: Readonly<Record<string, string | null>>,
  when?: TimeText,
): Check {
  return (run) => {
    const { disks } = run.world(when);
    const got = Object.fromEntries(
      Object.keys(expected).map((id) => [id, getById(disks, id).reservation.value]),
    );
    ensure(isDeepStrictEqual(got, expected), `reservations ${JSON.stringify(expected)}`, got);
  };
}

/** Checks the mail counts at a given time, or by default 90 s after the run has settled. */
export function mailCounts(expected: Partial<MailCount>, when?: TimeText): Check {
  return (run) => {
    const counts = run.mail(when);
    const got = Object.fromEntries(
      Object.keys(expected).map((key) => [key, counts[key as keyof MailCount]]),
    );
    ensure(isDeepStrictEqual(got, expected), `mail ${JSON.stringify(expected)}`, got);
  };
}

/** Combines several checks into one. */
export function all(...checks: readonly Check[]): Check {
  return (run) => {
    for (const check of checks) check(run);
  };
}

/** True if the cluster of a golden case is a complete scenario rather than a set of options. */
export const isScenario = (cluster: object): cluster is Scenario => 'tries' in cluster;
