import { describeCount } from '#helpers';
import {
  ActionError,
  endOf,
  formatAction,
  formatDuration,
  INVARIANTS,
  nameOf,
  parseAction,
  runTry,
  forEachStateChange,
  withServerIds,
  worldAt,
  type Execution,
  type Expectation,
  type Instant,
  type Plan,
  type ScriptedRun,
} from '#model';
import { NarratedRun } from '../run/narrated-run.ts';
import { describeUncountedLoss, finalOutcomeOfRun, outcomeOf } from './outcome.ts';
import { runSnapshotAt } from './run-snapshot.ts';
import { ownerOf, serviceOf } from '../state/service-state.ts';
import { ownershipClaimIntervals } from '../timeline/timeline.ts';

/** The result of checking one expectation against a run. */
export interface ExpectationResult {
  readonly holds: boolean;
  /** A description of the expected value, to follow the word "expected". */
  readonly expected: string;
  /** The actual value. */
  readonly found: string;
}

/** Checks the model's invariants at every instant of a run. Returns the first violation of each. */
export function brokenInvariants(execution: Execution): { at: Instant; message: string }[] {
  const { plan } = execution.run;
  const broken: { at: Instant; message: string }[] = [];
  const unbroken = new Set(INVARIANTS);
  forEachStateChange(execution, (at, world) => {
    for (const invariant of unbroken) {
      const message = invariant.findViolation(plan, world);
      if (message === null) continue;
      broken.push({ at, message });
      unbroken.delete(invariant);
    }
  });
  return broken;
}

/** Returns the first time at which two nodes claimed the main resource group, if they ever did. */
function firstSplitBrainAt(execution: Execution, until: Instant): Instant | undefined {
  return ownershipClaimIntervals(execution, until).find(({ value }) => value.includes(' '))?.from;
}

/** A simulation run and the time range over which its expected results are checked. */
interface MeasuredRun {
  readonly execution: Execution;
  readonly from: Instant;
  readonly until: Instant;
}

type ExpectationCheck = (expected: Expectation, run: MeasuredRun) => ExpectationResult[];

const checkStateAt: ExpectationCheck = ({ at, service, owner, ...rest }, { execution, from }) => {
  if (at === undefined) return [];
  const { plan } = execution.run;
  const world = worldAt(execution, from + at);
  const when = `${formatDuration(at)} after the first action`;
  const compare = (
    name: string,
    expected: string | undefined,
    found: string,
    label = (value: string) => value,
  ) =>
    expected === undefined
      ? []
      : [
          {
            holds: expected === found,
            expected: `${name} to be ${label(expected)} (${when})`,
            found: label(found),
          },
        ];
  const state = new Map(Object.entries(runSnapshotAt(execution, from + at)));
  return [
    ...Object.entries(rest).flatMap(([name, value]) =>
      typeof value === 'object' || !state.has(name)
        ? []
        : compare(`"${name}"`, String(value), String(state.get(name))),
    ),
    ...compare('the service', service, serviceOf(plan, world)),
    ...compare('the owner', owner && withServerIds(plan, owner), ownerOf(plan, world), (id) =>
      plan.nodes.includes(id) ? nameOf(plan, id) : id,
    ),
  ];
};

const checkOutage: ExpectationCheck = ({ outage: expected }, { execution, until }) => {
  if (!expected) return [];
  const { downtimeMs } = outcomeOf(execution, until);
  const found = formatDuration(downtimeMs);
  const checkBound = (
    limit: number | undefined,
    comparison: string,
    holds: (limit: number) => boolean,
  ) =>
    limit === undefined
      ? []
      : [
          {
            holds: holds(limit),
            expected: `an outage of ${comparison} ${formatDuration(limit)}`,
            found,
          },
        ];
  return [
    ...checkBound(expected.atLeast, 'at least', (limit) => downtimeMs >= limit),
    ...checkBound(expected.atMost, 'at most', (limit) => downtimeMs <= limit),
  ];
};

const checkMessagesLost: ExpectationCheck = ({ messagesLost }, { execution, until }) => {
  if (messagesLost === undefined) return [];
  const run = new NarratedRun(execution, until);
  const expected = describeCount(messagesLost, 'lost message');
  const otherLoss = describeUncountedLoss(run);
  if (otherLoss)
    return [
      { holds: false, expected, found: `${otherLoss} lost (this design does not count messages)` },
    ];
  const found = finalOutcomeOfRun(run).messagesLost;
  return [{ holds: found === messagesLost, expected, found: String(found) }];
};

const checkNoSplitBrain: ExpectationCheck = (
  { never: forbiddenState },
  { execution, from, until },
) => {
  if (forbiddenState === undefined) return [];
  const splitBrainAt = firstSplitBrainAt(execution, until);
  const found =
    splitBrainAt === undefined
      ? 'never'
      : `two owners (${formatDuration(Math.max(0, splitBrainAt - from))} after the first action)`;
  return [
    { holds: splitBrainAt === undefined, expected: 'the group never to have two owners', found },
  ];
};

/** Returns the refusals of an action, which an author may spell in any valid way. */
export function refusalsOf({ run, refusals }: Execution, text: string): Execution['refusals'] {
  try {
    const wanted = formatAction(parseAction(run.plan, text));
    return refusals.filter(({ action }) => formatAction(action) === wanted);
  } catch (error) {
    if (error instanceof ActionError) return [];
    throw error;
  }
}

const checkRefusal: ExpectationCheck = ({ refused }, { execution }) => {
  if (refused === undefined) return [];
  const holds = refusalsOf(execution, refused).length > 0;
  const found = holds ? 'a refusal' : 'no such refusal';
  return [{ holds, expected: `"${refused}" to be refused`, found }];
};

/** Checks each key of one `expect` object. */
export const checkExpectation: ExpectationCheck = (expected, run) =>
  [checkStateAt, checkOutage, checkMessagesLost, checkNoSplitBrain, checkRefusal].flatMap((check) =>
    check(expected, run),
  );

/**
 * Checks a scripted run against the expected results in its scenario file. Downtime and lost
 * messages are counted until the run ends or the last expectation is due, whichever is later.
 */
export function checkExpectations(
  execution: Execution,
  scriptedRun: ScriptedRun,
): ExpectationResult[] {
  const from = execution.run.actions[0]?.at ?? execution.run.plan.scenario.start;
  const checkTimes = scriptedRun.expect.map(({ at }) => from + (at ?? 0));
  const run = { execution, from, until: Math.max(endOf(execution), ...checkTimes) };
  return scriptedRun.expect.flatMap((expected) => checkExpectation(expected, run));
}

/** Returns a message for each expectation of a scripted run that fails. */
export function describeFailedExpectations(
  plan: Plan,
  scriptedRun: ScriptedRun,
  execution: Execution = runTry(plan, scriptedRun),
): string[] {
  return checkExpectations(execution, scriptedRun)
    .filter(({ holds }) => !holds)
    .map(({ expected, found }) => `expected ${expected}, but the result was ${found}`);
}
