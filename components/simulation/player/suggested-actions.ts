import { firstRecoveryActionFor } from '#presentation';
import type { ActionButton } from '#presentation';
import type { RunComparisonStore, SimulationStore } from '#stores';
import type { PlaybackButton } from './PlaybackControls.tsx';
import { continuePlayback, prefersReducedMotion } from './commands.ts';
import type { PlayerCommands } from './commands.ts';
import { hasChangedParameters } from './current-run-queries.ts';

interface SuggestionContext {
  readonly simulation: SimulationStore;
  readonly commands: PlayerCommands;
  readonly comparison: RunComparisonStore;
  /** The action that a wrapping widget suggests before a run starts and after it ends. */
  readonly suggestedAction: PlaybackButton | null;
}

/** The number of buttons that fit beside the step label on a phone. */
const MAX_SUGGESTIONS = 2;

const DAY_MS = 86_400_000;

/** Short button labels for recovery actions, by action verb. */
const RECOVERY_LABELS: Readonly<Record<string, string>> = {
  'accept-loss': 'Accept data loss',
  'activate-copy': 'Activate copy',
  'bring-online': 'Bring online',
  'fail-over': 'Fail over',
  'force-failover': 'Force failover',
  'leave-out': 'Exclude server',
  move: 'Move group',
  'remove-copy': 'Remove copy',
  'restore-backup': 'Restore backup',
};

/** The longest action label that fits beside another button on a phone, in characters. */
const MAX_LABEL_LENGTH = 20;

/** Returns the button that performs a recovery action. */
function recoveryButton({ action, label }: ActionButton, { act }: PlayerCommands): PlaybackButton {
  const ownLabel = label.length <= MAX_LABEL_LENGTH ? label : 'Fix the fault';
  return {
    label: RECOVERY_LABELS[action.split(' ')[0] ?? ''] ?? ownLabel,
    onClick: () => act(action),
  };
}

/** Returns the button that skips ahead in an unresolved outage, until a week has passed. */
function waitButton({ $view, waitLonger }: SimulationStore): PlaybackButton | null {
  const { cursor, narratedRun } = $view.get();
  const waited = cursor - (narratedRun.firstActionAt ?? cursor);
  if (waited >= 7 * DAY_MS) return null;
  return { label: waited < DAY_MS ? 'Wait a day' : 'Wait a week', onClick: waitLonger };
}

/** Returns the actions that apply at the playback position, the most important one first. */
function actionsAtPlaybackPosition(context: SuggestionContext): readonly (PlaybackButton | null)[] {
  const { simulation, commands, comparison, suggestedAction } = context;
  const { cursor, frame, narratedRun } = simulation.$view.get();
  const { execution, firstActionAt, isEndless, end } = narratedRun;
  const event = frame.moment?.asks && execution.occurrences[frame.moment.id];
  if (event && event.kind === 'purge-noticed')
    return [
      { label: 'Suspend copy', onClick: () => commands.act(`suspend-copy ${event.values.group}`) },
      { label: 'Do nothing', onClick: () => simulation.nextStep(prefersReducedMotion()) },
    ];
  const recovery = isEndless && cursor >= execution.steadyAt && firstRecoveryActionFor(execution);
  if (recovery)
    return [suggestedAction ?? recoveryButton(recovery, commands), waitButton(simulation)];
  const guess = simulation.$guess.get();
  if (guess?.isPending)
    return [{ label: 'Skip to the result', onClick: () => simulation.seek(guess.skipTo) }];
  if (firstActionAt === null) return [suggestedAction];
  if (cursor < end) return [];
  return [
    suggestedAction ??
      (comparison.canOpen() ? { label: 'Compare runs', onClick: comparison.open } : null),
  ];
}

/** Returns the buttons that the player offers only at certain times, such as a recovery action. */
export function suggestedActionsFor(context: SuggestionContext): readonly PlaybackButton[] {
  const { simulation } = context;
  const undo = (): void => {
    simulation.restoreParameters();
    if (simulation.$view.get().narratedRun.firstActionAt !== null) continuePlayback(simulation);
  };
  return [
    hasChangedParameters(simulation) ? { label: 'Undo change', onClick: undo } : null,
    ...actionsAtPlaybackPosition(context),
  ]
    .filter((button) => button !== null)
    .slice(0, MAX_SUGGESTIONS);
}
