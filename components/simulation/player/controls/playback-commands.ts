import type { SimulationStore } from '#stores';
import type { PlaybackCommands } from '../../../shared/controls/PlaybackRow.tsx';
import { $isAnimationOn, setAnimationOn } from '../../../browser/animation.ts';
import { useStore } from '../../../shared/rendering/use-store.ts';
import { playToEnding } from '../commands.ts';
import { prefersReducedMotion } from '../../../browser/reduced-motion.ts';

/** Returns the commands of the playback row. Before the first action, Play calls `playAtRest`. */
export function playbackCommandsFor(
  simulation: SimulationStore,
  playAtRest: () => void = simulation.play,
): PlaybackCommands {
  const { cursor, episode } = simulation.$view.get();
  const hasRun = episode !== null;
  const isOver = hasRun && cursor >= episode.end;
  return {
    isPlaying: simulation.$playing.get(),
    isOver,
    play() {
      if (!hasRun) return playAtRest();
      // Without motion, a replay would return straight to the ending.
      if (isOver && prefersReducedMotion()) simulation.explainFromStart(true);
      else playToEnding(simulation);
    },
    pause: simulation.pause,
    previous: hasRun ? () => simulation.previousStep(prefersReducedMotion()) : null,
    next: hasRun && !isOver ? () => simulation.nextStep(prefersReducedMotion()) : null,
  };
}

/** Returns the round button's commands at rest. With reduced motion, Play shows normal operation. */
export function useAnimationCommands(
  simulation: SimulationStore,
  ready: boolean,
): PlaybackCommands {
  const isOn = useStore($isAnimationOn);
  return {
    isIdle: true,
    // The server knows nothing of the reader's preferences.
    isPlaying: !ready || simulation.$playing.get() || (isOn && !prefersReducedMotion()),
    play: () => (prefersReducedMotion() ? simulation.play() : setAnimationOn(true)),
    pause() {
      simulation.pause();
      setAnimationOn(false);
    },
    previous: null,
    next: null,
  };
}
