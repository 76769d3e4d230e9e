import { DAY, execute, type Plan, type TimedAction } from '#model';
import type { AvailabilityChange } from '../../../../src/widgets/availability/transition.ts';
import { YearSimulation } from '../../../../src/widgets/availability/year-simulation.ts';
import { simulationInputsOf } from './simulation-inputs.ts';

/** Sums the downtime in a list of service state changes. The last change must restore the service. */
function downtimeIn(changes: readonly AvailabilityChange[]): number {
  return changes.reduce((sum, { at, isOnline }) => sum + (isOnline ? at : -at), 0);
}

/**
 * Repeats a year's actions in one uncached run and returns the downtime. As in the cached years,
 * disks fail 12 hours after a backup.
 */
function downtimeOfFullRun(plan: Plan, { steps, failures }: YearSimulation): number {
  const { backupAge, backupDuration } = plan.scenario.parameters;
  const startAt = 2 * DAY;
  const actions = steps.map(({ at, labelledAction }): TimedAction => ({
    at: startAt + at,
    action: labelledAction.action,
  }));
  const backups = failures
    .filter(({ failureMode }) => failureMode.kind === 'disk')
    .flatMap(({ at }) =>
      plan.allDatabases.map(({ id: part }) => ({
        at: startAt + at - backupAge - backupDuration,
        action: { verb: 'back-up', part },
      })),
    );
  const end = (actions.at(-1)?.at ?? startAt) + DAY;
  const { occurrences: events } = execute({ plan, actions: [...actions, ...backups] }, end);
  return downtimeIn(
    events.flatMap(({ kind, at }) =>
      kind === 'service-lost' || kind === 'service-restored'
        ? { at, isOnline: kind === 'service-restored' }
        : [],
    ),
  );
}

/** Returns each year's difference in downtime, in seconds, between cached and full simulation. */
export function downtimeDifferencesIn(scenario: string, years: number): number[] {
  const inputs = simulationInputsOf(scenario);
  return Array.from({ length: years }, (_, seed) => {
    const simulation = new YearSimulation(inputs, seed);
    const fullRunDowntime = downtimeOfFullRun(inputs.cache.plan, simulation);
    return (downtimeIn(simulation.changes) - fullRunDowntime) / 1_000;
  });
}

/** Returns the mean and its standard error. */
export function meanAndErrorOf(numbers: readonly number[]): { mean: number; error: number } {
  const { length } = numbers;
  const mean = numbers.reduce((sum, number) => sum + number, 0) / length;
  const sumOfSquares = numbers.reduce((sum, number) => sum + (number - mean) ** 2, 0);
  return { mean, error: Math.sqrt(sumOfSquares / (length - 1) / length) };
}
