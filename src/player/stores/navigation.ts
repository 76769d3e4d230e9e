import { DAY, type Instant } from '#model';
import { repeatedRetriesOf, type KeyMoment, type NarratedEvent } from '#presentation';
import { firstEpisodeOf, episodeToReplay, type EpisodeLimits } from './episode.ts';
import type { SimulationView, ViewUpdater, ViewStore } from './view.ts';

/** Commands that move the playback position within a run. */
export interface RunNavigation {
  /** Goes to an instant and shows its step of the full narration. */
  readonly seek: (at: Instant) => void;
  /** Jumps to the start of the next narrated event, or to its end with `reducedMotion`. */
  readonly nextStep: (reducedMotion?: boolean) => void;
  readonly previousStep: (reducedMotion?: boolean) => void;
  readonly explainFromStart: (reducedMotion?: boolean) => void;
  /** Goes to a key moment and explains it. */
  readonly selectMoment: (moment: KeyMoment) => void;
  readonly skipToEnding: () => void;
  /** Returns to the key moments. From an ending, it moves on if the run continues, and otherwise rewinds. */
  readonly prepareToPlay: () => void;
  /** Limits the key moments to the part of the run that the article is about, and goes to its start. */
  readonly limitEpisode: (limits: EpisodeLimits) => void;
  /** Skips ahead in an ongoing outage: first to one day after the first action, then one week. */
  readonly waitLonger: () => void;
}

const lastStopOf = ({ narratedRun, episode, seenUntil }: SimulationView): Instant =>
  Math.max(episode?.end ?? narratedRun.end, seenUntil);

/** Returns the narrated events that stepping visits. It skips repeated retries. */
export function stepsOf(view: SimulationView): readonly NarratedEvent[] {
  const isSkipped = repeatedRetriesOf(view.narratedRun);
  const end = lastStopOf(view);
  return view.narratedRun.timeline.captions.filter(
    ({ at }, index) => !isSkipped[index] && at < end,
  );
}

/**
 * Returns the times at which stepping stops: the start of each step, and the ending. With
 * `reducedMotion`, it stops at each step's end, so that progress indicators appear nearly full.
 */
function stepTimesOf(view: SimulationView, reducedMotion: boolean): readonly Instant[] {
  const { narratedRun, episode } = view;
  const { captions } = narratedRun.timeline;
  const until = episode?.until ?? narratedRun.end;
  const end = lastStopOf(view);
  const endOf = (at: Instant): Instant =>
    Math.min(captions.find((next) => next.at > at)?.at ?? end, at < until ? until : end) - 1;
  const stops = stepsOf(view).map(({ at }) => (reducedMotion ? endOf(at) : at));
  return [...stops, until, end].toSorted((a, b) => a - b);
}

function prepareToPlay({ $view, show }: ViewStore): void {
  const { cursor, narratedRun, episode, narration, notice } = $view.get();
  if (!episode) return show(cursor < narratedRun.end ? cursor : 0);
  const { from, until, end } = episode;
  const summary = { narration: 'summary' } as const;
  const replay = () => ({ ...summary, episode: episodeToReplay(narratedRun, episode) });
  if (cursor >= end) show(from, replay());
  else if (cursor < from && from === narratedRun.firstActionAt) show(cursor, replay());
  else if (cursor < from) show(cursor, { ...summary, episode: firstEpisodeOf(narratedRun) });
  else if (cursor === until) show(cursor + 1, summary);
  else if (narration !== 'summary' || notice) show(cursor, summary);
}

/**
 * Creates the commands that change the playback position. `jump` must pause playback before it
 * updates the view.
 */
export function createNavigation(viewStore: ViewStore, jump: ViewUpdater): RunNavigation {
  const { $view, show } = viewStore;
  const seek = (at: Instant): void => jump(Math.round(at), { narration: 'steps' });
  return {
    seek,
    nextStep(reducedMotion = false) {
      const view = $view.get();
      seek(stepTimesOf(view, reducedMotion).find((at) => at > view.cursor) ?? view.cursor);
    },
    previousStep(reducedMotion = false) {
      const view = $view.get();
      seek(stepTimesOf(view, reducedMotion).findLast((at) => at < view.cursor) ?? 0);
    },
    explainFromStart(reducedMotion = false) {
      const view = $view.get();
      const from = view.episode?.from ?? 0;
      seek(reducedMotion ? (stepTimesOf(view, true).find((at) => at >= from) ?? from) : from);
    },
    selectMoment: ({ at }) => jump(at, { narration: 'moment' }),
    skipToEnding() {
      const { cursor, episode } = $view.get();
      jump(Math.max(cursor, episode?.until ?? 0), { narration: 'summary' });
    },
    prepareToPlay: () => prepareToPlay(viewStore),
    limitEpisode(limits) {
      const { cursor, narratedRun, notice } = $view.get();
      const episode = firstEpisodeOf(narratedRun, limits);
      show(notice ? cursor : Math.max(cursor, episode?.resumedAt ?? 0), { episode, notice });
    },
    waitLonger() {
      const { cursor, narratedRun } = $view.get();
      const from = narratedRun.firstActionAt ?? cursor;
      const until = from + (cursor < from + DAY ? DAY : 7 * DAY);
      jump(until, { narratedRun: narratedRun.extendedTo(until), narration: 'summary' });
    },
  };
}
