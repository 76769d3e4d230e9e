import { atom, type ReadableAtom } from 'nanostores';
import type { Milliseconds } from '#model';

/** Caps the time that one animation frame can advance, in case the page was hidden or asleep. */
const MAX_FRAME_GAP: Milliseconds = 500;

/** An injectable wrapper for `requestAnimationFrame` and `cancelAnimationFrame`. */
export interface FrameScheduler {
  readonly request: (callback: (now: Milliseconds) => void) => number;
  readonly cancel: (handle: number) => void;
}

const browserFrameScheduler: FrameScheduler = {
  request: (callback) => requestAnimationFrame(callback),
  cancel: (handle) => cancelAnimationFrame(handle),
};

/** Waits before it requests each frame. Even an unused frame makes the browser update every CSS animation. */
export function spacedFrameScheduler(gapOf: () => Milliseconds): FrameScheduler {
  let frame = 0;
  return {
    request(callback) {
      const gap = gapOf();
      const request = (): number => (frame = requestAnimationFrame(callback));
      if (gap > 0) return Number(setTimeout(request, gap));
      request();
      return 0;
    },
    cancel(timer) {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
    },
  };
}

/** A play/pause loop that requests animation frames only while it is playing. */
export interface Playback {
  readonly $playing: ReadableAtom<boolean>;
  readonly play: () => void;
  readonly pause: () => void;
}

/**
 * Creates a playback loop. `advance` receives the real time since the previous frame and returns
 * false to stop.
 */
export function createPlayback(
  advance: (elapsedMs: Milliseconds) => boolean,
  frames: FrameScheduler = browserFrameScheduler,
): Playback {
  const $playing = atom(false);
  let handle = 0;
  let previousFrameAt: Milliseconds | null = null;

  const pause = (): void => {
    frames.cancel(handle);
    previousFrameAt = null;
    $playing.set(false);
  };
  const step = (now: Milliseconds): void => {
    const elapsedMs = previousFrameAt === null ? 0 : Math.min(now - previousFrameAt, MAX_FRAME_GAP);
    previousFrameAt = now;
    if (advance(elapsedMs)) handle = frames.request(step);
    else pause();
  };
  return {
    $playing,
    play() {
      if ($playing.get()) return;
      $playing.set(true);
      handle = frames.request(step);
    },
    pause,
  };
}
