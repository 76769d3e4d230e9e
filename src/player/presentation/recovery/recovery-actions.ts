import {
  availableActions,
  HOUR,
  verbOf,
  traitsOf,
  type ActionButton,
  type Execution,
  type Milliseconds,
  type FaultKind,
} from '#model';
import { faultsIn, type Fault } from './faults.ts';
import type { RecoveryTimeAndLoss } from './recovery-cost.ts';
import { siteSwitchoversOf, withSiteFaults } from './sites.ts';
import { hasCopyIn, isActiveStorage } from './storage-roles.ts';
import { isOnline, lossBetween, situationAt, tryAction, type Situation } from './trial.ts';
import { readyTimeOf } from './waits.ts';
import { isSplitBrain } from '../state/service-state.ts';

/*
 * Finds the actions that end an outage which does not recover automatically. The search tries
 * repair actions on copies of the simulation and ranks them by split-brain, data loss, removed copies, hours
 * of downtime, and then the other redundancy that they give up. It suggests only sequences that
 * restored the service when simulated.
 */

/** The limit on the actions and events that one search simulates. */
const MAX_EFFORT = 10_000;
const MAX_ACTIONS = 16;

/** The faults whose repair cannot end an outage. */
const MAINTENANCE_FAULTS: ReadonlySet<FaultKind> = new Set([
  'deletion',
  'reseed',
  'dirty',
  'disk-filling',
  'backup',
]);

/** A sequence of actions that restored the service when simulated, with its time and data loss. */
export interface Recovery extends RecoveryTimeAndLoss {
  readonly actions: readonly [ActionButton, ...ActionButton[]];
  /** The total wait for an administrator and for parts. */
  readonly waitsMs: Milliseconds;
}

/** The result of trying a sequence of actions. */
interface Trial extends Situation {
  readonly buttons: readonly ActionButton[];
  readonly waitsMs: Milliseconds;
  /** Caches the results of further actions. A refused action maps to null. */
  readonly continuations: Map<string, Trial | null>;
}

const givesUpRedundancy = (button: ActionButton): boolean =>
  traitsOf(button).givesUpRedundancy === true;
const isWorkaround = (button: ActionButton): boolean => traitsOf(button).role === 'workaround';

const includesAction = (buttons: readonly ActionButton[], { action }: ActionButton): boolean =>
  buttons.some((button) => button.action === action);

/** Lists the repairs of the present faults, and then the ways around them, such as a move. */
function candidatesIn(situation: Situation): readonly ActionButton[] {
  const faults = withSiteFaults(situation.plan, faultsIn(situation));
  const repairs = faults.flatMap(({ repair }) => repair ?? []);
  // An administrator frees space on a full disk, instead of giving up the copy on it.
  const isDiskFull = faults.some(
    ({ kind, part }) => kind === 'disk-full' && isActiveStorage(situation, part),
  );
  // A cluster service cannot start without the quorum disk, and retries automatically.
  const isIneffective = (kind: FaultKind): boolean =>
    MAINTENANCE_FAULTS.has(kind) ||
    (kind === 'outside' &&
      situation.plan.scenario.quorum === 'disk' &&
      faults.some((fault) => fault.kind === 'device'));
  const workarounds = Object.keys(situation.plan.parts)
    .filter(
      (id) => !faults.some(({ kind, part, site }) => (kind === 'site' || site) && part === id),
    )
    .flatMap((id) => availableActions(situation, id))
    .filter((button) => button.isRepair && !includesAction(repairs, button))
    .filter((button) => !isDiskFull || !traitsOf(button).switchesOver);
  return [
    ...faults.flatMap(({ kind, repair }) => (!isIneffective(kind) && repair) || []),
    ...workarounds,
  ];
}

/** Searches for the actions that end the outage in one situation. */
class RecoverySearch {
  readonly #start: Trial;
  readonly #isAllowed: (button: ActionButton) => boolean;
  /** The trials that this search has used, whether or not it found them in the cache. */
  readonly #seen = new Set<Trial>();
  #effort = 0;

  constructor(start: Trial, isAllowed: (button: ActionButton) => boolean = () => true) {
    this.#isAllowed = isAllowed;
    this.#start = start;
  }

  #buttonsOf({ buttons }: Trial): readonly ActionButton[] {
    return buttons.slice(this.#start.buttons.length);
  }

