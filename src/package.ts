/**
 * The public API of `pull-the-plug`: runs simulations and describes their results. It reads no files, so it works in
 * any JavaScript runtime. `pull-the-plug/scenarios` loads the built-in scenarios.
 */
import { withDefaults, planOf as prepare, type Plan, type Scenario } from '#model';
import { parametersWith } from '#model/parameters';

export {
  ActionError,
  DurationError,
  endOf,
  execute,
  formatAction,
  formatDuration,
  parseAction,
  parseDuration,
  parseTimedAction,
  RunLimitError,
  worldAt,
} from '#model';
export type {
  Action,
  EventId,
  EventKind,
  EventOf,
  Execution,
  Parameters,
  Plan,
  Run,
  Scenario,
  Sentence,
  SimulationEvent,
  TimedAction,
  World,
} from '#model';
export { checkScenario } from '#model/schema';
export { outcomeOf, ownerOf, sentenceFor, serviceOf, transcriptOf } from '#presentation';
export type { Outcome, ServiceStatus, TranscriptLine } from '#presentation';

/** Prepares a scenario for `execute`. A scenario saved by an earlier release gets defaults for newer keys. */
export function planOf(scenario: Scenario): Plan {
  const parameters = parametersWith(scenario.parameters, scenario.profile);
  return prepare(withDefaults({ ...scenario, parameters }));
}
