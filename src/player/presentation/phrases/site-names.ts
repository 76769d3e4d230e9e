import type { SimulationEvent, Plan } from '#model';

/** Names a site for use in the middle of a sentence. */
export const siteName = ({ name }: { readonly name: string }): string =>
  name.replace(/^\w+ site$/, `the ${name.toLowerCase()}`);

/** Returns a data centre site if these actions together take the whole site down. */
export function failedSiteOf(
  { scenario }: Plan,
  actionEvents: readonly SimulationEvent[],
): Plan['scenario']['sites'][number] | undefined {
  const failedParts = actionEvents
    .filter(({ kind }) => kind === 'node-powered-off' || kind === 'witness-failed')
    .map(({ subject }) => subject);
  const eventsWithinSites = actionEvents.filter(({ kind }) => kind !== 'link-cut');
  return scenario.sites.find(
    ({ parts }) =>
      parts.length === eventsWithinSites.length &&
      parts.every((part) => failedParts.includes(part)),
  );
}

export function failedSiteName(
  plan: Plan,
  actionEvents: readonly SimulationEvent[],
): string | undefined {
  const site = failedSiteOf(plan, actionEvents);
  return site && siteName(site);
}
