// Finds the actions and faults behind an event, from the causes that the model has recorded.
import {
  execute,
  isCausedByAction,
  representsSite,
  traitsOf,
  type SimulationEvent,
  type TimedAction,
} from '#model';
import { causeChainOf } from '../../narration/cause-chain.ts';
import { failedSiteOf } from '../../phrases/site-names.ts';
import type { Fault } from '../../recovery/faults.ts';
import type { Situation } from '../../recovery/trial.ts';
import type { Statement } from '../statement.ts';
import type { DiagnosisContext } from './context.ts';
import { powerCutBy } from './power.ts';

const actionEventsAt = ({ situation }: DiagnosisContext, at: number): readonly SimulationEvent[] =>
  situation.events.filter((event) => isCausedByAction(event) && event.at === at);

/** Returns the actions among the direct and indirect causes of an event, in order. */
export function actionsBehind(
  state: DiagnosisContext,
  { id }: SimulationEvent,
): readonly TimedAction[] {
  const chain = causeChainOf(state.situation.events, id);
  return state.actions.filter(({ at, action }) => {
    const events = actionEventsAt(state, at);
    const event = events.find(({ subject }) => subject === action.part) ?? events[0];
    return event && chain.includes(event);
  });
}

/** True if an event would not have happened without an action. */
export function isNeededFor(
  { situation: { plan }, actions }: DiagnosisContext,
  action: TimedAction,
  { kind, subject }: SimulationEvent,
): boolean {
  const { occurrences } = execute({ plan, actions: actions.filter((other) => other !== action) });
  return !occurrences.some(
    (other) => other.at >= action.at && other.kind === kind && other.subject === subject,
  );
}

/** Returns the present faults among the recorded causes of an event, the oldest first. */
export const faultsBehind = (
  { events }: Situation,
  faults: readonly Fault[],
  event: SimulationEvent | undefined,
): readonly Fault[] =>
  (event ? causeChainOf(events, event.id) : [])
    .filter(isCausedByAction)
    .flatMap(({ subject }) => faults.find(({ part }) => part === subject) ?? []);

/** States the failures among some actions, if there are any. */
export function failuresIn(
  state: DiagnosisContext,
  all: readonly TimedAction[],
): Statement | undefined {
  const { plan } = state.situation;
  // Only a part's first failure counts. A frozen server is powered off in order to restart it.
  const actions = all
    .map(({ action }) => action)
    .filter((action) => traitsOf(action).cause)
    .filter((action, _, list) => action === list.find(({ part }) => part === action.part));
  if (actions.some(({ verb, part }) => verb === 'power-off' && representsSite(plan, part ?? '')))
    return { id: 'site-destroyed' };
  const site = all[0] && failedSiteOf(plan, actionEventsAt(state, all[0].at));
  if (site) return { id: 'site-failed', site };
  const unpowered = powerCutBy(state.situation, all);
  return actions.length > 0 ? { id: 'failures', actions, unpowered } : undefined;
}
