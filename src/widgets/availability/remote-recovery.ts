import type { Plan } from '#model';
import { labelledActionOf, type LabelledAction } from './failure-modes.ts';
import type { SteadyState } from './steady-state.ts';

/** Lists the recovery actions that an administrator can take remotely, in order of preference. */
export function remoteRecoveryActionsOf(plan: Plan): readonly LabelledAction[] {
  const { mainGroup, databases, storageGroups } = plan;
  return [
    labelledActionOf('bring-online', mainGroup.id),
    ...storageGroups.map(({ id }) => labelledActionOf('activate-copy', id)),
    ...databases.map(({ id }) => labelledActionOf('restore-backup', id)),
    // Moving the group helps if two mailbox servers have ended up on the same node.
    labelledActionOf('move', mainGroup.id),
  ];
}

/** Returns the first recovery action that improves availability, or undefined if none does. */
export function findFirstEffectiveRecoveryAction(
  state: SteadyState,
  recoveryActions: readonly LabelledAction[],
): LabelledAction | undefined {
  if (state.serviceLevel === 2) return undefined;
  return recoveryActions.find(
    (labelledAction) =>
      (state.transitionFor(labelledAction, 0)?.next.serviceLevel ?? 0) > state.serviceLevel,
  );
}
