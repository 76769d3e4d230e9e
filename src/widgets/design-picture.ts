import { describeCount, describeList } from '#helpers';
import { describeDuration, planOf, type Plan, type Scenario } from '#model';

export interface DesignServer {
  /** The label of the server, such as `Passive`. */
  readonly role: string;
  readonly isActive: boolean;
  /** The copies of the data on the server's own disks. */
  readonly copies: readonly ('active' | 'passive')[];
  /** The name of the server's site, if the design has sites. */
  readonly site: string | undefined;
}

/** The outline of a scenario at rest: its servers, and where they keep the data. */
export interface Design {
  /** The servers of each site are adjacent. */
  readonly servers: readonly DesignServer[];
  readonly dataLabel: 'Database' | 'Data';
  readonly hasSharedStorage: boolean;
  /** True if a backup is the only other copy of a standalone server's data. */
  readonly hasOnlyBackup: boolean;
  /** The replay lag of a standby copy, such as `24 h`. */
  readonly lag: string | undefined;
}

const STANDBY_SITE_NAMES = ['Main site', 'Recovery site'];

/** Returns the server of each copy of the data, starting with the active copy. */
function serversWithCopies({ scenario, mainGroup }: Plan): readonly string[] {
  const { databases, replicas, copies } = scenario;
  const { owner } = mainGroup;
  if (databases[0]) return databases[0].copies.map(({ node }) => node);
  if (copies[0]) return [owner, copies[0].server ?? owner];
  return [owner, ...replicas.map(({ node }) => node).filter((node) => node !== owner)];
}

export function designOf(scenario: Scenario): Design {
  const plan = planOf(scenario);
  const { nodes, siteOf, localNodeOf } = plan;
  const holders = serversWithCopies(plan);
  const dataDisks = scenario.disks.filter(({ holds }) => holds !== 'quorum');
  const isStandalone = nodes.length === 1;
  const hasCopies = holders.length > 1;
  const hasSharedStorage =
    !isStandalone &&
    !hasCopies &&
    dataDisks.some((disk) => localNodeOf[scenario.disks.indexOf(disk)] === -1);
  const hasOwnDisks = hasCopies || (!hasSharedStorage && dataDisks.length > 0);
  const standby = plan.copies.find(({ kind }) => kind.hostKind === 'standby')?.kind;
  const [activeRole, otherRole] =
    scenario.replicas.length > 0
      ? ['Primary', 'Replica']
      : [isStandalone ? 'Server' : 'Active', standby ? 'Standby' : 'Passive'];
  const servers = nodes.map((node, index) => {
    const isActive = node === holders[0];
    const siteIndex = siteOf[index] ?? (standby && !isActive ? 1 : 0);
    const copies = holders.flatMap((holder, copy) =>
      hasOwnDisks && holder === node ? ([copy === 0 ? 'active' : 'passive'] as const) : [],
    );
    const site = scenario.sites[siteIndex]?.name ?? (standby && STANDBY_SITE_NAMES[siteIndex]);
    return { siteIndex, role: isActive ? activeRole : otherRole, isActive, copies, site };
  });
  return {
    servers: servers.toSorted((a, b) => a.siteIndex - b.siteIndex),
    dataLabel: hasCopies || plan.databases.length > 0 ? 'Database' : 'Data',
    hasSharedStorage,
    hasOnlyBackup: isStandalone && !hasCopies && plan.databases.length > 0,
    lag: standby && standby.lagTime > 0 ? describeDuration(standby.lagTime) : undefined,
  };
}

/** Returns the text alternative of a design's picture. */
export function describeDesign(design: Design): string {
  const { servers, dataLabel, hasSharedStorage, hasOnlyBackup, lag } = design;
  const siteCount = new Set(servers.flatMap(({ site }) => site ?? [])).size;
  const copyCount = hasSharedStorage ? 1 : servers.flatMap(({ copies }) => copies).length;
  const copies = copyCount === 1 ? '1 copy' : `${copyCount} copies`;
  const storage = hasSharedStorage ? ' on shared storage' : '';
  const contents = describeList([
    ...(copyCount > 0 ? [`${copies} of the ${dataLabel.toLowerCase()}${storage}`] : []),
    ...(hasOnlyBackup ? ['a backup'] : []),
    ...(lag === undefined ? [] : [`a replay lag of ${lag}`]),
  ]);
  const where = siteCount > 1 ? ` in ${siteCount} sites` : '';
  return `${describeCount(servers.length, 'server')}${where}${contents && ` with ${contents}`}.`;
}

/** The four Exchange 2007 designs, each with its built-in scenario. */
export const EXCHANGE_DESIGNS = [
  { id: 'lcr', scenario: 'lcr', name: 'LCR', summary: 'one server, two copies' },
  { id: 'scc', scenario: 'scc-two-nodes', name: 'SCC', summary: 'two servers, one copy' },
  { id: 'ccr', scenario: 'ccr', name: 'CCR', summary: 'two servers, two copies' },
  { id: 'scr', scenario: 'scr', name: 'SCR', summary: 'a delayed standby copy' },
] as const;
