import { loadScenarios } from '#authoring/scenarios/load.ts';
import { formatAction } from '#model';
import {
  buildSimulateShellCommand,
  buildShareLinkFragment,
  finalOutcomeOfRun,
  sentenceFor,
  runSnapshotAt,
} from '#presentation';
import { catchInputErrors, type CommandResult } from '../command-result.ts';
import { finalClusterStateOf } from './final-state.ts';
import { parseSimulateRequest, simulateUsage, type SimulateOptions } from './options.ts';
import { runRequestedSimulation, type SimulationResult } from './run-simulation.ts';
import { formatRunAsSummary } from './summary-output.ts';
import { formatRunAsText } from './text-output.ts';

/** Formats a run as JSON. Times are in milliseconds from the start of the scenario. */
function formatRunAsJson(simulation: SimulationResult): string {
  const { run, snapshotTimes } = simulation;
  const { plan, execution } = run;
  const { id, version, profile, seed, parameters } = plan.scenario;
  const data = {
    scenario: id,
    version,
    profile,
    seed,
    parameters,
    actions: execution.run.actions.map(({ at, action }) => ({ at, action: formatAction(action) })),
    refusals: execution.refusals.map(({ at, action, reason }) => ({
      at,
      action: formatAction(action),
      reason: reason.text,
    })),
    occurrences: execution.occurrences.map((event) => ({
      id: event.id,
      at: event.at,
      kind: event.kind,
      subject: event.subject,
      because: event.because,
      rule: event.rule,
      values: event.values,
      ...sentenceFor(plan, event),
    })),
    outcome: finalOutcomeOfRun(run),
    ...(snapshotTimes.length > 0 && {
      readings: snapshotTimes.map((at) => runSnapshotAt(execution, at)),
    }),
    end: finalClusterStateOf(simulation),
  };
  return JSON.stringify(data, null, 2);
}

function formatRun(
  simulation: SimulationResult,
  { json, summary }: SimulateOptions,
  columns: number,
): string {
  if (json) return formatRunAsJson(simulation);
  return summary ? formatRunAsSummary(simulation, columns) : formatRunAsText(simulation, columns);
}

interface CommandContext {
  /** The command as the user typed it, such as `npm run --silent simulate --`. */
  readonly command: string;
  /** The folders to search for a scenario file, in order. */
  readonly folders: readonly string[];
  /** The width of the output in characters. Defaults to that of the terminal. */
  readonly columns?: number;
}

function formatScenarioList(): string {
  const scenarios = loadScenarios();
  const allScriptedRuns = scenarios.flatMap((scenario) => scenario.tries);
  const idWidths = [...scenarios, ...allScriptedRuns].map(({ id }) => id.length + 2);
  const width = Math.max(...idWidths);
  const rows = scenarios.flatMap(({ id, title, tries: scriptedRuns }) => [
    [id, title],
    ...scriptedRuns.map((scriptedRun) => [`  ${scriptedRun.id}`, `  ${scriptedRun.label}`]),
  ]);
  return rows.map(([id = '', title = '']) => `${id.padEnd(width)}  ${title}`).join('\n');
}

/** Describes failed expectations and violated invariants, with a way to reproduce each violation. */
export function describeRunFailures({
  expectations,
  invariantViolations,
  run: narratedRun,
}: SimulationResult): string[] {
  const { id, seed } = narratedRun.plan.scenario;
  const { run } = narratedRun.execution;
  return [
    ...expectations
      .filter(({ holds }) => !holds)
      .map(({ expected, found }) => `${id}: expected ${expected}, but the result was ${found}`),
    ...invariantViolations.flatMap(({ at, message }) => [
      `${id}: invariant violated at ${at} ms (seed ${seed}): ${message}`,
      `  ${buildSimulateShellCommand(run)}`,
      `  ${buildShareLinkFragment(run, at)}`,
    ]),
  ];
}

function handleRequest(
  args: readonly string[],
  { command, folders, columns = process.stdout.columns ?? 120 }: CommandContext,
): CommandResult {
  const request = parseSimulateRequest(args);
  if (request.type === 'help') return { code: 0, output: simulateUsage(command), errorOutput: '' };
  if (request.type === 'list') return { code: 0, output: formatScenarioList(), errorOutput: '' };
  const simulation = runRequestedSimulation(request.options, folders);
  const failures = describeRunFailures(simulation);
  return {
    code: failures.length > 0 ? 1 : 0,
    output: formatRun(simulation, request.options, columns),
    errorOutput: failures.join('\n'),
  };
}

/** Implements `npm run simulate`. Returns the output and exit code instead of printing them. */
export function runSimulateCommand(
  args: readonly string[],
  context: CommandContext,
): CommandResult {
  return catchInputErrors(() => handleRequest(args, context));
}
