import * as fc from 'fast-check';
import {
  firstTickAtOrAfter,
  formatAction,
  targetKindsForVerb,
  actionVerbs,
  type Action,
  type Plan,
  type TimedAction,
} from '#model';
import {
  numericArgumentUnitOf,
  actionOptionsFor,
} from '../../../src/model/run/actions/action-registry.ts';
import { TEST_CLUSTERS, planWithSeed } from './test-clusters.ts';
import { memoise } from './memoise.ts';
import { START, type ClusterOptions } from './scenario.ts';
import { plainVerbs } from './action-verbs.ts';

/** Returns a representative sample of `set` actions. */
function sampleSetActions(plan: Plan): readonly Action[] {
  const group = plan.mainGroup.id;
  const [resource = ''] = Object.keys(plan.resources);
  const [first = '', second] = plan.nodes;
  const heartbeatSettings: Action[] = [
    { verb: 'set', part: null, property: 'SameSubnetThreshold', value: 10 },
    { verb: 'set', part: null, property: 'SameSubnetDelay', value: 500 },
  ];
  return [
    ...heartbeatSettings,
    { verb: 'set', part: group, property: 'FailoverThreshold', value: 2 },
    { verb: 'set', part: group, property: 'AutoFailbackType', value: 'allow' },
    {
      verb: 'set',
      part: group,
      property: 'PreferredOwners',
      value: second === undefined ? first : `${second},${first}`,
    },
    { verb: 'set', part: resource, property: 'RestartAction', value: 'leave' },
    { verb: 'set', part: resource, property: 'RestartThreshold', value: 0 },
    { verb: 'set', part: resource, property: 'RetryPeriodOnFailure', value: 900_000 },
    { verb: 'set', part: resource, property: 'PossibleOwners', value: first },
  ];
}

/** Returns every action that takes a numeric argument, with a value that takes effect quickly. */
function sampleAmountActions(plan: Plan): readonly Action[] {
  const amountByUnit = { size: 2 ** 20, duration: 2_000, percent: 60 };
  return actionVerbs().flatMap((verb) => {
    const unit = numericArgumentUnitOf(verb);
    if (!unit) return [];
    const parts = Object.values(plan.parts).filter(({ kind }) =>
      targetKindsForVerb(verb).includes(kind),
    );
    return parts.map(({ id }) => ({ verb, part: id, amount: amountByUnit[unit] }));
  });
}

/** Returns every combination of a verb and a component that the verb can target. */
export function everyAction(plan: Plan): readonly Action[] {
  const plain = Object.entries(plainVerbs()).flatMap(([verb, kinds]) =>
    Object.values(plan.parts)
      .filter((part) => (kinds as readonly string[]).includes(part.kind))
      .map(({ id, kind }): Action => {
        const [option] = actionOptionsFor(verb, kind);
        return { verb, part: id, ...(option !== undefined && { option }) };
      }),
  );
  const groups = Object.keys(plan.groups);
  const moves = groups.flatMap((part): Action[] => [
    { verb: 'move', part, to: null },
    ...plan.nodes.map((to): Action => ({ verb: 'move', part, to })),
  ]);
  const [first = '', ...others] = plan.nodes;
  const force: Action[] = others.length > 0 ? [{ verb: 'force-quorum', part: first, others }] : [];
  return [...plain, ...sampleAmountActions(plan), ...moves, ...force, ...sampleSetActions(plan)];
}

/** Returns only the basic power, connection and device actions. */
export function hardwareActions(plan: Plan): readonly Action[] {
  const hardwareVerbs = ['power-off', 'power-on', 'cut', 'mend', 'fail', 'repair'];
  return everyAction(plan).filter(({ verb }) => hardwareVerbs.includes(verb));
}

/**
 * Generates the delay between two actions: zero, a few milliseconds, less than a heartbeat
 * interval, or much longer.
 */
const pause = fc.oneof(
  fc.constantFrom(0, 0, 1, 1, 2),
  fc.integer({ min: 3, max: 1_500 }),
  fc.integer({ min: 1_500, max: 9_000 }),
  fc.integer({ min: 9_000, max: 30_000 }),
  fc.integer({ min: 30_000, max: 400_000 }),
);

/**
 * Returns the first time at or after `at` when the heartbeat, reservation renewal or health check
 * selected by `scheduleIndex` is due.
 */
function nextTickTime(plan: Plan, scheduleIndex: number, at: number): number {
  const { heartbeatPeriod, reservationRenewalPeriod, looksAlivePollPeriod } =
    plan.scenario.parameters;
  const periodicTasks = [
    [Object.values(plan.heartbeatOffsets), heartbeatPeriod],
    [Object.values(plan.renewalOffsets), reservationRenewalPeriod],
    [plan.allResources.map(({ pollOffset }) => pollOffset), looksAlivePollPeriod],
    [Object.values(plan.witnessOffsets), looksAlivePollPeriod],
  ] as const;
  const schedules = periodicTasks.flatMap(([offsets, period]) =>
    offsets.map((base) => ({ base, period })),
  );
  const schedule = schedules[scheduleIndex % schedules.length];
  return schedule ? firstTickAtOrAfter(schedule, at) : at;
}

/** Generates action lists sorted by time. A fifth of the actions coincide with a periodic task. */
export function actionLists(
  plan: Plan,
  actions: readonly Action[] = everyAction(plan),
  maxLength = 8,
): fc.Arbitrary<readonly TimedAction[]> {
  const step = fc.record({
    pause,
    action: fc.constantFrom(...actions),
    isOnTick: fc.integer({ min: 0, max: 4 }).map((roll) => roll === 0),
    scheduleIndex: fc.nat(1_000),
  });
  return fc.array(step, { minLength: 1, maxLength }).map((steps) => {
    let at = START;
    return steps.map((chosenStep) => {
      at += chosenStep.pause;
      if (chosenStep.isOnTick) at = nextTickTime(plan, chosenStep.scheduleIndex, at);
      return { at, action: { ...chosenStep.action } };
    });
  });
}

export interface RandomRun {
  readonly plan: Plan;
  readonly actions: readonly TimedAction[];
}

/** Formats a run compactly for fast-check's counterexample output. */
function formatCounterexample(
  options: ClusterOptions,
  seed: number,
  actions: readonly TimedAction[],
): string {
  const lines = actions.map(({ at, action }) => `${at - START}ms ${formatAction(action)}`);
  return `${JSON.stringify({ ...options, seed })}: ${lines.join('; ')}`;
}

/** Generates random runs over all test clusters and several seeds. */
export function randomRuns(
  actionsFor: (plan: Plan) => readonly Action[] = everyAction,
  maxLength = 8,
): fc.Arbitrary<RandomRun> {
  const runsOn = memoise((options: ClusterOptions) =>
    memoise((seed: number) => {
      const plan = planWithSeed(options, seed);
      return actionLists(plan, actionsFor(plan), maxLength).map((actions) =>
        Object.defineProperty({ plan, actions }, fc.toStringMethod, {
          value: () => formatCounterexample(options, seed, actions),
          enumerable: false,
        }),
      );
    }),
  );
  return fc
    .tuple(fc.constantFrom(...TEST_CLUSTERS), fc.integer({ min: 1, max: 5 }))
    .chain(([options, seed]) => runsOn(options)(seed));
}
