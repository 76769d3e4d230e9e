import { getById } from '#helpers';
import {
  countMail,
  execute,
  parseDuration,
  parseTimedAction,
  worldAt,
  type Execution,
  type MailCount,
  type SimulationEvent,
  type EventKind,
  type EventOf,
  type Plan,
  type TimedAction,
  type World,
} from '#model';
import { clusterPlan, START, type ClusterOptions } from './scenario.ts';

/** A time written as a duration since the start, such as `7.2s`. */
type TimeText = string;

/** An executed run with query helpers for tests. Times are relative to the start. */
export class TestRun {
  readonly execution: Execution;
  constructor(execution: Execution) {
    this.execution = execution;
  }

  get plan(): Plan {
    return this.execution.run.plan;
  }

  get occurrences(): readonly SimulationEvent[] {
    return this.execution.occurrences;
  }

  /** Returns all events of a kind, optionally only those about one node, group or resource. */
  all<Kind extends EventKind>(kind: Kind, subject?: string): readonly EventOf<Kind>[] {
    return this.occurrences.filter(
      (event) => event.kind === kind && (subject === undefined || event.subject === subject),
    ) as unknown as readonly EventOf<Kind>[];
  }

  /** Returns the only matching event. Throws unless there is exactly one. */
  single<Kind extends EventKind>(kind: Kind, subject?: string): EventOf<Kind> {
    const [found, another] = this.all(kind, subject);
    if (!found || another)
      throw new Error(`expected exactly one ${kind} ${subject ?? ''}\n${this.text}`);
    return found;
  }

  /** Returns the time of the only matching event, in milliseconds. */
  when(kind: EventKind, subject?: string): number {
    return this.single(kind, subject).at - START;
  }

  /** Returns the times of all matching events, in milliseconds. */
  times(kind: EventKind, subject?: string): number[] {
    return this.all(kind, subject).map(({ at }) => at - START);
  }

  /** The distinct kinds of the recorded events. */
  get kinds(): ReadonlySet<EventKind> {
    return new Set(this.occurrences.map(({ kind }) => kind));
  }

  /** Returns `kind subject` for each event of these kinds, in order. */
  order(...kinds: readonly EventKind[]): string[] {
    return this.occurrences
      .filter(({ kind }) => kinds.includes(kind))
      .map(({ kind, subject }) => `${kind} ${subject}`);
  }

  /** The refusal codes, in order. */
  get refusals(): string[] {
    return this.execution.refusals.map(({ reason }) => reason.code);
  }

  /** Returns the simulation state at a given time, or by default at the end of the run. */
  world(when?: TimeText): World {
    return worldAt(this.execution, this.instant(when));
  }

  node(id: string, when?: TimeText): World['nodes'][number] {
    return getById(this.world(when).nodes, id);
  }

  /** Returns the state of a resource. During a split-brain, uses the first side's view. */
  resource(id: string, when?: TimeText): World['resources'][number] {
    return getById(this.world(when).resources, id);
  }

  /** Returns the state of a group. During a split-brain, uses the first side's view. */
  group(id: string, when?: TimeText): World['groups'][number] {
    return getById(this.world(when).groups, id);
  }

  disk(id: string, when?: TimeText): World['disks'][number] {
    return getById(this.world(when).disks, id);
  }

  /** Returns the service state and owner of the scenario's main group, such as `online on NODE2`. */
  outcome(when?: TimeText): string {
    const world = this.world(when);
    return `${world.service.value} on ${getById(world.groups, this.plan.mainGroup.id).owner.value}`;
  }

  /** Returns the mail counts at a time, by default 90 s after the run has settled. */
  mail(when?: TimeText): MailCount {
    const at = when === undefined ? this.instant() + 90_000 : this.instant(when);
    return countMail(this.plan, worldAt(this.execution, at), at);
  }

  /** The run as text, with one line for each event. */
  get text(): string {
    return this.occurrences.map((event) => formatEventLine(event, this.occurrences)).join('\n');
  }

  private instant(when?: TimeText): number {
    if (when === undefined) return Math.max(this.execution.steadyAt, START);
    return START + parseDuration(when);
  }
}

const secondsOf = (at: number): string => ((at - START) / 1_000).toFixed(3);

/**
 * Returns a label for a causing event: its kind and subject, plus its time if a later event has the
 * same label. Using event IDs would renumber a whole golden file whenever one event was added.
 */
function causeLabel(cause: SimulationEvent, earlierEvents: readonly SimulationEvent[]): string {
  const hasSameLabel = ({ kind, subject }: SimulationEvent): boolean =>
    kind === cause.kind && subject === cause.subject;
  const name = `${cause.kind} ${cause.subject}`;
  return earlierEvents.findLast(hasSameLabel) === cause
    ? name
    : `${name} at ${secondsOf(cause.at)}`;
}

/** Formats an event as a line of a golden file. */
export function formatEventLine(
  { id, at, kind, subject, because, rule, values }: SimulationEvent,
  events: readonly SimulationEvent[],
): string {
  const fields = Object.entries(values)
    .filter(([, value]) => value !== subject && value !== null)
    .map(([name, value]) => `${name}=${String(value)}`);
  const earlierEvents = events.slice(0, id);
  const causes = because
    .flatMap((cause) => earlierEvents[cause] ?? [])
    .map((event) => causeLabel(event, earlierEvents));
  const causeSuffix = causes.length > 0 ? ` because ${causes.join(', ')}` : '';
  const ruleSuffix = rule === null ? '' : ` (${rule})`;
  return `${[`${secondsOf(at).padStart(9)}  ${kind} ${subject}`, ...fields].join(' ')}${ruleSuffix}${causeSuffix}`;
}

/** An immutable builder for a run, with actions written in command-line syntax. */
export class Script {
  readonly plan: Plan;
  readonly actions: readonly TimedAction[];
  constructor(plan: Plan, actions: readonly TimedAction[] = []) {
    this.plan = plan;
    this.actions = actions;
  }

  /** Adds an action at a time since the start, such as `.at('1s', 'power-off NODE1')`. */
  at(when: TimeText, action: string): Script {
    return this.do(`${when} ${action}`);
  }

  /** Adds timed actions such as `1s power-off NODE1`. */
  do(...lines: readonly string[]): Script {
    const added = lines.map((line): TimedAction => {
      const { after, action } = parseTimedAction(this.plan, line);
      return { at: START + after, action };
    });
    return new Script(this.plan, [...this.actions, ...added]);
  }

  /** Runs the simulation until no tasks are pending, or until the given time. */
  run(until?: TimeText): TestRun {
    const run = { plan: this.plan, actions: this.actions };
    return new TestRun(
      execute(run, until === undefined ? undefined : START + parseDuration(until)),
    );
  }
}

/** Returns a script for the default two-node cluster, with optional overrides. */
export function cluster(options: ClusterOptions = {}): Script {
  return new Script(clusterPlan(options));
}
