import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import {
  initialQuorumRun,
  parseQuorumRun,
  runEndingInState,
  runQuorumActionSequence,
  stateOfRun,
  type QuorumDesign,
  type QuorumPrediction,
  type QuorumRun,
  type QuorumState,
} from '#widgets/quorum-votes/index.ts';
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';
import { usePlaybackClock } from '../../shared/controls/use-playback-clock.ts';
import { useFigure } from '../../shared/controls/use-figure.ts';
import { useShareLink } from '../../shared/controls/use-share-link.tsx';
import type { PlaybackCommands } from '../../shared/controls/PlaybackRow.tsx';

/** The time for which playback shows each step. */
const STEP_MS = 1_500;

/** Flags of the run on display. Any change to the run clears them. */
interface RunFlags {
  /** The reader's answer to the prediction question. */
  readonly guess?: QuorumPrediction | undefined;
  readonly hasStepped?: boolean;
  readonly isPlaying?: boolean;
  readonly isPaused?: boolean;
}

interface QuorumPlayer {
  readonly run: QuorumRun;
  /** True until the run or its cluster changes. Stepping back to the start does not restore it. */
  readonly isAtRest: boolean;
  readonly isPaused: boolean;
  /** The state at the playback position. */
  readonly quorumState: QuorumState;
  readonly guess: QuorumPrediction | undefined;
  readonly show: (run: QuorumRun, flags?: RunFlags) => void;
  readonly playback: PlaybackCommands;
  readonly linkError: VNode | null;
}

/** Holds the run on display, and connects it to the playback buttons, the text and the URL. */
export function useQuorumRun(id: string, design: QuorumDesign): QuorumPlayer {
  const [{ run, guess, hasStepped, isPlaying = false, isPaused = false }, setShown] = useState<
    RunFlags & { readonly run: QuorumRun }
  >(() => ({ run: initialQuorumRun(design) }));
  const show = (next: QuorumRun, flags: RunFlags = {}): void => setShown({ run: next, ...flags });
  usePlaybackClock(isPlaying, STEP_MS, () => {
    const step = run.step + 1;
    if (isPlaying) show({ ...run, step }, { isPlaying: step < run.actions.length });
  });
  const isOver = run.step === run.actions.length;
  const playback: PlaybackCommands = {
    isPlaying,
    play() {
      const step = isOver ? 0 : run.step + 1;
      show({ ...run, step }, { isPlaying: step < run.actions.length && !prefersReducedMotion() });
    },
    pause: () => show(run, { isPaused: isPlaying }),
    previous:
      run.step > 0 ? () => show({ ...run, step: run.step - 1 }, { hasStepped: true }) : null,
    next: isOver ? null : () => show({ ...run, step: run.step + 1 }),
  };
  useFigure(id, {
    run: run.step === 0 ? null : run,
    playback,
    save: () => () => show(run),
    rewind(text) {
      const named = runEndingInState(runQuorumActionSequence(text));
      show(named.step > 0 ? { ...named, step: named.step - 1 } : initialQuorumRun(design));
    },
    show: (text) =>
      show(text ? runEndingInState(runQuorumActionSequence(text)) : initialQuorumRun(design)),
  });
  const linkError = useShareLink(id, parseQuorumRun, show);
  const quorumState = useMemo(() => stateOfRun(run), [run]);
  const isAtRest = run.design === design && run.step === 0 && !isPlaying && !hasStepped;
  return { run, isAtRest, isPaused, quorumState, guess, show, playback, linkError };
}
