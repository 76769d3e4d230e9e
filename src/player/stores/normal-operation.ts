import { atom, type ReadableAtom } from 'nanostores';
import { logPositionOf, replicationStateOf, type Instant, type Milliseconds } from '#model';
import type { Frame, NarratedRun } from '#presentation';
import {
  createPlayback,
  spacedFrameScheduler,
  type FrameScheduler,
  type Playback,
} from './clock.ts';
import { advancePosition } from './playback.ts';
import type { SimulationView, ViewStore } from './view.ts';

/** Playing the model is expensive, so normal operation stops after this many logs. */
const LOGS_TO_SHIP = 2;
/** The least real time between renders: every second frame at 60 Hz, which suits the slow movement. */
const MOVING_INTERVAL: Milliseconds = 20;
/** The same while no log or message is on its way. After a longer step, the diagram would hide new movement. */
const STILL_INTERVAL: Milliseconds = 55;

/**
 * Normal operation that an article plays automatically. It has its own clock, so the player's controls
 * stay at rest, and any other change of the view ends it.
 */
export interface NormalOperation extends Playback {
  /** True from `begin` until `end`, even after the last log. */
  readonly $isShown: ReadableAtom<boolean>;
  /** Takes over the current view, paused. The view must have no actions. */
  readonly begin: () => void;
  /** Stays on the current frame, as it does after the last log. */
  readonly finish: () => void;
  /** Gives the view back, and leaves it as it is. */
  readonly end: () => void;
}

/** Returns the number of the last log that has reached the first passive copy, or 0 without a copy. */
function lastShippedLog(run: NarratedRun, at: Instant): number {
  const { plan } = run;
  const [copy] = plan.copies;
  return copy
    ? logPositionOf(replicationStateOf({ plan, world: run.worldAt(at), copy }), at).inspected
    : 0;
}

function isOver({ narratedRun, cursor, frame }: SimulationView, lastLog: number): boolean {
  const isReplaying = frame.copy?.logShipping.transit?.stage === 'replay';
  return (
    cursor >= narratedRun.end || (lastShippedLog(narratedRun, cursor) >= lastLog && !isReplaying)
  );
}

function renderIntervalOf({ mail, copy }: Frame): Milliseconds {
  const stage = copy?.logShipping.transit?.stage;
  return mail?.delivery || stage === 'copy' || stage === 'replay'
    ? MOVING_INTERVAL
    : STILL_INTERVAL;
}

export function createNormalOperation(
  { $view, show }: ViewStore,
  frames: FrameScheduler = spacedFrameScheduler(() => renderIntervalOf($view.get().frame)),
): NormalOperation {
  const $isShown = atom(false);
  let lastLog = 0;
  let position = 0;
  let isFinished = false;
  const playback = createPlayback((elapsed) => {
    // Playback slows down when a log closes, so one long step would skip that stage.
    for (let left = elapsed; left > 0; left -= MOVING_INTERVAL)
      position = advancePosition($view.get(), 'reading', position, Math.min(left, MOVING_INTERVAL));
    show(position);
    return !isOver($view.get(), lastLog);
  }, frames);
  return {
    ...playback,
    $isShown,
    begin() {
      const { narratedRun: run, cursor } = $view.get();
      lastLog = Math.min(lastShippedLog(run, cursor) + LOGS_TO_SHIP, lastShippedLog(run, run.end));
      position = cursor;
      isFinished = false;
      $isShown.set(true);
    },
    finish() {
      isFinished = true;
      playback.pause();
    },
    end() {
      if (!$isShown.get()) return;
      playback.pause();
      $isShown.set(false);
    },
    play() {
      if ($isShown.get() && !isFinished && !isOver($view.get(), lastLog)) playback.play();
    },
  };
}
