import type { Instant, Milliseconds } from '#model';
import { repeatedRetriesOf } from '#presentation';
import type { ViewUpdater, ViewStore } from './view.ts';

/** Commands that move the playback position within a run. */
export interface RunNavigation {
  readonly seek: (at: Instant) => void;
  /** Jumps to the start of the next narrated event, or to its end with `reducedMotion`. */
  readonly nextStep: (reducedMotion?: boolean) => void;
  readonly previousStep: (reducedMotion?: boolean) => void;
  /** Skips ahead in an ongoing outage: first to one day after the first action, then one week. */
  readonly waitLonger: () => void;
}

const DAY: Milliseconds = 86_400_000;

/**
 * Creates the commands that change the playback position. `jump` must pause playback before it
 * updates the view.
 */
export function createNavigation({ $view }: ViewStore, jump: ViewUpdater): RunNavigation {
  const seek = (at: Instant): void => jump(Math.round(at));
  /**
   * Returns the times at which stepping stops, normally the start of each narrated event. With
   * `reducedMotion`, it stops at each event's end, so that progress indicators appear
   * nearly full. An event that asks the reader for a decision always stops at its start.
   * Repeated retries are skipped.
   */
  const stepTimes = (reducedMotion: boolean): readonly Instant[] => {
    const { narratedRun } = $view.get();
    const {
      timeline: { moments },
      end,
    } = narratedRun;
    const isSkipped = repeatedRetriesOf(narratedRun);
    const stops = moments.map(({ at, asks }, index) =>
      reducedMotion && !asks ? (moments[index + 1]?.at ?? end + 1) - 1 : at,
    );
    return [...stops.filter((_, index) => !isSkipped[index]), end];
  };
  return {
    seek,
    nextStep: (reducedMotion = false) =>
      seek(
        stepTimes(reducedMotion).find((at) => at > $view.get().cursor) ?? Number.MAX_SAFE_INTEGER,
      ),
    previousStep: (reducedMotion = false) =>
      seek(stepTimes(reducedMotion).findLast((at) => at < $view.get().cursor) ?? 0),
    waitLonger() {
      const { cursor, narratedRun } = $view.get();
      const from = narratedRun.firstActionAt ?? cursor;
      const until = from + (cursor < from + DAY ? DAY : 7 * DAY);
      jump(until, { narratedRun: narratedRun.watchedUntil(until) });
    },
  };
}
