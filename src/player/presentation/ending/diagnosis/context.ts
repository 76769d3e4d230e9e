import {
  verbOf,
  traitsOf,
  type Execution,
  type Instant,
  type SimulationEvent,
  type TimedAction,
} from '#model';
import { faultsIn, type Fault } from '../../recovery/faults.ts';
import { isRepairAction } from '../../recovery/repair-actions.ts';
import { withSiteFaults } from '../../recovery/sites.ts';
import { isOnline, situationAt, type Situation } from '../../recovery/trial.ts';

/** The present state, with the last action and what has happened since. */
export interface DiagnosisContext {
  readonly execution: Execution;
  readonly situation: Situation;
  readonly faults: readonly Fault[];
  /** The actions that the model has accepted so far, in order. */
  readonly actions: readonly TimedAction[];
  /** The events since the last action, including its own. */
  readonly recent: readonly SimulationEvent[];
  /** True if the last action responded to a fault or an outage, unlike a planned move. */
  readonly isRepair: boolean;
}

/** True for a repair, and false for a new fault or a routine operation such as a planned move. */
export function isResponseToFault(execution: Execution, { at, action }: TimedAction): boolean {
  if (!traitsOf(action).isPlannedOrResponse) return isRepairAction(action);
  const before = situationAt(execution, at - 1);
  return (
    !isOnline(before) ||
    faultsIn(before).some(({ repair }) => repair && verbOf(repair) === action.verb)
  );
}

/** True if the system is online and free of faults. */
export function isHealthyAt(execution: Execution, at: Instant): boolean {
  const situation = situationAt(execution, at);
  return isOnline(situation) && faultsIn(situation).length === 0;
}

/** Returns the actions since the system was last healthy. */
export function incidentActionsOf({
  execution,
  actions,
}: DiagnosisContext): readonly TimedAction[] {
  const first = actions.findLast(({ at }) => isHealthyAt(execution, at - 1));
  return actions.filter(({ at }) => at >= (first?.at ?? 0));
}

export function diagnosisContextAt(execution: Execution, at: Instant): DiagnosisContext {
  const situation = situationAt(execution, at);
  const actions = execution.run.actions
    .filter(
      (action) =>
        action.at <= at &&
        !execution.refusals.some(
          (refused) => refused.at === action.at && refused.action === action.action,
        ),
    )
    .toSorted((a, b) => a.at - b.at);
  const last = actions.at(-1);

  return {
    execution,
    situation,
    faults: withSiteFaults(situation.plan, faultsIn(situation)),
    actions,
    recent: situation.events.filter((event) => event.at >= (last?.at ?? 0)),
    isRepair: last !== undefined && isResponseToFault(execution, last),
  };
}
