import { summariseRecoveryCost } from '#presentation';
import type { Recovery } from '#presentation';
import type { RunComparisonStore, SimulationStore } from '#stores';
import { continuePlayback } from './commands.ts';
import { prefersReducedMotion } from '../../reduced-motion.ts';
import type { PlayerCommands } from './commands.ts';
import { hasChangedParameters, pendingRecoveryOf } from './current-run-queries.ts';

/** An action that the player offers only at certain times. */
export interface SuggestedAction {
  readonly label: string;
  /** The end of the label, which a narrow player shows only to screen readers. */
  readonly labelEnd?: string;
  /** The time and data that the action costs. */
  readonly cost?: string;
  /** True if the run waits for this action. It is then the player's most prominent button. */
  readonly isDecision?: boolean;
  readonly onClick: () => void;
}

interface SuggestionContext {
  readonly simulation: SimulationStore;
  readonly commands: PlayerCommands;
  readonly comparison: RunComparisonStore;
  /** The action that a wrapping widget suggests before a run starts and after it ends. */
  readonly suggestedAction: SuggestedAction | null;
}

const DAY_MS = 86_400_000;

/** Returns the button that performs the next action of a recovery. */
function recoveryButton(recovery: Recovery, { act }: PlayerCommands): SuggestedAction {
  const [{ action, label }] = recovery.actions;
  return { label, cost: summariseRecoveryCost(recovery), onClick: () => act(action) };
}

/** Returns the button that skips ahead in an unresolved outage, until a week has passed. */
function waitButton({ $view, waitLonger }: SimulationStore): SuggestedAction | null {
  const { cursor, narratedRun } = $view.get();
  const waited = cursor - (narratedRun.firstActionAt ?? cursor);
  if (waited >= 7 * DAY_MS) return null;
  return { label: waited < DAY_MS ? 'Wait a day' : 'Wait a week', onClick: waitLonger };
}

/** Returns the actions that apply at the playback position, the most important one first. */
function actionsAtPlaybackPosition(
  context: SuggestionContext,
): readonly (SuggestedAction | null)[] {
  const { simulation, commands, comparison, suggestedAction } = context;
  const { cursor, frame, narratedRun } = simulation.$view.get();
  const { execution, firstActionAt, end } = narratedRun;
  const event = frame.moment?.asks && execution.occurrences[frame.moment.id];
  if (event && event.kind === 'purge-noticed')
    return [
      {
        label: 'Suspend copy',
        isDecision: true,
        onClick: () => commands.act(`suspend-copy ${event.values.group}`),
      },
      { label: 'Do nothing', onClick: () => simulation.nextStep(prefersReducedMotion()) },
    ];
  const recovery = pendingRecoveryOf(simulation.$view.get());
  if (recovery)
    return [
      { ...(suggestedAction ?? recoveryButton(recovery, commands)), isDecision: true },
      waitButton(simulation),
    ];
  const guess = simulation.$guess.get();
  if (guess?.isPending)
    return [
      { label: 'Skip', labelEnd: 'to the result', onClick: () => simulation.seek(guess.resultAt) },
    ];
  if (firstActionAt === null) return [suggestedAction];
  if (cursor < end) return [];
  return [
    suggestedAction ??
      (comparison.canOpen() ? { label: 'Compare runs', onClick: comparison.open } : null),
  ];
}

/** Returns the buttons that the player offers only at certain times, such as a recovery action. */
export function suggestedActionsFor(context: SuggestionContext): readonly SuggestedAction[] {
  const { simulation } = context;
  const undo = (): void => {
    simulation.restoreParameters();
    if (simulation.$view.get().narratedRun.firstActionAt !== null) continuePlayback(simulation);
  };
  return [
    hasChangedParameters(simulation) ? { label: 'Undo change', onClick: undo } : null,
    ...actionsAtPlaybackPosition(context),
  ].filter((button) => button !== null);
}