  /** Counts what a trial loses. A restore without all the logs also loses uncounted changes. */
  #lossOf(trial: Trial): number {
    const { mailboxes, messages, edits, logs, commits } = lossBetween(this.#start, trial);
    const isIncomplete = trial.events
      .slice(this.#start.events.length)
      .some(({ kind, values }) => kind === 'restore-ended' && !values.hasLogs);
    const count = mailboxes + messages + edits + logs + commits;
    return isIncomplete ? 2 * (count + 1) : count;
  }

  /** Returns a negative number if `a` has cost less so far than `b`. */
  #compare(a: Trial, b: Trial): number {
    const hoursOf = (trial: Trial): number =>
      Math.round(((isOnline(trial) ? trial.world.serviceSince : trial.at) - this.#start.at) / HOUR);
    const redundancyLossesOf = (trial: Trial): number =>
      this.#buttonsOf(trial).filter(givesUpRedundancy).length;
    // A removed copy needs a full reseed, so prefer waiting for it to catch up.
    const removalsOf = ({ buttons }: Trial): number =>
      buttons.filter((button) => verbOf(button) === 'remove-copy').length;
    return (
      Number(isSplitBrain(a.world)) - Number(isSplitBrain(b.world)) ||
      this.#lossOf(a) - this.#lossOf(b) ||
      removalsOf(a) - removalsOf(b) ||
      hoursOf(a) - hoursOf(b) ||
      redundancyLossesOf(a) - redundancyLossesOf(b)
    );
  }

  /** Applies another action to a trial. A refused action leaves it unchanged. */
  #perform(before: Trial, button: ActionButton): Trial {
    const after = continueTrial(before, button) ?? before;
    if (!this.#seen.has(after)) this.#effort += 1 + after.events.length - before.events.length;
    this.#seen.add(after);
    return after;
  }

  /** Picks the cheapest trial, then the one with the fewest actions, then the earliest. */
  #cheapest(trials: readonly Trial[]): Trial | undefined {
    return trials.toSorted(
      (a, b) =>
        this.#compare(a, b) ||
        a.buttons.length - b.buttons.length ||
        a.world.serviceSince - b.world.serviceSince,
    )[0];
  }

  /** Removes unnecessary actions one at a time. */
  #shorten(successfulTrial: Trial): Trial {
    const buttons = this.#buttonsOf(successfulTrial);
    const shorter = buttons
      .map((_, index) =>
        buttons
          .toSpliced(index, 1)
          .reduce(
            (trial, button) => (isOnline(trial) ? trial : this.#perform(trial, button)),
            this.#start,
          ),
      )
      .filter((trial) => isOnline(trial) && this.#compare(trial, successfulTrial) <= 0);
    const best = this.#cheapest(shorter);
    return best ? this.#shorten(best) : successfulTrial;
  }

  /** Returns the cheapest single action that ends the outage on another copy, server or site. */
  findSwitchover(): Trial | undefined {
    const start = this.#start;
    const buttons = [
      ...candidatesIn(start).filter((button) => traitsOf(button).switchesOver),
      ...siteSwitchoversOf(start.plan, faultsIn(start)),
    ];
    return this.#cheapest(buttons.map((button) => this.#perform(start, button)).filter(isOnline));
  }

  /** Adds actions greedily for as long as that could lead to a cheaper recovery. */
  find(): Trial | undefined {
    const successes: Trial[] = [];
    let current: Trial | undefined = this.#start;
    while (current && this.#effort < MAX_EFFORT && this.#buttonsOf(current).length < MAX_ACTIONS) {
      const before: Trial = current;
      const done = this.#buttonsOf(before);
      const trials = candidatesIn(before)
        .filter((button) => this.#isAllowed(button) && !includesAction(done.slice(-1), button))
        .map((button) => ({ button, trial: this.#perform(before, button) }));
      for (const { trial } of trials) if (isOnline(trial)) successes.push(this.#shorten(trial));
      const best = this.#cheapest(successes);
      const failures = trials.filter(
        ({ trial }) =>
          !isOnline(trial) && trial !== before && (!best || this.#compare(trial, best) < 0),
      );
      // An earlier action is repeated only if nothing else helps.
      const untried = failures.find(({ button }) => !includesAction(done, button));
      current = (untried ?? (successes.length === 0 ? failures[0] : undefined))?.trial;
    }
    return this.#cheapest(successes);
  }
}

const startTrial = (
  situation: Situation,
  buttons: readonly ActionButton[] = [],
  waitsMs = 0,
): Trial => ({
  ...situation,
  buttons,
  waitsMs,
  continuations: new Map(),
});

function continueTrial(before: Trial, button: ActionButton): Trial | null {
  if (!before.continuations.has(button.action)) {
    const wait = readyTimeOf(before, button.action) - before.at - 1;
    const after = tryAction(before, button.action);
    before.continuations.set(
      button.action,
      after && startTrial(after, [...before.buttons, button], before.waitsMs + wait),
    );
  }
  return before.continuations.get(button.action) ?? null;
}

/** Searches again after each action, as the player does, and so predicts what it will suggest. */
function followSuggestions(trial: Trial): Trial | null {
  if (isOnline(trial)) return trial;
  if (trial.buttons.length >= MAX_ACTIONS) return null;
  const button = new RecoverySearch(trial).find()?.buttons[trial.buttons.length];
  const next = button && continueTrial(trial, button);
  return next ? followSuggestions(next) : null;
}

/** Builds a `Recovery` from a trial, excluding earlier downtime and data loss. */
function recoveryFrom(start: Situation, end: Trial | null): Recovery | null {
  const [first, ...rest] = end?.buttons ?? [];
  if (!end || !first || !isOnline(end)) return null;
  return {
    actions: [first, ...rest],
    takesMs: end.world.serviceSince - start.at - 1 - end.waitsMs,
    waitsMs: end.waitsMs,
    loss: lossBetween(start, end),
    needsRepair: end.buttons.some((button) => traitsOf(button).repairsHardware),
  };
}

/** The ways to end an outage. */
export interface Recoveries {
  readonly best: Recovery | null;
  /** A switch to another copy if `best` is a repair, or a repair if `best` gives up redundancy. */
  readonly alternative: Recovery | null;
}

const isRestore = (button: ActionButton): boolean => verbOf(button) === 'restore-backup';

function alternativeTo({ actions }: Recovery, start: Trial): Trial | null | undefined {
  const [first] = actions;
  if (givesUpRedundancy(first)) {
    const isRepair = (candidate: ActionButton): boolean =>
      !isWorkaround(candidate) && !isRestore(candidate);
    const [button] = new RecoverySearch(start, isRepair).find()?.buttons ?? [];
    const repaired = button && continueTrial(start, button);
    return repaired && followSuggestions(repaired);
  }
  if (isWorkaround(first) || verbOf(first) === 'bring-online') return null;
  const switchover = new RecoverySearch(start).findSwitchover();
  if (switchover || !actions.some(isRestore) || !hasCopyIn(start)) return switchover;
  // A copy that is only out of reach can take the restore's place, after a repair of its own.
  const recoveryWithoutRestore = new RecoverySearch(start, (button) => !isRestore(button)).find();
  return recoveryWithoutRestore?.buttons[0]?.action === first.action
    ? null
    : recoveryWithoutRestore;
}

export const canSwitchOver = (outage: Situation): boolean =>
  new RecoverySearch(startTrial(outage)).findSwitchover() !== undefined;

export function findRecoveries(situation: Situation): Recoveries {
  const start = startTrial(situation);
  const best = recoveryFrom(start, followSuggestions(start));
  return { best, alternative: best && recoveryFrom(start, alternativeTo(best, start) ?? null) };
}

/** Returns the best recovery for a run that ends in an outage, or null. */
export function findLeastCostlyRecovery(execution: Execution): Recovery | null {
  const at = Math.max(execution.steadyAt, execution.run.plan.scenario.start);
  const start = startTrial(situationAt(execution, at));
  return recoveryFrom(start, followSuggestions(start));
}

/** Returns the faults that a recovery repairs, in the order of its steps. */
export const faultsRepairedBy = (
  recovery: Recovery | null,
  faults: readonly Fault[],
): readonly Fault[] =>
  (recovery?.actions ?? []).flatMap(
    ({ action }) => faults.find(({ repair }) => repair?.action === action) ?? [],
  );

export const switchesOver = ({ actions }: Pick<Recovery, 'actions'>): boolean =>
  actions.some((button) => traitsOf(button).switchesOver);
