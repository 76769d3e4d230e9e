import { getPassiveCopy, type Instant, type PassiveCopyContext } from '#model';

/** Returns the whole percentage of a seed that is complete, or null if no seed is running. */
export function seededPercentOf(
  { plan, world, copy }: PassiveCopyContext,
  at: Instant,
): number | null {
  const { seeding } = getPassiveCopy(world, copy);
  if (!seeding) return null;
  const duration = plan.scenario.parameters.copySeedDuration;
  const remaining = Math.min(duration, Math.max(0, seeding.endsAt - at));
  return Math.floor((100 * (duration - remaining)) / duration);
}
