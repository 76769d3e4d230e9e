import { SECOND, describeDuration, describeDurationIn, type Milliseconds } from '#model';
import type { KeyMoment } from '#presentation';
import type { Episode } from '#stores';

/**
 * Formats the time of a moment in whole seconds, or in whole minutes from ten minutes on. The minutes
 * are rounded down, so that they agree with the downtime in the status bar.
 */
export function describeMomentTime(
  { eventAt }: Pick<KeyMoment, 'eventAt'>,
  { from }: Pick<Episode, 'from'>,
): string {
  const elapsed: Milliseconds = Math.round((eventAt - from) / 1_000) * 1_000;
  return describeDuration(elapsed < 600_000 ? elapsed : elapsed - (elapsed % 60_000));
}

/** Labels a list of moments. One in the same minute as the last gets its seconds, and one in the same second no time. */
export function describeMomentTimes(
  moments: readonly Pick<KeyMoment, 'eventAt'>[],
  episode: Pick<Episode, 'from'>,
): readonly string[] {
  const times = moments.map((moment) => describeMomentTime(moment, episode));
  const exactTimes = moments.map(({ eventAt }) =>
    describeDurationIn(SECOND, eventAt - episode.from),
  );
  return times.map((time, index) => {
    if (time !== times[index - 1]) return time;
    const exact = exactTimes[index] ?? time;
    return exact === time || exact === exactTimes[index - 1] ? 'Then' : exact;
  });
}

export interface Marker extends KeyMoment {
  /** 0 for the most important marker. Where space is short, the highest ranks are left out. */
  readonly rank: number;
}

/** Returns the actions that led up to the last recovery: the first of each time, latest first. */
function recoveryActionsOf(episode: Episode): readonly KeyMoment[] {
  const end = episode.moments.findLastIndex(({ role }) => role === 'recovery');
  const earlier = episode.moments.slice(1, Math.max(0, end));
  const start = earlier.findLastIndex(({ role }) => role === 'fault' || role === 'recovery');
  const actions = earlier.slice(start + 1).filter(({ role }) => role === 'action');
  const times = Map.groupBy(actions, (moment) => describeMomentTime(moment, episode));
  return [...times.values()].flatMap((shared) => shared.slice(0, 1)).toReversed();
}

/**
 * Returns one marker for each time that the moments show, named by its most important moment. A
 * recovery never hides the action that led to it, or the system would seem to have healed itself.
 */
export function markersOf(episode: Episode, limit = Infinity): readonly Marker[] {
  const { moments } = episode;
  const latest = moments.toReversed();
  const [lastAction, ...earlierActions] = recoveryActionsOf(episode);
  const essential = [
    // The downtime counts from the action after the set-up, so its time has to be on the timeline.
    moments.find(({ role }) => role === 'fault') ?? moments.find(({ isSetUp }) => !isSetUp),
    lastAction,
    latest.find(({ role }) => role === 'recovery'),
    ...latest.filter(({ role }) => role === 'fault'),
    ...earlierActions,
    ...latest.filter(({ role }) => role === 'loss'),
  ].filter((moment) => moment !== undefined);
  const times = Map.groupBy([...essential, ...latest], (moment) => {
    const isSeparate = lastAction && moment.role === 'recovery';
    return isSeparate ? moment : describeMomentTime(moment, episode);
  });
  return [...times.values()]
    .flatMap((shared) => shared.find(({ role }) => role !== 'progress') ?? shared.slice(0, 1))
    .slice(0, limit)
    .map((moment, rank) => ({ ...moment, rank }))
    .toSorted((a, b) => a.at - b.at);
}
