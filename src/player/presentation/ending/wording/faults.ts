// States faults, in as few clauses as possible.
import { describeList } from '#helpers';
import { traitsOf, type Plan } from '#model';
import { siteName } from '../../phrases/site-names.ts';
import { firstOfEachPart, type Fault, type FaultCondition } from '../../recovery/faults.ts';
import { isPoweredOff } from '../../recovery/sites.ts';
import { MAX_NAMED_PARTS, partName } from './names.ts';

function conditionsOf(plan: Plan, part: string): Readonly<Record<FaultCondition, string>> {
  const name = partName(plan, part);
  const disk = `the disk for ${part.replace('.', ' on ')}`;
  return {
    isolated: `${name} blocks all traffic`,
    firewall: `${name} blocks heartbeats`,
    lossy: `${name} is losing packets`,
    slow: `${name} is slow`,
    'no-connections': `${name} cannot make new replica connections`,
    startup: `${name} cannot start${plan.nodes.includes(part) ? ' its cluster service' : ''}`,
    removed: `${name} was removed`,
    blocked: `${name} is blocked from activation`,
    'no-data': `${name} receives no data`,
    dismounted: 'the database is dismounted',
    destroyed: 'the main site is destroyed',
    'replication-off': 'activation turned replication off',
    'hung-check': `a health check on ${part} has hung`,
    hung: `the cluster service on ${part} has hung`,
    outside: `${part} is not in the cluster`,
    split: `${part} is in a separate cluster`,
    failed: `${name} has failed`,
    dirty: `${name} needs a disk check`,
    'no-file': 'the new database disk is empty',
    'no-logs': 'the database cannot mount, because its logs are lost',
    'corrupt-page': 'the active database has a corrupt page',
    'corrupt-log': 'a restore would stop at a corrupt log',
    backup: 'the database needs a new backup',
    'disk-failed': `${disk} has failed`,
    'disk-empty': `${disk} is empty`,
    'disk-full': `${disk} is full`,
  };
}

/** Returns a clause such as `NODE1 is powered off`. */
export function describeFault(plan: Plan, { part, condition, repair, site }: Fault): string {
  if (site) return `${siteName(site)} is down`;
  if (condition) return conditionsOf(plan, part)[condition];
  return (repair && traitsOf(repair).diagnosis?.clause(partName(plan, part))) ?? '';
}

const listServers = (ids: readonly string[]): string =>
  ids.length > MAX_NAMED_PARTS ? `${ids.length} servers` : describeList(ids);

/** Names some servers, or their site if they are all of its servers. */
export function describeServers(plan: Plan, ids: readonly string[]): string {
  const site = plan.scenario.sites.find(({ parts }) =>
    plan.nodes.every((id) => parts.includes(id) === ids.includes(id)),
  );
  return site && ids.length > 1 ? siteName(site) : listServers(ids);
}

/** The faults that one clause states for several servers. */
const SHARED_FAULTS: readonly (readonly [matches: (fault: Fault) => boolean, state: string])[] = [
  [isPoweredOff, 'powered off'],
  [({ condition }) => condition === 'split', 'in a separate cluster'],
];

export function clausesFor(plan: Plan, faults: readonly Fault[]): readonly string[] {
  const clauses = firstOfEachPart(faults).map((fault) => {
    const [matches, state] = SHARED_FAULTS.find(([isShared]) => isShared(fault)) ?? [];
    const servers = matches ? faults.filter(matches).map(({ part }) => part) : [];
    return servers.length > 1 ? `${listServers(servers)} are ${state}` : describeFault(plan, fault);
  });
  return [...new Set(clauses)];
}
