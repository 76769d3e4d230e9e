import { FAULT_IDS, type DesignId, type FaultId, type ComparisonTable } from './types.ts';
import type { SourceId } from './sources.ts';

/** The infrastructure that a design can need, in order of recommendation (simplest first). */
export const INFRASTRUCTURE_LEVELS = [
  'a server',
  'more disks',
  'a second server',
  'a cluster',
] as const;

export interface Design {
  /** The short name, used as a column heading. */
  readonly name: string;
  readonly fullName: string;
  /** A short description of the design, shown below an abbreviated name. */
  readonly shortDescription: string;
  /** Describes the design. Only a design whose size can change uses the number of nodes. */
  readonly describe: (nodes?: number) => string;
  /** A sentence that is displayed under the label “Choose it when”. */
  readonly chooseWhen: string;
  /** A sentence that is displayed under the label “Avoid it when”. */
  readonly avoidWhen: string;
  /** Why to prefer this design to an equally simple one. Displayed after “Choose <design>”. */
  readonly advantage?: string;
  /** How the design recovers from a failure. Displayed as the reason for a recommendation. */
  readonly recovery: string;
  /** Set if the design survives the loss of a site only when it is stretched or has a standby. */
  readonly siteAdvice?: string;
  readonly infrastructure: (typeof INFRASTRUCTURE_LEVELS)[number];
  readonly sharesStorage: boolean;
  /** True if the design can be combined with standby continuous replication (SCR). */
  readonly canHaveStandby?: true;
  /** Old URL anchors that now point to the advice on this design, so that existing links still work. */
  readonly oldAnchors?: readonly string[];
  /** The slug of the article about the design. */
  readonly article?: string;
  readonly modernEquivalent: { readonly text: string; readonly sources: readonly SourceId[] };
}

const NODE_COUNTS = ['Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight'];

export const DESIGNS: Readonly<Record<DesignId, Design>> = {
  'one-server': {
    name: 'One server',
    fullName: 'One server with backups',
    shortDescription: 'One copy and a backup',
    describe: () => 'A single server with no redundancy, backed up every night.',
    chooseWhen: 'You can accept hours of downtime and the loss of all mail since the last backup.',
    avoidWhen: 'You cannot afford the downtime of repairing the server or restoring a backup.',
    recovery: 'After a failure, you repair the server or restore the latest backup.',
    infrastructure: 'a server',
    sharesStorage: false,
    article: 'high-availability-fundamentals',
    modernEquivalent: {
      text: 'Any service that runs on one server and relies on backups for recovery.',
      sources: [],
    },
  },
  lcr: {
    name: 'LCR',
    fullName: 'Local continuous replication (LCR)',
    shortDescription: 'One server, two copies',
    describe: () => 'One server that keeps a passive copy of its database on separate disks.',
    chooseWhen:
      'You have only one server and want to recover from a disk failure or a corrupted database without restoring a backup.',
    avoidWhen:
      'You need protection from server failures or automatic recovery. LCR keeps both copies on one server, and an administrator must activate the passive copy.',
    recovery: 'If a disk fails, you can activate a second copy of the database on the same server.',
    infrastructure: 'more disks',
    sharesStorage: false,
    article: 'local-continuous-replication',
    modernEquivalent: {
      text: 'Exchange 2010 removed LCR. A database availability group (DAG) uses the same log shipping technique to keep copies on other servers.',
      sources: ['databaseGroup'],
    },
  },
  scc: {
    name: 'SCC',
    fullName: 'Single copy cluster (SCC)',
    shortDescription: 'Two servers, one copy',
    describe: (nodes = 2) =>
      `${NODE_COUNTS[nodes - 2] ?? nodes} clustered servers that share one copy of the database on shared storage.`,
    chooseWhen:
      'You need automatic failover with no data loss when a server fails, and you already have reliable shared storage.',
    avoidWhen:
      'You need protection from storage failures. There is only one copy of the database, so the shared storage is a single point of failure.',
    advantage: 'if a failover must not lose data',
    recovery: 'If one node fails, the other takes over the shared disks automatically.',
    infrastructure: 'a cluster',
    sharesStorage: true,
    canHaveStandby: true,
    article: 'single-copy-clusters',
    modernEquivalent: {
      text: 'A SQL Server failover cluster instance (FCI). As in an SCC, the shared storage is a single point of failure.',
      sources: ['instance'],
    },
  },
  ccr: {
    name: 'CCR',
    fullName: 'Cluster continuous replication (CCR)',
    shortDescription: 'Two servers, two copies',
    describe: () =>
      'Two clustered servers that each have a copy of the database, with a file share witness for quorum.',
    chooseWhen:
      'You need automatic failover and a second copy of the database, without shared storage.',
    avoidWhen:
      'You need failover with no data loss. Log shipping is asynchronous, so the most recent changes might not have reached the passive copy.',
    advantage: 'if you need a second copy of the database',
    recovery:
      'If one node fails, the other takes over automatically with its own copy of the database.',
    siteAdvice:
      'For a second site, Microsoft recommends SCR, which an administrator activates. Stretched CCR has one node in each datacentre instead. The nodes must still belong to the same Active Directory site. On Windows Server 2003, they must also be in the same subnet.',
    infrastructure: 'a cluster',
    sharesStorage: false,
    canHaveStandby: true,
    oldAnchors: ['ccr-fails-over', 'ccr-restarts', 'ccr-network', 'ccr-page'],
    article: 'cluster-continuous-replication',
    modernEquivalent: {
      text: 'An Exchange database availability group (DAG) or a SQL Server Always On availability group. Unlike CCR, a DAG can fail over one database at a time.',
      sources: ['databaseGroup', 'availabilityGroup'],
    },
  },
  scr: {
    name: 'SCR',
    fullName: 'Standby continuous replication (SCR)',
    shortDescription: 'A standby at another site',
    describe: () =>
      'A mailbox server that sends its transaction logs to a standby server at another site. The standby server replays the logs after a delay.',
    chooseWhen:
      'You need disaster recovery at a second site, or you want a lagged copy so that you can recover permanently deleted data. You can also add SCR to an SCC or CCR cluster.',
    avoidWhen:
      'You need automatic failover. With SCR alone, an administrator must activate the standby server.',
    recovery: 'If the main site fails, you can activate a standby copy at a second site.',
    infrastructure: 'a second server',
    sharesStorage: false,
    oldAnchors: ['scr-activated', 'scr-restart', 'scr-logs-left'],
    article: 'standby-continuous-replication',
    modernEquivalent: {
      text: 'SQL Server log shipping also has a configurable delay and manual failover.',
      sources: ['logShipping'],
    },
  },
};

export const DESIGN_IDS = Object.keys(DESIGNS) as readonly DesignId[];

/** Builds a table with a value for each design and fault. */
export function buildComparisonTable<Value>(
  rowOf: (design: DesignId) => (fault: FaultId) => Value,
): ComparisonTable<Value> {
  return Object.fromEntries(
    DESIGN_IDS.map((design) => {
      const cellFor = rowOf(design);
      return [design, Object.fromEntries(FAULT_IDS.map((fault) => [fault, cellFor(fault)]))];
    }),
  ) as ComparisonTable<Value>;
}
