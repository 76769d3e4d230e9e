import type { QueueEntry } from '../core/kernel/event-queue.ts';
import type { Instant } from '../core/kernel/instant.ts';
import type { ScheduledTaskTarget } from '../core/scenario/components.ts';
import type { SimulationEvent, EventKind, RunContext, TaskKind, Tasks } from '../subsystem.ts';
import { subsystems } from '../subsystems.ts';

/* Lookup tables that combine the definitions of all subsystems, for use at every step of a run. */

interface NumberedTask extends TaskKind {
  readonly name: keyof Tasks;
}

/** All task kinds. A task refers to its kind by its index in this list. */
export const allTasks = subsystems.flatMap(({ tasks = {} }) =>
  Object.entries(tasks).map(([name, kind]) => ({ name, ...kind }) as NumberedTask),
);

const taskIndexByName = Object.fromEntries(
  allTasks.map(({ name }, number) => [name, number]),
) as Readonly<Record<keyof Tasks, number>>;

/** A scheduled task. It is immutable, so snapshots can share it. */
export interface Task extends QueueEntry {
  readonly kind: number;
  /** The index of the component that the task applies to, among the components of its kind. */
  readonly targetIndex: number;
  /** Distinguishes tasks with the same kind and subject. Must be below 1,000. */
  readonly index: number;
}

/**
 * Creates a task. Tasks that are due at the same time run in order of rank, component position
 * (below 5,000), kind (below 200) and index.
 */
export function createTask(
  at: Instant,
  name: keyof Tasks,
  { fileOrder, index: targetIndex }: ScheduledTaskTarget,
  index: number,
): Task {
  const kind = taskIndexByName[name];
  const { priority } = allTasks[kind] as NumberedTask;
  const order = ((priority * 5_000 + fileOrder) * 200 + kind) * 1_000 + index;
  return { at, order, kind, targetIndex, index };
}

type EventHandler = (context: RunContext, event: SimulationEvent) => void;

const eventHandlers = new Map<string, readonly EventHandler[]>();
for (const [kind, handler] of subsystems.flatMap(({ eventHandlers = {} }) =>
  Object.entries(eventHandlers),
))
  eventHandlers.set(kind, [...(eventHandlers.get(kind) ?? []), handler as EventHandler]);

/** Returns the handlers that run immediately after an event of this kind, in subsystem order. */
export function eventHandlersFor(kind: EventKind): readonly EventHandler[] {
  return eventHandlers.get(kind) ?? [];
}

/** The online and offline behaviour of each resource type. */
export const resourceTypes = Object.assign(
  {},
  ...subsystems.map((subsystem) => subsystem.resourceTypes),
) as RunContext['resourceTypes'];
