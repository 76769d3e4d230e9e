import { describeList } from '#helpers';
import {
  availableActions,
  countMail,
  describeDuration,
  formatAction,
  type Instant,
  type Milliseconds,
  type TimedAction,
} from '#model';
import {
  checkExpectation,
  describeUncountedLoss,
  downtimeUntil,
  type NarratedRun,
} from '#presentation';
import { clusterStateOf, type ChoiceEntry } from './play.ts';
import { describeWorkInProgress } from './work-in-progress.ts';
import { describeStateKey } from './targets.ts';
import type { Target } from './types.ts';

/** An attempt that has run to the end of the exercise. */
interface FinishedAttempt {
  readonly run: NarratedRun;
  readonly start: Instant;
  readonly incident: readonly TimedAction[];
  readonly choices: readonly ChoiceEntry[];
}

interface Period {
  /** A phrase such as "before the call". */
  readonly when: string;
  readonly from: Instant;
  readonly to: Instant;
}

/** Divides the whole run by what the reader was doing. */
function periodsOf({ run, start, choices }: FinishedAttempt): Period[] {
  const last = choices.at(-1);
  return [
    { when: 'before the call', from: 0, to: start },
    ...choices.map(({ choice, at, endedAt }) => ({
      when: `during “${choice.label}”`,
      from: at,
      to: endedAt,
    })),
    {
      when: last ? 'after your last action' : 'after the call, while you took no action',
      from: last?.endedAt ?? start,
      to: run.end,
    },
  ];
}

export const toWholeSeconds = (time: Milliseconds): Milliseconds =>
  Math.round(time / 1_000) * 1_000;

function explainDowntime(attempt: FinishedAttempt): string[] {
  const { run } = attempt;
  const shares = periodsOf(attempt).flatMap(({ when, from, to }) => {
    const downtime = toWholeSeconds(downtimeUntil(run, to) - downtimeUntil(run, from));
    return downtime > 0 ? [`${describeDuration(downtime)} ${when}`] : [];
  });
  if (shares.length === 0) return ['The service was never down.'];
  const ending = ['It was still down at the end.', ...describeWorkInProgress(clusterStateOf(run))];
  return [`The service was down for ${describeList(shares)}.`, ...(run.isRestored ? [] : ending)];
}

function explainLostMail(attempt: FinishedAttempt): string {
  const { run } = attempt;
  const otherLoss = describeUncountedLoss(run);
  if (otherLoss) return `The recovery lost ${otherLoss}.`;
  const period = periodsOf(attempt).find(
    ({ to }) => countMail(run.plan, run.worldAt(to), to).lost > 0,
  );
  return period ? `Messages were lost ${period.when}.` : 'No messages were lost.';
}

/** Names the last scheduled action between the call and an instant, as in `Power off NODE1`. */
function scheduledEventBy(
  instant: Instant,
  { run, start, incident }: FinishedAttempt,
): string | undefined {
  const scheduled = incident.findLast(({ at }) => at > start && at <= instant);
  if (!scheduled) return undefined;
  const { at, action } = scheduled;
  const before = { plan: run.plan, world: run.worldAt(at - 1), at: at - 1 };
  const buttons = 'part' in action && action.part ? availableActions(before, action.part) : [];
  return buttons.find((button) => button.action === formatAction(action))?.label;
}

/** Says what happened instead of each condition of a target that was missed. */
export function explainMiss({ at, ...conditions }: Target, attempt: FinishedAttempt): string {
  const { run, start } = attempt;
  const measured = { execution: run.execution, from: start, until: run.end };
  const sentences = Object.entries(conditions).flatMap(([key, value]) => {
    const condition = { [key]: value, ...(at !== undefined && { at }) };
    const failure = checkExpectation(condition, measured).find(({ holds }) => !holds);
    if (!failure) return [];
    if (key === 'outage') return explainDowntime(attempt);
    if (key === 'messagesLost') return explainLostMail(attempt);
    if (key === 'never') return 'Two nodes claimed the group at the same time.';
    const found = failure.found.replace('coming-back', 'still coming back');
    const event = scheduledEventBy(start + (at ?? 0), attempt);
    const context = event ? `, following the scheduled event “${event}”` : '';
    return `The ${describeStateKey(key)} was ${found} ${describeDuration(at ?? 0)} after the call${context}.`;
  });
  return sentences.join(' ');
}
