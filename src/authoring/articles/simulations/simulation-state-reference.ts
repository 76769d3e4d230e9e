import {
  ActionError,
  formatAction,
  parseAction,
  planOf,
  RunLimitError,
  type Instant,
  type Plan,
} from '#model';
import { parseTimedActionWithHints } from '#model/schema';
import {
  buildShareLinkFragment,
  describeElapsedTime,
  eventThatDecidedOutcome,
  type Frame,
  type NarratedRun,
} from '#presentation';
import { catchErrorMessage, type Problem } from '../../problems.ts';
import { describeRefusedActions } from '../../refused-actions.ts';
import { attentionProblems } from './attention.ts';
import type { MdxComponentUsage } from '../mdx-component-usages.ts';
import {
  executeReferencedRun,
  loadReferencedScenario,
  runTimedActions,
  startsWithAction,
  type ScriptedRunReference,
} from './run-reference.ts';
import { parseTimeAfterFirstAction, timeAttributeProblems } from './static-figures.ts';

/** Waits for the clients, so that the diagram does not show an online service with no users. */
function endOfFirstOutage({ plan, execution: { occurrences: events } }: NarratedRun): Instant {
  const event =
    events.find(({ kind }) => kind === 'clients-reconnected') ??
    events.find(({ kind }) => kind === 'service-restored');
  if (event) return event.at;
  throw new Error(
    `at="recovered" needs an outage that ends, but this run of scenario "${plan.scenario.id}" has none; use "end" or a time such as "25s"`,
  );
}

/** The values of the `at` attribute that are not times. */
const NAMED_MOMENTS = new Map<string, (run: NarratedRun) => Instant>([
  ['end', (run) => run.end],
  ['recovered', endOfFirstOutage],
]);

/** A state that the article text describes. Without `run` and `do`, it is the initial state. */
export interface SimulationStateReference extends ScriptedRunReference {
  /** Timed actions separated by commas, which are used if there is no scripted run. */
  readonly do?: string | undefined;
  /** A time after the first action, or a name. Defaults to the event that decides the run. */
  readonly at?: string | undefined;
}

/** Splits `0s hang SQL1, 8s wake SQL1` into its timed actions. */
export const timedActionsOf = (text: string | undefined): string[] => text?.split(/,\s+/) ?? [];

function runOf(state: SimulationStateReference): NarratedRun {
  if (state.run !== undefined) return executeReferencedRun(state).run;
  const plan = planOf(loadReferencedScenario(state));
  return runTimedActions(plan, timedActionsOf(state.do));
}

function instantOf(run: NarratedRun, at: string | undefined): Instant {
  const start = run.firstActionAt ?? run.plan.scenario.start;
  if (at !== undefined)
    return NAMED_MOMENTS.get(at)?.(run) ?? start + parseTimeAfterFirstAction(at);
  return run.firstActionAt === null ? start : (eventThatDecidedOutcome(run)?.at ?? start);
}

/** Returns the run and the instant that a state refers to. */
export function resolveSimulationState(state: SimulationStateReference): {
  run: NarratedRun;
  at: Instant;
} {
  const run = runOf(state);
  return { run, at: instantOf(run, state.at) };
}

/** Returns the URL fragment that opens the simulation in the given state. */
export function linkToSimulationState(state: SimulationStateReference): string {
  const { run, at } = resolveSimulationState(state);
  return buildShareLinkFragment(run.execution.run, at);
}

/** Returns the diagram frame of a state that the text names, and the time since any first action. */
export function frameOfSimulationState(state: SimulationStateReference): {
  frame: Frame;
  time: string | undefined;
} {
  const { run, at } = resolveSimulationState(state);
  const time = run.firstActionAt === null ? undefined : describeElapsedTime(at, run.firstActionAt);
  return { frame: run.frameAt(at), time };
}

