import { getOrThrow } from '#helpers';
import { INITIAL_EVENT_ID, type ValueWithCause, type EventId } from './value-with-cause.ts';

/** The result of a condition: whether it holds, and the events that caused that result. */
export interface ConditionResult {
  readonly holds: boolean;
  /** The IDs of the events that caused the result. */
  readonly causes: readonly EventId[];
  /** A sentence that explains why the condition does not hold. Can be empty. */
  readonly why: string;
}

/** Conditions keyed by name. The names can be shown to explain why a rule did not apply. */
export type Conditions<Subject> = Readonly<Record<string, (subject: Subject) => ConditionResult>>;

/** A named set of conditions that must all hold before the simulation takes a decision. */
export interface Rule<Subject> {
  readonly name: string;
  readonly conditions: Conditions<Subject>;
}

/** The result of a rule: all its causes if it holds, or else the first failed condition. */
export type RuleResult =
  | { readonly holds: true; readonly because: readonly EventId[] }
  | { readonly holds: false; readonly condition: string; readonly result: ConditionResult };

/** Evaluates a rule's conditions in order and stops at the first one that fails. */
export function evaluateRule<Subject>(rule: Rule<Subject>, subject: Subject): RuleResult {
  let combined = CONDITION_MET;
  for (const condition in rule.conditions) {
    const result = getOrThrow(rule.conditions, condition)(subject);
    if (!result.holds) return { holds: false, condition, result };
    combined = every(combined, result);
  }
  return { holds: true, because: causeIdsOf(combined) };
}

/** A cause of an event: an event ID, or a piece of state with its cause, or a condition's result. */
type SingleCause = EventId | { readonly cause: EventId } | Pick<ConditionResult, 'causes'>;

export type Cause = SingleCause | readonly SingleCause[];

/** Returns the sorted, unique event IDs behind the arguments, excluding `INITIAL_EVENT_ID`. */
export function causeIdsOf(...causes: readonly Cause[]): readonly EventId[] {
  const ids: EventId[] = [];
  for (const cause of causes) addCause(ids, cause);
  return ids;
}

/** Inserts the event IDs behind a cause into a sorted list. `flat` and `sort` are much slower. */
function addCause(ids: EventId[], cause: Cause): void {
  if (typeof cause === 'number') insertId(ids, cause);
  else if (isList(cause)) for (const part of cause) addCause(ids, part);
  else addCause(ids, 'cause' in cause ? cause.cause : cause.causes);
}

const isList: (cause: Cause) => cause is readonly SingleCause[] = Array.isArray;

function insertId(ids: EventId[], id: EventId): void {
  if (id === INITIAL_EVENT_ID || ids.includes(id)) return;
  let index = ids.length;
  for (; index > 0 && (ids[index - 1] as EventId) > id; index -= 1)
    ids[index] = ids[index - 1] as EventId;
  ids[index] = id;
}

export function conditionResult(
  holds: boolean,
  causes: readonly EventId[],
  why = '',
): ConditionResult {
  return { holds, causes, why };
}

/** Constant condition results that have no causes. */
export const CONDITION_MET = conditionResult(true, []);
export const CONDITION_NOT_MET = conditionResult(false, []);

/** Creates a condition result that is caused by a single event. */
export function conditionResultFromEvent(holds: boolean, cause: EventId): ConditionResult {
  return cause === INITIAL_EVENT_ID
    ? holds
      ? CONDITION_MET
      : CONDITION_NOT_MET
    : conditionResult(holds, [cause]);
}

/** Holds if there is no blocking event. Otherwise fails, with that event as the cause. */
export function conditionMetUnlessBlocked(cause: EventId | null): ConditionResult {
  return cause === null ? CONDITION_MET : conditionResultFromEvent(false, cause);
}

/** Holds if a piece of simulation state (a `ValueWithCause`) has one of the given values. */
export function checkStateHasValue<Value extends string | boolean | null>(
  { value, cause }: ValueWithCause<Value>,
  ...values: readonly Value[]
): ConditionResult {
  return conditionResultFromEvent(values.includes(value), cause);
}

/** Negates a condition result and keeps its causes. */
export function not({ holds, causes }: ConditionResult): ConditionResult {
  return conditionResult(!holds, causes);
}

/** Adds an explanation to a condition result if it does not hold. */
export function withFailureReason(result: ConditionResult, why: string): ConditionResult {
  return result.holds ? result : { ...result, why };
}

/** Holds if all results hold. Otherwise returns the first failed result. */
export function every(...results: readonly ConditionResult[]): ConditionResult {
  for (const result of results) if (!result.holds) return result;
  const causes = joinCauses(results);
  return causes.length === 0 ? CONDITION_MET : conditionResult(true, causes);
}

/** Concatenates the causing event IDs of several results. Avoids allocating when it can. */
function joinCauses(results: readonly ConditionResult[]): readonly EventId[] {
  let joined = CONDITION_MET.causes;
  for (const { causes } of results)
    if (causes.length > 0) joined = joined.length === 0 ? causes : [...joined, ...causes];
  return joined;
}

/** Collects the causes of several results, whether or not they hold. */
export function combinedCauses(
  results: readonly ConditionResult[],
): Pick<ConditionResult, 'causes'> {
  return { causes: joinCauses(results) };
}

/** Returns the first result that holds, or else a failure with the causes of all results. */
export function anyOf<Item>(
  items: readonly Item[],
  check: (item: Item) => ConditionResult,
): ConditionResult {
  const failures: ConditionResult[] = [];
  for (const item of items) {
    const result = check(item);
    if (result.holds) return result;
    failures.push(result);
  }
  return failures.length === 1
    ? (failures[0] as ConditionResult)
    : conditionResult(false, combinedCauses(failures).causes);
}

/** Holds if the condition holds for every item. Stops at the first failure. */
export function checkConditionForEveryItem<Item>(
  items: readonly Item[],
  check: (item: Item) => ConditionResult,
): ConditionResult {
  let combined = CONDITION_MET;
  for (const item of items) {
    const result = check(item);
    if (!result.holds) return result;
    if (result.causes.length > 0) combined = every(combined, result);
  }
  return combined;
}

/** The reason for an event: the IDs of its causes and the rule that produced it. */
export interface EventReason {
  readonly because: readonly EventId[];
  readonly rule: string | null;
  /** Extra explanation, in full sentences, that is known only when the rule is evaluated. */
  readonly why?: string;
}

/** True for the direct effect of an action, which no rule decides. */
export const isCausedByAction = ({ rule }: Pick<EventReason, 'rule'>): boolean => rule === null;

/** Returns the `EventReason` for an event that a user action caused directly, without a rule. */
export function eventReasonForUserAction(...causes: readonly Cause[]): EventReason {
  return { because: causeIdsOf(...causes), rule: null };
}

/** Returns the `EventReason` for an event that a rule produced, given its successful result. */
export function eventReasonFromRule(
  rule: { readonly name: string },
  verdict: RuleResult,
): EventReason {
  return { because: verdict.holds ? verdict.because : [], rule: rule.name };
}
