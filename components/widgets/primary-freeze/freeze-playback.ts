import type { SimulationStore } from '#stores';
import { nextKeyEventTime } from '#widgets/primary-freeze/index.ts';
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';
import type { PlaybackCommands } from '../../shared/controls/PlaybackRow.tsx';

/** Takes one playback step, skipping events unrelated to the timeouts, such as vote counts. */
function stepToKeyEvent({ $view }: SimulationStore, step: () => void): void {
  let from: number;
  do {
    from = $view.get().cursor;
    step();
    const { narratedRun, cursor } = $view.get();
    if (nextKeyEventTime(narratedRun, cursor) <= cursor) return;
  } while ($view.get().cursor !== from);
}

/** Returns the playback commands. `restart` moves playback to the start of the selected freeze. */
export function createFreezePlaybackCommands(
  simulation: SimulationStore,
  isOver: boolean,
  restart: () => void,
): PlaybackCommands {
  const { narratedRun, cursor } = simulation.$view.get();
  const { firstActionAt } = narratedRun;
  const needsRestart = isOver || firstActionAt === null;
  const next = needsRestart ? restart : () => stepToKeyEvent(simulation, simulation.nextStep);
  const hasPrevious = firstActionAt !== null && cursor > firstActionAt;
  return {
    isPlaying: simulation.$playing.get(),
    play() {
      if (prefersReducedMotion()) return next();
      if (needsRestart) restart();
      simulation.play();
    },
    pause: simulation.pause,
    previous: hasPrevious ? () => stepToKeyEvent(simulation, simulation.previousStep) : null,
    next: isOver ? null : next,
  };
}
