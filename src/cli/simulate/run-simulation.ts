import {
  actionsOfScriptedRun,
  endOf,
  execute,
  LIMITS,
  planOf,
  type Instant,
  type ParameterName,
  type Plan,
  type Scenario,
  type TimedAction,
  type ScriptedRun,
} from '#model';
import { didYouMean, findParameterConflicts, parseTimedActionWithHints } from '#model/schema';
import {
  brokenInvariants,
  checkExpectations,
  NarratedRun,
  type ExpectationResult,
} from '#presentation';
import { readOption, UsageError } from './arguments.ts';
import { findScenario } from './find-scenario.ts';
import type { SimulateOptions, TimeOption } from './options.ts';

/** A run started from the command line, with the results of its checks. */
export interface SimulationResult {
  readonly run: NarratedRun;
  /** The times at which to print the state, in the order requested. */
  readonly snapshotTimes: readonly Instant[];
  /** True if --until sets the end of the printed run. */
  readonly hasTimeLimit: boolean;
  /** The scripted run (the scenario's `try` entry) that was executed, if any. */
  readonly scriptedRun: ScriptedRun | undefined;
  readonly expectations: readonly ExpectationResult[];
  readonly invariantViolations: readonly { readonly at: Instant; readonly message: string }[];
}

function loadWithOverrides(options: SimulateOptions, folders: readonly string[]): Scenario {
  const { profile, parameters, seed } = options;
  const baseScenario = findScenario(options.scenario, folders, { profile });
  const overriddenNames = Object.keys(parameters) as ParameterName[];
  if (overriddenNames.length === 0) return { ...baseScenario, seed: seed ?? baseScenario.seed };
  const [conflict] = findParameterConflicts(
    { ...baseScenario.parameters, ...parameters },
    overriddenNames,
  );
  if (conflict) throw new UsageError(`--set: ${conflict.message}`);
  const overridden = findScenario(options.scenario, folders, { profile, parameters });
  return { ...overridden, seed: seed ?? overridden.seed };
}

function findScriptedRun(
  { id, tries }: Scenario,
  { scriptedRun, actions }: SimulateOptions,
): ScriptedRun | undefined {
  if (scriptedRun === undefined) return actions.length === 0 ? tries[0] : undefined;
  const found = tries.find((candidate) => candidate.id === scriptedRun);
  if (found) return found;
  const names = tries.map((candidate) => candidate.id);
  throw new UsageError(
    `scenario "${id}" has no "try" entry named "${scriptedRun}"; ${didYouMean(scriptedRun, names)}`,
  );
}

function readAction(plan: Plan, text: string): TimedAction {
  const { after, action } = readOption('--do', () => parseTimedActionWithHints(plan, text));
  if (after <= LIMITS.longestRun) return { at: after, action };
  throw new UsageError(`--do "${text}": a run can last at most 11 years; choose an earlier time`);
}

/** Runs the requested simulation. Throws a UsageError or a scenario error for invalid input. */
export function runRequestedSimulation(
  options: SimulateOptions,
  folders: readonly string[],
): SimulationResult {
  const scenario = loadWithOverrides(options, folders);
  const plan = planOf(scenario);
  const scriptedRun = findScriptedRun(scenario, options);
  const extraActions = options.actions.map((text) => readAction(plan, text));
  const actions = [
    ...(scriptedRun ? actionsOfScriptedRun(plan, scriptedRun) : []),
    ...extraActions,
  ].sort((a, b) => a.at - b.at);
  const instantOf = ({ at, isRelativeToFirstAction }: TimeOption): Instant =>
    isRelativeToFirstAction ? at + (actions[0]?.at ?? scenario.start) : at;
  const until = options.until && instantOf(options.until);
  const execution = execute({ plan, actions }, until);
  const shouldCheckExpectations = scriptedRun !== undefined && extraActions.length === 0;
  // Check expected results against the full run, even if --until shortens the printed output.
  const fullExecution = until === undefined ? execution : execute({ plan, actions });
  return {
    run: new NarratedRun(execution, until ?? endOf(execution)),
    snapshotTimes: options.snapshotTimes.map(instantOf),
    hasTimeLimit: until !== undefined,
    scriptedRun,
    expectations: shouldCheckExpectations ? checkExpectations(fullExecution, scriptedRun) : [],
    invariantViolations: brokenInvariants(execution),
  };
}
