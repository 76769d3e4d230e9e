import { formatAction, parseAction, sqlServerId, type Plan, type TimedAction } from '#model';
import { narrateRun, type NarratedRun } from '#presentation';

/** The freeze target: the whole server, the SQL Server process, or only its health check. */
export type FreezeTarget = 'machine' | 'process' | 'queries';

interface FreezeTargetDefinition {
  readonly label: string;
  /** The action verb that causes the freeze. */
  readonly verb: string;
  /** Returns the ID of the server, process or health check to freeze on the given node. */
  readonly targetIdOn: (node: string) => string;
}

export const FREEZE_TARGET_DEFINITIONS: Readonly<Record<FreezeTarget, FreezeTargetDefinition>> = {
  machine: { label: 'Server', verb: 'hang', targetIdOn: (node) => node },
  process: { label: 'SQL Server', verb: 'hang-service', targetIdOn: sqlServerId },
  queries: { label: 'Health check', verb: 'hang-check', targetIdOn: sqlServerId },
};

export const FREEZE_TARGETS = Object.keys(FREEZE_TARGET_DEFINITIONS) as readonly FreezeTarget[];

/** A temporary hang of the primary replica's server, SQL Server process or health check. */
export interface Freeze {
  readonly target: FreezeTarget;
  readonly seconds: number;
}

/** The default freeze is long enough for both the lease and the heartbeat threshold to expire. */
export const DEFAULT_FREEZE: Freeze = { target: 'machine', seconds: 25 };

export const MIN_FREEZE_SECONDS = 5;
/** The longest freeze that the search for thresholds tries. */
export const MAX_FREEZE_SECONDS = 60;

/** Returns the actions that freeze the primary at the start of the scenario and later resume it. */
export function freezeAndResumeActions(
  plan: Plan,
  { target, seconds }: Freeze,
): readonly TimedAction[] {
  const { verb, targetIdOn } = FREEZE_TARGET_DEFINITIONS[target];
  const at = plan.scenario.start + 1;
  const primary = targetIdOn(plan.mainGroup.owner);
  return [
    { at, action: parseAction(plan, `${verb} ${primary}`) },
    { at: at + Math.round(seconds * 1_000), action: parseAction(plan, `wake ${primary}`) },
  ];
}

export const simulateFreeze = (plan: Plan, freeze: Freeze): NarratedRun =>
  narrateRun({ plan, actions: freezeAndResumeActions(plan, freeze) });

/** Reads the freeze target and duration from a run's actions. Null if they are not a freeze. */
export function parseFreezeFromActions(plan: Plan, actions: readonly TimedAction[]): Freeze | null {
  const [first, last] = actions;
  if (!first || !last || actions.length > 2) return null;
  const seconds = (last.at - first.at) / 1_000;
  const formatActions = (list: readonly TimedAction[]): string =>
    list.map(({ action }) => formatAction(action)).join();
  const target = FREEZE_TARGETS.find(
    (candidate) =>
      formatActions(freezeAndResumeActions(plan, { target: candidate, seconds })) ===
      formatActions(actions),
  );
  return target ? { target, seconds } : null;
}
