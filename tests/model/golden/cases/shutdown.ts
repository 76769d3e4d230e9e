import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  isCausedBy,
  happensOnce,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  outage,
  outcome,
  groupOwners,
  refuses,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';

/** Graceful and interrupted shutdowns of nodes and cluster services. */
export const shutdownCases: readonly GoldenCase[] = [
  {
    name: 'active-node-shuts-down',
    cluster: {},
    actions: ['0s shut-down NODE1'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'NODE1 moves its groups and announces that it is leaving, so there is no arbitration (assumption: shutdownIsAnnounced)':
        all(
          inOrder('node-shutting-down NODE1', 'group-moved EXMBX', 'node-left NODE1'),
          never('node-declared-down', 'quorum-challenged'),
        ),
      'The outage is that of a manual failover: 9 s to go offline and 15 s to come online (rule: answer-clients)':
        outage('24s'),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
      'The Cluster Group and the quorum disk also move (assumption: shutdownIsAnnounced)':
        groupOwners({
          ClusterGroup: 'NODE2',
          EXMBX: 'NODE2',
        }),
      'The node is off 20 s after its cluster service has stopped (assumption: shutdownDuration)':
        happensOnce('node-shut-down NODE1', '29s', '30s'),
    },
  },
  {
    name: 'active-node-shuts-down-unannounced',
    cluster: { parameters: { shutdownIsAnnounced: 0 } },
    actions: ['0s shut-down NODE1'],
    claims: {
      'NODE2 detects the shutdown only through missed heartbeats (KB Q252974)': happensOnce(
        'node-declared-down NODE1',
        '6s',
        '7.2s',
      ),
      'The outage is the same as after a power loss (KB Q252974)': outage('44s', '45.2s'),
      'No message is lost (rule: recover-database)': mailCounts({ lost: 0 }),
    },
  },
  {
    name: 'active-node-shuts-down-with-a-slow-database-2008',
    cluster: { profile: 'windows-server-2008', parameters: { databaseDismountDuration: 60_000 } },
    actions: ['0s shut-down NODE1'],
    claims: {
      'The cluster service stops after 15 s, as on Windows Server 2003 (assumption: shutdownAllowance)':
        happensOnce('cluster-service-stopped NODE1', '15s', '15s', { reason: 'node-shut-down' }),
      'The database has not dismounted by then, so NODE2 has to replay the logs (assumption: shutdownAllowance)':
        isCausedBy('recovery-started mailbox-database', 'node-shutting-down NODE1'),
      'The mailbox server comes online on NODE2 (rule: answer-clients)': outcome('online on NODE2'),
    },
  },
  {
    name: 'active-node-shuts-down-with-a-slow-database',
    cluster: { parameters: { databaseDismountDuration: 60_000 } },
    actions: ['0s shut-down NODE1'],
    claims: {
      'The cluster service stops after its 15 s allowance, before the database has dismounted (KB Q252974)':
        happensOnce('cluster-service-stopped NODE1', '15s', '15s', { reason: 'node-shut-down' }),
      'The other node has to replay the logs (KB Q252974)': isCausedBy(
        'recovery-started mailbox-database',
        'node-shutting-down NODE1',
      ),
      'NODE2 takes over immediately after the announced shutdown, with an outage of 40 s (assumption: shutdownIsAnnounced)':
        outage('40s', '40.5s'),
    },
  },
  {
    name: 'active-node-restarts',
    cluster: {},
    actions: ['0s restart NODE1'],
    claims: {
      'NODE1 is up again after 9 s to move its groups, 20 s to shut down and 120 s to boot (assumption: shutdownDuration)':
        happensOnce('node-booted NODE1', '149s', '150s'),
      'NODE1 rejoins 5 s after booting (assumption: joinDuration)': happensOnce(
        'node-joined NODE1',
        '154s',
        '155s',
      ),
      'The outage is that of a manual failover (rule: answer-clients)': outage('24s'),
      'The mailbox server does not fail back (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'passive-node-shuts-down',
    cluster: { profile: 'windows-server-2008', quorum: 'node-and-disk-majority' },
    actions: ['0s shut-down NODE2', '5m power-on NODE2'],
    claims: {
      'Clients see no outage (rule: answer-clients)': never('service-lost'),
      'The votes are recounted without waiting for missed heartbeats (TechNet cc773510)': all(
        happensWith('votes-counted NODE1', { votes: 1, of: 3 }),
        never('node-declared-down'),
      ),
      'NODE2 rejoins (assumption: joinDuration)': happensOnce('node-joined NODE2', '425s'),
    },
  },
  {
    name: 'cluster-service-is-stopped-and-started',
    cluster: {},
    actions: [
      '0s stop-cluster-service NODE1',
      '5m stop-cluster-service NODE1',
      '6m start-cluster-service NODE1',
      '7m start-cluster-service NODE1',
    ],
    claims: {
      'NODE1 moves its groups before its cluster service stops, as the model assumes for a graceful stop (assumption: shutdownIsAnnounced)':
        inOrder(
          'cluster-service-stopping NODE1',
          'group-moved EXMBX',
          'cluster-service-stopped NODE1',
        ),
      'The outage is that of a manual failover (rule: answer-clients)': outage('24s'),
      'A manually stopped cluster service stays stopped and cannot be stopped again (assumption: clusterServiceRestartDelay)':
        all(
          clusterServiceStates({ NODE1: 'stopped' }, '359s'),
          refuses('not-a-member', 'already-so'),
        ),
      'NODE1 rejoins 5 s after its cluster service is started (assumption: joinDuration)':
        happensOnce('node-joined NODE1', '365s'),
    },
  },
  {
    name: 'last-node-is-shut-down',
    cluster: {},
    actions: ['0s power-off NODE2', '1m shut-down NODE1', '10m power-on NODE1'],
    claims: {
      'The groups go offline cleanly, because no other node can take them (Failover Cluster API: Failover)':
        all(
          never('group-moved'),
          inOrder('resource-offline mailbox-database', 'node-shut-down NODE1'),
        ),
      'NODE1 boots at 720 s, forms the cluster in 10 s and brings the groups online in 15 s (KB 309186)':
        firstHappensAt('service-restored', '745s'),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
    },
  },
  {
    name: 'actions-on-a-powered-off-node-are-refused',
    cluster: {},
    actions: [
      '0s power-off NODE2',
      '30s shut-down NODE2',
      '31s restart NODE2',
      '32s hang NODE2',
      '33s wake NODE1',
      '34s power-off NODE2',
      '35s start-cluster-service NODE2',
      '36s pause-node NODE2',
      '37s move EXMBX NODE2',
    ],
    claims: {
      'Actions on a powered-off node are refused, and so is waking a node that is not hung (rule: refuse)':
        refuses(
          'system-not-up',
          'system-not-up',
          'system-not-up',
          'already-so',
          'already-so',
          'system-not-up',
          'system-not-up',
          'not-a-member',
        ),
      'The refused actions cause no outage (rule: answer-clients)': never('service-lost'),
      'The mailbox server stays online on NODE1 (TechNet bb676571)': outcome('online on NODE1'),
    },
  },
];
