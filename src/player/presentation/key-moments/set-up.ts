// The set-up is the part of a scripted run that only prepares the failure that the run is about.
import { describeCount, type Instant, type Milliseconds } from '#model';
import type { NarratedRun } from '../narration/narrated-run.ts';
import { describeInThirdPerson } from '../narration/third-person.ts';
import { intervalValueAtTime } from '../timeline/timeline.ts';
import { fitsInHeadline, hasOutageAfter, isAction, type Candidate } from './candidates.ts';

/** Actions that follow each other more closely than this belong to one incident. */
const MIN_PAUSE_AFTER_SET_UP: Milliseconds = 60_000;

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

/** Says where the service went between two times, if it moved and has returned there. */
function describeMove(
  { plan, timeline, execution }: NarratedRun,
  from: Instant,
  to: Instant,
): string | undefined {
  if (intervalValueAtTime(timeline.service, to) === 'down') return undefined;
  const [before, after = ''] = [from - 1, to].map((at) => intervalValueAtTime(timeline.owner, at));
  if (plan.quorum)
    return after !== before && plan.nodes.includes(after) ? `${after} takes over` : undefined;
  return execution.occurrences.some(
    ({ kind, at }) => kind === 'copy-activated' && at >= from && at <= to,
  )
    ? 'the copy is activated'
    : undefined;
}

/** Returns the most informative summary that fits in a headline, for a set-up that ends at `end`. */
export function describeSetUp(run: NarratedRun, setUp: readonly Candidate[], end: Instant): string {
  const actions = setUp.filter(isAction);
  const [first] = actions;
  const describe = (some: readonly Candidate[]): string =>
    describeInThirdPerson(
      run.plan,
      some.flatMap(({ events }) => events),
    );
  const move = first?.headline.tone === 'failed' && describeMove(run, first.event.at, end);
  const summaries = [
    ...(move ? [`${describe([first])}; ${move}`] : []),
    describe(actions),
    describe(actions.filter((action) => action === first || action === actions.at(-1))),
  ];
  return (
    summaries.map((summary) => `Set-up: ${summary}`).find(fitsInHeadline) ??
    `Set-up: ${describeCount(actions.length, 'earlier action')}`
  );
}
