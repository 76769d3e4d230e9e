// States several faults in as few clauses as possible.
import { describeList, verbOf } from '#model';
import type { Plan } from '#model';
import { siteName } from '../narration/describe-actions.ts';
import type { Fault } from '../recovery/faults.ts';

const MAX_NAMED_SERVERS = 3;

/** Names some servers, or their site if they are all of its servers. */
export function describeServers(plan: Plan, ids: readonly string[]): string {
  const site = plan.scenario.sites.find(({ parts }) =>
    plan.nodes.every((id) => parts.includes(id) === ids.includes(id)),
  );
  if (site && ids.length > 1) return siteName(site);
  return ids.length > MAX_NAMED_SERVERS ? `${ids.length} servers` : describeList(ids);
}

const isPoweredOff = ({ repair }: Fault): boolean =>
  repair !== undefined && verbOf(repair) === 'power-on';

/** Returns a fault's clause. It covers the whole site, or every server that is also powered off. */
export function clauseFor(plan: Plan, fault: Fault, faults: readonly Fault[]): string {
  const down = faults.filter((one) => isPoweredOff(one) || one.kind === 'device');
  const lostSites = plan.scenario.sites.filter(
    ({ parts }) => parts.length > 1 && parts.every((id) => down.some(({ part }) => part === id)),
  );
  const siteOf = ({ part }: Fault) => lostSites.find(({ parts }) => parts.includes(part));
  const site = siteOf(fault);
  if (site) return `${siteName(site)} is down`;
  const off = faults.filter((one) => isPoweredOff(one) && !siteOf(one)).map(({ part }) => part);
  if (!isPoweredOff(fault) || off.length < 2) return fault.text;
  return `${off.length > MAX_NAMED_SERVERS ? `${off.length} servers` : describeList(off)} are powered off`;
}

export const clausesFor = (plan: Plan, faults: readonly Fault[]): readonly string[] => [
  ...new Set(faults.map((fault) => clauseFor(plan, fault, faults))),
];
