import {
  execute,
  isCausedByAction,
  type Execution,
  type SimulationEvent,
  type TimedAction,
} from '#model';

/** Maps the ID of each event that an action caused directly to that action. */
function actionsByEventId(execution: Execution): ReadonlyMap<number, TimedAction> {
  const actionEvents = execution.occurrences.filter(isCausedByAction);
  const acceptedActions = withoutRefused(execution);
  if (acceptedActions.length !== actionEvents.length) {
    throw new Error(
      `expected ${acceptedActions.length} events, one per action, but found ${actionEvents.length}`,
    );
  }
  return new Map(actionEvents.map(({ id }, index) => [id, acceptedActions[index] as TimedAction]));
}

/** Returns the actions that were not refused. Assumes that refusals are listed in action order. */
function withoutRefused({ run, refusals }: Execution): readonly TimedAction[] {
  const remainingRefusals = [...refusals];
  return run.actions
    .toSorted((a, b) => a.at - b.at)
    .filter(({ at, action }) => {
      if (remainingRefusals[0]?.at !== at || remainingRefusals[0].action !== action) return true;
      remainingRefusals.shift();
      return false;
    });
}

/** Returns the IDs of an event and all its direct and indirect causes. */
function causalChainOf(events: readonly SimulationEvent[], id: number): ReadonlySet<number> {
  const chain = new Set([id]);
  for (let index = id; index >= 0; index -= 1) {
    if (!chain.has(index)) continue;
    for (const cause of events[index]?.because ?? []) chain.add(cause);
  }
  return chain;
}

/** Caches replays by their set of actions, because many events have the same causes. */
const replays = new WeakMap<Execution, Map<string, Execution>>();

/** Replays only the actions that caused an event, up to the end of the original run. */
export function replayOfCauses(execution: Execution, event: SimulationEvent): Execution {
  const chain = causalChainOf(execution.occurrences, event.id);
  const causingActions = [...actionsByEventId(execution)].filter(([id]) => chain.has(id));
  const key = causingActions.map(([id]) => id).join(' ');
  const cache = replays.get(execution) ?? new Map<string, Execution>();
  replays.set(execution, cache);
  const actions = causingActions.map(([, action]) => action);
  const replay =
    cache.get(key) ??
    execute({ plan: execution.run.plan, actions }, execution.occurrences.at(-1)?.at ?? 0);
  cache.set(key, replay);
  return replay;
}

/** True if a replay contains an event with the same kind, subject and time. */
export function reproduces(replay: Execution, { kind, subject, at }: SimulationEvent): boolean {
  return replay.occurrences.some(
    (other) => other.kind === kind && other.subject === subject && other.at === at,
  );
}
