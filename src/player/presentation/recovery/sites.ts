// A site whose parts are all down is one fault. No part of it can be repaired on its own.
import { verbOf, type ActionButton, type Plan } from '#model';
import { siteName } from '../phrases/site-names.ts';
import type { Fault } from './faults.ts';

export type Site = Plan['scenario']['sites'][number];

/** True for a server that is powered off, unless its whole site is down. */
export const isPoweredOff = ({ kind, repair, site }: Fault): boolean =>
  kind === 'server' && !site && repair !== undefined && verbOf(repair) === 'power-on';

const isDown = (fault: Fault): boolean =>
  fault.kind === 'device' || fault.kind === 'site' || isPoweredOff(fault);

const lostSitesOf = ({ scenario }: Plan, faults: readonly Fault[]): readonly Site[] =>
  scenario.sites.filter(
    ({ parts }) =>
      parts.length > 1 &&
      parts.every((id) => faults.some((fault) => fault.part === id && isDown(fault))),
  );

/** Gives all the faults of a lost site the same repair. */
export function withSiteFaults(plan: Plan, faults: readonly Fault[]): readonly Fault[] {
  const sites = lostSitesOf(plan, faults);
  return faults.map((fault) => {
    const site = sites.find(({ parts }) => parts.includes(fault.part));
    if (!site || !fault.repair) return fault;
    const action = faults
      .filter((other) => site.parts.includes(other.part) && isDown(other))
      .flatMap(({ repair }) => repair?.action ?? [])
      .join('\n');
    const repair = { ...fault.repair, action, label: `Restore ${siteName(site)}` };
    return { ...fault, repair, site };
  });
}

/** If a site is lost, returns the buttons that force quorum in each of the others. */
export function siteSwitchoversOf(plan: Plan, faults: readonly Fault[]): readonly ActionButton[] {
  const lost = lostSitesOf(plan, faults);
  if (lost.length === 0) return [];
  return plan.scenario.sites.flatMap((site) => {
    const nodes = plan.nodes.filter((id) => site.parts.includes(id));
    if (lost.includes(site) || nodes.length === 0) return [];
    const label = `Switch over to ${siteName(site)}`;
    return { action: `force-quorum ${nodes.join(' ')}`, part: site.id, label, causesFault: false };
  });
}
