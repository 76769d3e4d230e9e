import type { SimulationStore } from '#stores';
import { prefersReducedMotion } from '../../reduced-motion.ts';

/** The commands that a reader can issue from the text, the diagram or the action list. */
export type PlayerCommands = Pick<
  SimulationStore,
  'act' | 'addScriptedRun' | 'playScriptedRun' | 'changeParameter'
>;

/** Starts playback after an accepted action. With reduced motion, it advances one step instead. */
export function continuePlayback({ $view, nextStep, play }: SimulationStore): void {
  if ($view.get().refusal !== '') return;
  if (prefersReducedMotion()) nextStep(true);
  else play();
}

/** Wraps the simulation's commands so that each one also starts playback. */
export function createPlayerCommands(simulation: SimulationStore): PlayerCommands {
  return {
    act(action) {
      simulation.act(action);
      continuePlayback(simulation);
    },
    addScriptedRun(id) {
      simulation.addScriptedRun(id);
      continuePlayback(simulation);
    },
    playScriptedRun(id) {
      simulation.playScriptedRun(id);
      continuePlayback(simulation);
    },
    changeParameter(name, value) {
      simulation.changeParameter(name, value);
      continuePlayback(simulation);
    },
  };
}
