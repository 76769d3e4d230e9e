import { getById } from '#helpers';
import {
  execute,
  isCausedByAction,
  planOf,
  withServerNames,
  type Execution,
  type Instant,
  type Run,
} from '#model';
import { NarratedRun, describeInThirdPerson, runCostsAt, type ServiceStatus } from '#presentation';
import { CHECKS, runCheck, type CheckId, type InspectedCluster, type Finding } from '../checks.ts';
import type { Choice, ExerciseDefinition } from './types.ts';
import { describeWorkInProgress } from './work-in-progress.ts';

export interface CheckEntry {
  readonly at: Instant;
  readonly check: CheckId;
  readonly findings: readonly Finding[];
  readonly note: string | undefined;
}

export interface ChoiceEntry {
  readonly at: Instant;
  readonly choice: Choice;
  readonly refusals: readonly string[];
  /** True if the choice was a repair of a part that had no fault. */
  readonly isNeedlessRepair: boolean;
  /** The exercise's scheduled events that happened meanwhile. */
  readonly scheduled: readonly {
    readonly at: Instant;
    readonly part: string;
    readonly text: string;
  }[];
  readonly endedAt: Instant;
  readonly service: ServiceStatus;
  readonly serviceBefore: ServiceStatus;
  /** The data loss that the choice brought to light, or an empty string. */
  readonly loss: string;
  readonly workInProgress: readonly string[];
}

/** An attempt so far. The run ends at the reader's present, so it contains nothing of the future. */
export interface Progress {
  readonly run: NarratedRun;
  readonly log: readonly (CheckEntry | ChoiceEntry)[];
}

export const runUntil = (run: Run, at: Instant): NarratedRun =>
  new NarratedRun(execute(run, at), at);

export function clusterStateOf(run: NarratedRun): InspectedCluster {
  return { plan: run.plan, world: run.worldAt(run.end), frame: run.frameAt(run.end) };
}

/** Returns the data lost so far, once the service is back. Before that, it would give away the fault. */
export function visibleLossOf(run: NarratedRun): string {
  const frame = run.frameAt(run.end);
  const { outageCount, data } = runCostsAt(run, frame);
  return outageCount > 0 && frame.service === 'online' && data?.state === 'lost' ? data.amount : '';
}

type RefusedAction = Execution['refusals'][number];

const isNeedlessRepair = ({ action, reason }: RefusedAction): boolean =>
  reason.code === 'already-so' && (action.verb === 'repair' || action.verb === 'mend');

/** Leaves out the simulator's commands, which the reader has nowhere to type. */
function describeRefusal(refused: RefusedAction): string {
  const { text, plainText = text } = refused.reason;
  return isNeedlessRepair(refused) ? 'The technician finds no fault in that part.' : plainText;
}

/** Returns a headline for each of the given actions that has happened. */
function describeScheduled(
  { plan, execution }: NarratedRun,
  actions: Run['actions'],
): ChoiceEntry['scheduled'] {
  return execution.occurrences
    .filter(
      (event) =>
        isCausedByAction(event) &&
        actions.some(({ at, action }) => at === event.at && action.part === event.subject),
    )
    .map((event) => ({
      at: event.at,
      part: event.subject,
      text: withServerNames(plan, describeInThirdPerson(plan, [event])),
    }));
}

/** A choice that is refused altogether ends with its refusal, instead of taking its full time. */
function choose(
  { run: before, log }: Progress,
  choice: Choice,
  incident: Run['actions'],
): Progress {
  const { plan, execution, end: at } = before;
  const added = choice.actions.map(({ after, action }) => ({ at: at + after, action }));
  const actions = [...execution.run.actions, ...added].toSorted((a, b) => a.at - b.at);
  const complete = runUntil({ plan, actions }, at + choice.takes);
  const refused = complete.execution.refusals
    .slice(execution.refusals.length)
    .filter(({ action }) => added.some((step) => step.action === action));
  const abandonedAt = refused.length === added.length ? refused.at(-1)?.at : undefined;
  const run = abandonedAt === undefined ? complete : runUntil({ plan, actions }, abandonedAt);
  const state = clusterStateOf(run);
  const loss = visibleLossOf(run);
  const entry = {
    at,
    choice,
    refusals: refused.map(describeRefusal),
    isNeedlessRepair: refused.length > 0 && refused.every(isNeedlessRepair),
    scheduled: describeScheduled(
      run,
      incident.filter((action) => action.at > at),
    ),
    endedAt: run.end,
    service: state.frame.displayedService,
    serviceBefore: before.frameAt(at).displayedService,
    loss: loss === visibleLossOf(before) ? '' : loss,
    workInProgress: describeWorkInProgress(state),
  };
  return { run, log: [...log, entry] };
}

function takeStep(exercise: ExerciseDefinition, progress: Progress, step: string): Progress {
  const check = exercise.checks.find((id) => id === step);
  if (!check) return choose(progress, getById(exercise.choices, step), exercise.incident);
  const { run, log } = progress;
  const state = clusterStateOf(run);
  const findings = runCheck(check, state);
  const note = findings.length > 0 ? CHECKS[check].note?.(state) : undefined;
  return { run, log: [...log, { at: run.end, check, findings, note }] };
}

/** The progress after each sequence of steps, so that a new step does not repeat the earlier ones. */
const cache = new WeakMap<ExerciseDefinition, Map<string, Progress>>();

/** Performs checks and choices in order. Only choices advance the clock. */
export function playSteps(exercise: ExerciseDefinition, steps: readonly string[]): Progress {
  const played = cache.get(exercise) ?? new Map<string, Progress>();
  cache.set(exercise, played);
  const { scenario, incident: actions, start } = exercise;
  const last = steps.at(-1);
  const progress =
    played.get(steps.join()) ??
    (last === undefined
      ? { run: runUntil({ plan: planOf(scenario), actions }, start), log: [] }
      : takeStep(exercise, playSteps(exercise, steps.slice(0, -1)), last));
  played.set(steps.join(), progress);
  return progress;
}
