import { describeCount, describeDuration, getById } from '#model';
import type { Expectation, Milliseconds } from '#model';
import { checkExpectation, finalOutcomeOfRun } from '#presentation';
import type { NarratedRun } from '#presentation';
import { CHECKS, runCheck } from './checks.ts';
import type { ClusterState } from './checks.ts';
import { clusterStateOf, playSteps, runUntil } from './play.ts';
import type { ChoiceEntry } from './play.ts';
import type { ExerciseDefinition } from './types.ts';

/** The result of an attempt, once the cluster has run to the end of the exercise. */
export interface Review {
  readonly run: NarratedRun;
  readonly choices: readonly ChoiceEntry[];
  readonly missedTargets: readonly Expectation[];
  readonly downtime: Milliseconds;
  readonly messagesLost: number;
  readonly protection: string;
}

function describeProtection(state: ClusterState): string {
  const { copy, owner, service } = state.frame;
  if (service !== 'online') return 'Service not restored';
  if (copy) {
    if (!copy.hasPassiveCopy) return 'No usable passive copy';
    if (copy.status !== 'Healthy') return `Copy status: ${copy.status}`;
    // One log is normally in transit.
    return copy.toCopy > 1
      ? `Passive copy ${describeCount(copy.toCopy, 'log')} behind`
      : 'Passive copy up to date';
  }
  const findings = [...runCheck('nodes', state), ...runCheck('interfaces', state)];
  const standby = state.plan.nodes.find(
    (node) =>
      node !== owner && findings.every(({ cells, tone }) => cells[0] !== node || tone === 'online'),
  );
  return standby ? `${standby} can take over` : 'No node to fail over to';
}

export function reviewSteps(exercise: ExerciseDefinition, steps: readonly string[]): Review {
  const { run: played, log } = playSteps(exercise, steps);
  const run = runUntil(played.execution.run, Math.max(exercise.until, played.end));
  const measured = { execution: run.execution, from: exercise.start, until: run.end };
  const { downtimeMs, messagesLost } = finalOutcomeOfRun(run);
  return {
    run,
    choices: log.filter((entry) => 'choice' in entry),
    missedTargets: exercise.targets.filter((target) =>
      checkExpectation(target, measured).some(({ holds }) => !holds),
    ),
    downtime: downtimeMs,
    messagesLost,
    protection: describeProtection(clusterStateOf(run)),
  };
}

export const describeDowntime = ({ run, downtime }: Review): string =>
  `${run.isRestored ? '' : 'over '}${describeDuration(Math.round(downtime / 1_000) * 1_000)}`;

export const describeLostMail = (count: number): string =>
  count === 0 ? 'No messages lost' : `${describeCount(count, 'message')} lost`;

export function describeTarget({
  at = 0,
  outage,
  messagesLost,
  never,
  ...state
}: Expectation): string {
  const conditions = [
    outage?.atLeast !== undefined && `At least ${describeDuration(outage.atLeast)} of downtime`,
    outage?.atMost !== undefined && `At most ${describeDuration(outage.atMost)} of downtime`,
    messagesLost !== undefined && describeLostMail(messagesLost),
    never && 'No split-brain',
    ...Object.entries(state).map(
      ([key, value]) =>
        `After ${describeDuration(at)}, ${key.replaceAll(/[A-Z]/g, ' $&').toLowerCase()}: ${String(value)}`,
    ),
  ];
  return conditions.filter(Boolean).join('. ');
}

/** Returns the exercise's answer as headed paragraphs, for print and the Markdown export. */
export function workedExampleOf(exercise: ExerciseDefinition): [heading: string, text: string][] {
  const labelOf = (step: string): string => {
    const check = exercise.checks.find((id) => id === step);
    return (check ? CHECKS[check] : getById(exercise.choices, step)).label;
  };
  const describe = ({ steps, explanation }: ExerciseDefinition['solution']): string => {
    const review = reviewSteps(exercise, steps);
    return `${steps.map(labelOf).join(' → ')}. ${explanation} Downtime: ${describeDowntime(review)}. ${describeLostMail(review.messagesLost)}.`;
  };
  return [
    ['The fault', exercise.fault],
    ['Recommended solution', describe(exercise.solution)],
    ['Tempting mistake', describe(exercise.mistake)],
  ];
}
