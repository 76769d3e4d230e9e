import { INITIAL_EVENT_ID } from '../../core/kernel/value-with-cause.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { Subsystem } from '../../subsystem.ts';
import { startFaultActions } from './actions.ts';
import type { StartFault } from './state.ts';

/** Returns the start faults that the scenario gives a resource, on the listed nodes or on all. */
function initialStartFaultsOf({ id: part, refuses }: ResolvedResource): readonly StartFault[] {
  if (!refuses) return [];
  const { reason, on } = refuses;
  const affectedNodes = on.length > 0 ? on : [null];
  return affectedNodes.map((onlyOnNode) => ({
    part,
    reason,
    onlyOnNode,
    cause: INITIAL_EVENT_ID,
    isRevealed: false,
  }));
}

/** The subsystem for latent faults that appear only when a component next starts. */
export const startFaultSubsystem: Subsystem = {
  state: ({ allResources }) => ({ startFaults: allResources.flatMap(initialStartFaultsOf) }),
  actions: startFaultActions,
};
