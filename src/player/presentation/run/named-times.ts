// An article refers to a time in a run by its distance from the first action, or by a name.
import { parseDuration, type EventKind, type Instant, type Milliseconds } from '#model';
import type { NarratedRun } from './narrated-run.ts';
import type { PhaseKey } from '../timeline/failover-phases.ts';

/** The phases of a failover, in order. As a time, a phase means its start. */
const NAMED_PHASES = [
  'silence',
  'detection',
  'regroup',
  'arbitration',
  'disks',
  'services',
  'recovery',
  'clients',
] as const satisfies readonly PhaseKey[];

export const TIME_NAMES: readonly string[] = [
  'end',
  'before-action',
  'next-action',
  'recovered',
  ...NAMED_PHASES,
];

/** Returns the instant from which the times in an article count. */
export const startOfRun = (run: NarratedRun): Instant =>
  run.firstActionAt ?? run.plan.scenario.start;

function instantNamed(run: NarratedRun, name: string, since: Instant): Instant | undefined {
  const { execution, timeline } = run;
  const timeOfNext = (kind: EventKind): Instant | undefined =>
    execution.occurrences.find((event) => event.kind === kind && event.at >= since)?.at;
  switch (name) {
    case 'end':
      return run.end;
    case 'before-action':
      return since > startOfRun(run) ? since - 1 : undefined;
    case 'next-action': {
      const later = execution.run.actions.map(({ at }) => at).filter((at) => at > since);
      return later.length > 0 ? Math.min(...later) - 1 : undefined;
    }
    case 'recovered':
      // Waits for the clients, so that the diagram does not show an online service with no users.
      return timeOfNext('clients-reconnected') ?? timeOfNext('service-restored');
    default:
      return timeline.phases.find(({ value, from }) => value === name && from >= since)?.from;
  }
}

/**
 * Converts a time such as `25s`, `+25s` or `arbitration` to its distance from the run's first action.
 * A name means the first such moment from `since` on. Returns undefined if the run has none.
 */
export function timeInRun(
  run: NarratedRun,
  time: string,
  since: Milliseconds = 0,
): Milliseconds | undefined {
  if (!TIME_NAMES.includes(time)) return parseDuration(time.replace(/^\+/, ''));
  const start = startOfRun(run);
  const instant = instantNamed(run, time, start + since);
  return instant === undefined ? undefined : instant - start;
}
