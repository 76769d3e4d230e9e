import { worldAt, type Execution, type Instant } from '#model';
import { componentMenusOf, narrateRun, type Frame, type ActionButton } from '#presentation';

export function frameOfExecution(execution: Execution, at: Instant): Frame {
  return narrateRun(execution.run).frameAt(at);
}

/** Returns the actions in a component's menu at an instant, or in all menus if none is specified. */
export function menuActionsAt(
  execution: Execution,
  at: Instant,
  part?: string,
): readonly ActionButton[] {
  const { plan } = execution.run;
  return componentMenusOf(plan, worldAt(execution, at), at)
    .filter(({ id }) => part === undefined || id === part)
    .flatMap(({ buttons }) => buttons);
}
