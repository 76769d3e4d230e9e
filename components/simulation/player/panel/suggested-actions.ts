// The buttons that the narration offers only at certain times.
import { DAY } from '#model';
import type { Ending, NextStep } from '#presentation';
import type { SimulationStore } from '#stores';
import { prefersReducedMotion } from '../../../browser/reduced-motion.ts';
import { continuePlayback } from '../commands.ts';
import { hasChangedParameters } from '../current-run-queries.ts';
import type { NarrationProps, SuggestedAction } from './narration-props.ts';

export const stepAction = (step: NextStep, simulation: SimulationStore): SuggestedAction => ({
  ...step,
  startsPlayback: true,
  onClick() {
    simulation.takeStep(step);
    continuePlayback(simulation);
  },
});

/** Skips ahead in an unresolved outage, until a week has passed. */
function waitAction({ $view, waitLonger }: SimulationStore): SuggestedAction | null {
  const { cursor, narratedRun } = $view.get();
  const waited = cursor - (narratedRun.firstActionAt ?? cursor);
  if (!narratedRun.staysDown || waited >= 7 * DAY) return null;
  return { label: waited < DAY ? 'Wait a day' : 'Wait a week', onClick: waitLonger };
}

export function undoAction(simulation: SimulationStore): SuggestedAction | null {
  const onClick = (): void => {
    simulation.restoreParameters();
    if (simulation.$view.get().episode) continuePlayback(simulation);
  };
  const startsPlayback = simulation.$view.get().episode !== null;
  return hasChangedParameters(simulation)
    ? { label: 'Undo change', startsPlayback, onClick }
    : null;
}

export function skipAction({ simulation, view }: NarrationProps): SuggestedAction {
  const hasSeenEnding = view.seenUntil >= (view.episode?.until ?? Infinity);
  return {
    label: hasSeenEnding ? 'Back to the result' : 'Skip to the result',
    onClick: simulation.skipToEnding,
  };
}

interface EndingActions {
  readonly main: SuggestedAction | null;
  /** A second repair. It is left out if the page's own action has replaced the first. */
  readonly alternative: SuggestedAction | null;
  /** Continue, if it is the only other choice. */
  readonly resume: SuggestedAction | null;
}

export function endingActionsOf(
  { simulation, view, menu, suggestedAction }: NarrationProps,
  { next, alternative, canContinue }: Ending,
): EndingActions {
  const hasMore = canContinue && view.cursor < (view.episode?.end ?? 0);
  const chooseAgain = (): void => {
    simulation.startOver();
    menu.toggle('actions');
  };
  const main =
    suggestedAction ??
    (next && (next.startsOver ? { ...next, onClick: chooseAgain } : stepAction(next, simulation)));
  const resume = hasMore
    ? { label: 'Continue', startsPlayback: true, onClick: () => continuePlayback(simulation) }
    : null;
  const second = alternative && !suggestedAction ? stepAction(alternative, simulation) : null;
  return { main: main ?? resume, alternative: second, resume: main && !second ? resume : null };
}

/** Returns the other ways to explore a run that has ended. */
export function furtherActionsOf({
  simulation,
  comparison,
}: NarrationProps): readonly (SuggestedAction | null)[] {
  return [
    {
      label: 'Explain each step',
      onClick: () => simulation.explainFromStart(prefersReducedMotion()),
    },
    comparison?.canOpen() ? { label: 'Compare runs', onClick: comparison.open } : null,
    waitAction(simulation),
  ];
}
