import { describeCount } from '#helpers';
import { describeDuration, nameOf } from '#model';
import type { InspectedCluster } from '../checks.ts';

/** Returns a sentence for each slow operation that an action has started and not yet finished. */
export function describeWorkInProgress({ plan, world, frame }: InspectedCluster): string[] {
  const starting = world.nodes.filter(({ system }) => system.value === 'booting');
  const isActivating = world.copies.some(({ activation }) => activation !== null);
  const logs = isActivating ? (frame.copy?.copyQueueLength ?? 0) : 0;
  const rate = describeDuration(plan.scenario.parameters.copyDurationPerLog);
  return [
    ...starting.map(({ id }) => `${nameOf(plan, id)} is starting.`),
    ...(logs > 1
      ? [`Activation has ${describeCount(logs, 'log')} left to copy, at ${rate} per log.`]
      : []),
  ];
}
