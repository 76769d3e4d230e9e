import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import {
  parseSplitBrainShareLink,
  parseSplitBrainRun,
  parseSplitBrainTime,
  simulateSplitBrain,
  splitBrainDurationOf,
  type NodesServingClients,
  type SplitBrainEvent,
  type SplitBrainPlaybackState,
  type SplitBrainProductId,
  type SplitBrainRun,
} from '#widgets/split-brain/index.ts';
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';
import { usePlaybackClock } from '../../shared/controls/use-playback-clock.ts';
import { useFigure } from '../../shared/controls/use-figure.ts';
import { useShareLink } from '../../shared/controls/use-share-link.tsx';
import type { PlaybackCommands } from '../../shared/controls/PlaybackRow.tsx';

/** The real time that a run takes to play, whatever its length. */
const RUN_MS = 4_000;
const FRAME_MS = 30;

interface DisplayedRun extends SplitBrainPlaybackState {
  readonly isPlaying?: boolean;
  /** The reader's answer to the prediction question. */
  readonly guess?: NodesServingClients | undefined;
}

export interface SplitBrainPlayer extends SplitBrainPlaybackState {
  readonly events: readonly SplitBrainEvent[];
  /** The length of the run in seconds. */
  readonly end: number;
  readonly guess: NodesServingClients | undefined;
  /** Pauses at a number of seconds since the fault. */
  readonly seek: (seconds: number) => void;
  /** Changes the run and plays it. A repair continues from the playback position. */
  readonly startRun: (change: Partial<SplitBrainRun>, guess?: NodesServingClients) => void;
  readonly playback: PlaybackCommands;
  readonly reset: () => void;
  readonly linkError: VNode | null;
}

/** Returns the events of a run, its length, and the times at which the step buttons stop. */
function timelineOf(run: SplitBrainRun) {
  const events = simulateSplitBrain(run);
  const end = splitBrainDurationOf(run);
  // The last step goes to the end, so that the timeline shows the result of the last event.
  const stops = [...new Set(events.map(({ at }) => at))].with(-1, end);
  return { events, end, stops };
}

/** Holds the run on display, and connects it to the playback buttons, the text and the URL. */
export function useSplitBrainRun(product: SplitBrainProductId): SplitBrainPlayer {
  const initialState = (): DisplayedRun => ({ run: parseSplitBrainRun(product), elapsed: 0 });
  const [displayed, setDisplayed] = useState(initialState);
  const { run, guess } = displayed;
  const { events, end, stops } = timelineOf(run);
  const elapsed = run.fault ? Math.min(displayed.elapsed, end) : 0;
  const isPlaying = displayed.isPlaying === true && run.fault !== null && elapsed < end;
  usePlaybackClock(isPlaying, FRAME_MS, (elapsedMs) =>
    setDisplayed((current) =>
      current.isPlaying
        ? { ...current, elapsed: current.elapsed + (end * elapsedMs) / RUN_MS }
        : current,
    ),
  );

  const startRun = (change: Partial<SplitBrainRun>, answer?: NodesServingClients): void => {
    const from = change.fault || change.choices ? 0 : elapsed;
    const next = { ...run, isRepaired: false, ...change };
    const start = prefersReducedMotion() ? Infinity : from;
    setDisplayed({ run: next, elapsed: start, isPlaying: true, guess: answer });
  };

  // Before the reader has chosen a fault, the playback buttons start a link failure.
  const seek = (to: number, shouldPlay = false): void =>
    setDisplayed({
      run: run.fault ? run : { ...run, fault: 'cut' },
      elapsed: to,
      guess,
      isPlaying: shouldPlay,
    });
  const previous = run.fault ? stops.findLast((at) => at < elapsed) : undefined;
  const next = run.fault ? stops.find((at) => at > elapsed) : 0;
  const playback: PlaybackCommands = {
    isPlaying,
    isOver: elapsed >= end,
    play: () =>
      prefersReducedMotion() ? seek(next ?? 0) : seek(elapsed < end ? elapsed : 0, true),
    pause: () => seek(elapsed),
    previous: previous === undefined ? null : () => seek(previous),
    next: next === undefined ? null : () => seek(next),
  };
  useFigure(product, {
    run: run.fault ? run : null,
    playback,
    save: () => () => setDisplayed({ ...displayed, isPlaying: false }),
    act: (text) => startRun(parseSplitBrainRun(product, text)),
    finish() {
      setDisplayed((current) => ({ ...current, elapsed: Infinity }));
      return isPlaying;
    },
    rewind: (text) => setDisplayed({ run: parseSplitBrainRun(product, text), elapsed: 0 }),
    show: (text) =>
      setDisplayed({
        run: parseSplitBrainRun(product, text ?? ''),
        elapsed: parseSplitBrainTime(text ?? '') ?? Infinity,
      }),
  });
  const linkError = useShareLink(
    product,
    (text) => parseSplitBrainShareLink(product, text),
    setDisplayed,
  );
  const commands = { startRun, seek, playback, reset: () => setDisplayed(initialState) };
  return { run, events, elapsed, end, guess, linkError, ...commands };
}
