import type { SimulationStore } from '#stores';
import type { PlaybackCommands } from '../../widget-controls/PlaybackRow.tsx';
import { continuePlayback } from './commands.ts';
import { prefersReducedMotion } from '../../reduced-motion.ts';

/** Returns the commands of the playback row. Before the first action, Play shows normal operation. */
export function playbackCommandsFor(simulation: SimulationStore): PlaybackCommands {
  const { cursor, narratedRun } = simulation.$view.get();
  const { firstActionAt, end } = narratedRun;
  const hasRun = firstActionAt !== null;
  const isOver = hasRun && cursor >= end;
  return {
    isPlaying: simulation.$playing.get(),
    isOver,
    play() {
      if (!hasRun) return simulation.play();
      // Seeking also clears the message about a refused action, which would prevent playback.
      simulation.seek(isOver ? firstActionAt : cursor);
      continuePlayback(simulation);
    },
    pause: simulation.pause,
    previous: hasRun ? () => simulation.previousStep(prefersReducedMotion()) : null,
    next: hasRun && !isOver ? () => simulation.nextStep(prefersReducedMotion()) : null,
  };
}
