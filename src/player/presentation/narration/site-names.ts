import type { SimulationEvent, Plan } from '#model';

/** Names a site for use in the middle of a sentence. */
export const siteName = ({ name }: { readonly name: string }): string =>
  name.replace(/^\w+ site$/, `the ${name.toLowerCase()}`);

/** Returns the name of a data centre site if these actions together take the whole site down. */
export function failedSiteName(
  { scenario }: Plan,
  actionEvents: readonly SimulationEvent[],
): string | undefined {
  const failedParts = actionEvents
    .filter(({ kind }) => kind === 'node-powered-off' || kind === 'witness-failed')
    .map(({ subject }) => subject);
  const eventsWithinSites = actionEvents.filter(({ kind }) => kind !== 'link-cut');
  const site = scenario.sites.find(
    ({ parts }) =>
      parts.length === eventsWithinSites.length &&
      parts.every((part) => failedParts.includes(part)),
  );
  return site && siteName(site);
}
