// Describes the reader's actions in the second person.
import { describeList } from '#helpers';
import {
  sentenceCase,
  withServerNames,
  type Plan,
  type ReaderAction,
  type SimulationEvent,
} from '#model';
import { failedSiteName } from '../phrases/site-names.ts';
import { eventMessageWithoutEventIds, readerActionOf } from './event-messages.ts';
import { clausesOf } from './third-person.ts';

/** Joins actions, and states a verb only once if they all share it: `power off NODE1 and NODE2`. */
function joinActions(actions: readonly ReaderAction[]): string {
  const [shared, ...otherVerbs] = new Set(actions.map(({ verb }) => verb));
  const targets = actions.flatMap(({ target }) => target ?? []);
  return otherVerbs.length === 0 && targets.length === actions.length
    ? `${shared} ${describeList(targets.toSorted())}`
    : describeList(actions.map(({ verb, target }) => (target ? `${verb} ${target}` : verb)));
}

/** Describes the actions of one instant, for use in the middle of a sentence. */
export function actionClauseOf(plan: Plan, events: readonly SimulationEvent[]): string {
  const actions = events.flatMap((event) => readerActionOf(plan, event) ?? []);
  const otherEvents = events.filter((event) => !readerActionOf(plan, event));
  const clauses = [
    ...clausesOf(plan, otherEvents),
    ...(actions.length > 0 ? [`you ${joinActions(actions)}`] : []),
  ];
  return withServerNames(plan, describeList(clauses));
}

/** Returns the caption for the actions that the reader performed at one instant. */
export function describeActionEvents(plan: Plan, events: readonly SimulationEvent[]): string {
  const site = failedSiteName(plan, events);
  if (site !== undefined) return `You simulate a failure of ${site}`;
  const [first, second] = events;
  return first && !second
    ? eventMessageWithoutEventIds(plan, first).text
    : sentenceCase(plan, actionClauseOf(plan, events));
}