function timedActionProblems({ attributes }: MdxComponentUsage, plan: Plan | null): Problem[] {
  const { do: actions, run } = attributes;
  if (!actions || !plan) return [];
  if (run)
    return [
      {
        ...actions.location,
        message: 'the "run" and "do" attributes cannot be used together; remove one of them',
      },
    ];
  return timedActionsOf(actions.value).flatMap((text) => {
    const message = catchErrorMessage(() => parseTimedActionWithHints(plan, text), ActionError);
    return message ? [{ ...actions.location, message }] : [];
  });
}

function playProblems({ attributes }: MdxComponentUsage, plan: Plan | null): Problem[] {
  const { play, run, do: actions } = attributes;
  if (!play) return [];
  const problem = (message: string): Problem[] => [{ ...play.location, message }];
  if (run ?? actions)
    return problem(
      `"play" shows normal operation, which has no actions; remove "play" or "${run ? 'run' : 'do'}"`,
    );
  return plan?.copies.length === 0
    ? problem(`scenario "${plan.scenario.id}" has no passive copy to ship logs to; remove "play"`)
    : [];
}

/** Checks the attributes that say what a `<Do>` or `<Show>` displays. */
export function stateReferenceProblems(use: MdxComponentUsage, plan: Plan | null): Problem[] {
  const { at } = use.attributes;
  const isDuration = at !== undefined && !NAMED_MOMENTS.has(at.value);
  return [
    ...timedActionProblems(use, plan),
    ...(isDuration ? timeAttributeProblems(at) : []),
    ...playProblems(use, plan),
    ...attentionProblems(use, plan),
  ];
}

/** Reports refused and endless actions in a valid `<Do>` or `<Show>` that does not name a scripted run. */
export function refusedActionProblems({ attributes }: MdxComponentUsage, plan: Plan): Problem[] {
  const { action, do: actions, run } = attributes;
  const attribute = action ?? actions;
  if (run || !attribute) return [];
  const timedActions = action
    ? [`0s ${formatAction(parseAction(plan, action.value))}`]
    : timedActionsOf(attribute.value);
  const { location } = attribute;
  try {
    const { execution } = runTimedActions(plan, timedActions);
    // A button whose action is refused does not do what its words say.
    const isWarning = !action || execution.refusals.length === 0;
    return describeRefusedActions(execution).map(({ message }) => ({
      ...location,
      message,
      isWarning,
      canPreview: true,
    }));
  } catch (error) {
    if (!(error instanceof RunLimitError)) throw error;
    return [{ ...location, message: `these actions cannot be simulated: ${error.message}` }];
  }
}

/** Returns the actions of each run that a tag may show. A `<Do>` can continue the simulation's default run. */
function possibleRunsOf({ attributes }: MdxComponentUsage, plan: Plan): (readonly string[])[] {
  const { action, do: actions, run } = attributes;
  const { tries } = plan.scenario;
  if (run) return tries.filter(({ id }) => id === run.value).map((script) => script.do);
  if (!action) return [timedActionsOf(actions?.value)];
  const ownAction = formatAction(parseAction(plan, action.value));
  const scripts = tries.filter((script) => startsWithAction(plan, script, ownAction));
  return [[`0s ${ownAction}`], ...scripts.map((script) => script.do)];
}

/** Warns if the player cannot reach the time in a valid `<Do>` or `<Show>`. A lasting outage has no end. */
export function lateTimeWarnings(use: MdxComponentUsage, plan: Plan): Problem[] {
  const { at } = use.attributes;
  if (!at || NAMED_MOMENTS.has(at.value)) return [];
  const isReachable = possibleRunsOf(use, plan).some((timedActions) => {
    const run = runTimedActions(plan, timedActions);
    return run.staysDown || instantOf(run, at.value) <= run.end;
  });
  const message = `${at.value} is after the end of the run, so the simulation shows the end; use an earlier time or at="end"`;
  return isReachable ? [] : [{ ...at.location, message, isWarning: true }];
}
