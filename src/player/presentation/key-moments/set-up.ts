// The set-up is the part of a scripted run that only prepares the failure that the run is about.
import { describeCount } from '#helpers';
import type { Instant, Milliseconds, Plan, SimulationEvent } from '#model';
import type { NarratedRun } from '../run/narrated-run.ts';
import { describeInThirdPerson } from '../narration/third-person.ts';
import { intervalValueAtTime } from '../timeline/timeline.ts';
import { fitsInHeadline, hasOutageAfter, isAction, type Candidate } from './candidates.ts';

/** Actions that follow each other more closely than this belong to one incident. */
const MIN_PAUSE_AFTER_SET_UP: Milliseconds = 60_000;
/** Enough for the label and two actions, such as a fault and its repair. */
const MAX_WORDS = 12;

/** Returns the time of the last action, other than a repair, that takes a working service down. */
export function endOfSetUp(
  run: NarratedRun,
  candidates: readonly Candidate[],
): Instant | undefined {
  return candidates
    .filter(isAction)
    .findLast(
      (candidate, index, actions) =>
        candidate.event.at - (actions[index - 1]?.event.at ?? Infinity) >= MIN_PAUSE_AFTER_SET_UP &&
        candidate.headline.tone !== 'online' &&
        intervalValueAtTime(run.timeline.service, candidate.event.at - 1) === 'online' &&
        hasOutageAfter(run, candidate),
    )?.event.at;
}

/**
 * True if a kind of action returns after another, as in off, on and off again. A list has one clause
 * for each kind, so it would give these actions in the wrong order.
 */
function isInterleaved(actions: readonly SimulationEvent[]): boolean {
  const kinds = actions
    .map(({ kind }) => kind)
    .filter((kind, index, all) => kind !== all[index - 1]);
  return new Set(kinds).size < kinds.length;
}

/** Lists the actions of a set-up, and counts those that do not fit in a headline. */
export function describeSetUp(plan: Plan, setUp: readonly Candidate[]): string {
  const groups = setUp.filter(isAction).map(({ events }) => events);
  const actions = groups.flat();
  const [first = []] = groups;
  const others = describeCount(actions.length - first.length, 'more action');
  const summaries = [
    ...(isInterleaved(actions) ? [] : [describeInThirdPerson(plan, actions)]),
    `${describeInThirdPerson(plan, first)}, then ${others}`,
  ];
  return (
    summaries
      .map((summary) => `Set-up: ${summary}`)
      .find((text) => fitsInHeadline(text, MAX_WORDS)) ??
    `Set-up: ${describeCount(actions.length, 'earlier action')}`
  );
}
