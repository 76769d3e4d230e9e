import { getOrThrow } from '#helpers';
import type { Plan, World } from '#model';

/** Returns the IDs of the given switches or controllers that have failed. */
export function failedComponentsOf(
  facts: World['switches'] | World['controllers'],
  parts: readonly string[],
): readonly string[] {
  return parts.filter((part) =>
    /cut|failed/.test(getOrThrow<{ value: string }>(facts, part).value),
  );
}

/** Returns a device's power feeds if all of them have failed, or else an empty list. */
export function failedPowerFeedsOf(plan: Plan, world: World, part: string): readonly string[] {
  const feeds = getOrThrow(plan.feedsOf, part);
  return feeds.some((feed) => getOrThrow(world.feeds, feed).value === 'working') ? [] : feeds;
}
