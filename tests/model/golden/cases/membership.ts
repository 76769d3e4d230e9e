import type { GoldenCase } from '../sourced-claim.ts';
import {
  initialOutcome,
  isCausedBy,
  happensTimes,
  happensOnce,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  noOutage,
  outage,
  outcome,
  clusterServiceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

const startsOnNode1 = initialOutcome('online on NODE1');

/**
 * Nodes that fail and rejoin on Windows Server 2003. A group takes 25 s to come online: IP address
 * 1 s, network name 4 s, store 8 s, 20 logs of 0.5 s each, mount 2 s.
 */
export const membership2003Cases: readonly GoldenCase[] = [
  {
    name: 'active-node-loses-power',
    cluster: {},
    actions: ['0s power-off NODE1'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)': startsOnNode1,
      'NODE2 declares NODE1 down after six missed heartbeats of 1.2 s (KB 892422)': happensOnce(
        'node-declared-down NODE1',
        '6s',
        '7.2s',
        { silentMs: 7_200, by: 'NODE2' },
      ),
      'The regroup takes 3 s (assumption: regroupDuration)': (run) =>
        timeBetween('regroup-started NODE2', 'regroup-ended NODE2', '3s')(run),
      'The bus is reset at once and the quorum disk reserved 7 s later (KB 309186)': timeBetween(
        'quorum-challenged NODE2',
        'quorum-reserved NODE2',
        '7s',
      ),
      'The quorum is online 10 s after the reset, and NODE2 takes the mailbox server (KB 309186)':
        timeBetween('quorum-challenged NODE2', 'group-taken EXMBX', '10s'),
      'Replaying 20 logs after the unclean stop takes 10 s (assumption: recoveryDurationPerLog)':
        timeBetween('recovery-started mailbox-database', 'recovery-ended mailbox-database', '10s'),
      'Outage: 6 to 7.2 s detection, 3 s regroup, 10 s arbitration, 25 s to come online (rule: answer-clients)':
        outage('44s', '45.2s'),
      'No message is lost, because both nodes use the same disks (TechNet aa997195)': mailCounts({
        lost: 0,
      }),
    },
  },
  {
    name: 'active-node-loses-power-quorum-disk-on-the-passive-node',
    cluster: { quorumOwner: 'NODE2' },
    actions: ['0s power-off NODE1'],
    claims: {
      'There is no challenge or bus reset, because NODE2 already owns the quorum disk (KB 309186)':
        never('quorum-challenged', 'reservation-renewed'),
      'NODE2 waits the 7 s that a challenger would need, and the margin of 1.2 s (assumption: defenceMargin)':
        timeBetween('regroup-ended NODE2', 'quorum-defended NODE2', '8.2s'),
      'The regroup takes 3 s, within the 5 s allowed for one stage from Windows Server 2012 on (Failover Cluster API: ClusSvcRegroupOpeningTimeout (2012))':
        timeBetween('regroup-started NODE2', 'regroup-ended NODE2', '3s'),
      'The checkpoint depth of 20 MB leaves 20 logs of 1 MB to replay (smtp25.blogspot.com, May 2007)':
        happensWith('recovery-started mailbox-database', { logs: 20 }),
      'The outage is 6 to 7.2 s for detection, 3 s to regroup, 8.2 s to defend the quorum and 25 s to come online (rule: answer-clients)':
        outage('42.2s', '43.4s'),
      'The mailbox server ends up on NODE2 (TechNet bb676571)': outcome('online on NODE2'),
    },
  },
  {
    name: 'passive-node-loses-power',
    cluster: {},
    actions: ['0s power-off NODE2', '5m power-on NODE2'],
    claims: {
      'The mailbox server starts on NODE1 (rule: answer-clients)': startsOnNode1,
      'Clients see no outage (rule: answer-clients)': noOutage,
      'NODE1 declares NODE2 down after 6 to 7.2 s (KB 892422)': happensOnce(
        'node-declared-down NODE2',
        '6s',
        '7.2s',
      ),
      'NODE2 rejoins after 120 s to boot and 5 s to join (assumption: joinDuration)': happensOnce(
        'node-joined NODE2',
        '425s',
      ),
      'No group has moved (Failover Cluster API: AutoFailbackType)': never('group-moved'),
    },
  },
  {
    name: 'node-comes-back-and-its-successor-fails',
    cluster: {},
    actions: ['0s power-off NODE1', '5m power-on NODE1', '10m power-off NODE2'],
    claims: {
      'NODE1 is back after 425 s (assumption: bootDuration)': happensOnce(
        'node-joined NODE1',
        '425s',
      ),
      'The mailbox server does not fail back to NODE1 automatically (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE2', '9m'),
      'The failover back to NODE1 takes as long as the first one (KB 309186)': outage(
        '88s',
        '90.4s',
      ),
      'The mailbox server is online on NODE1 again (rule: answer-clients)':
        outcome('online on NODE1'),
    },
  },
  {
    name: 'both-nodes-lose-power',
    cluster: {},
    actions: ['0s power-off NODE1', '0s power-off NODE2', '1m power-on NODE1', '1m power-on NODE2'],
    claims: {
      'Both nodes boot at 180 s, find no cluster and challenge for the quorum disk (rule: form-cluster)':
        happensTimes(2, 'quorum-challenged'),
      'NODE1 reserves the quorum disk, and NODE2 loses arbitration and joins later (KB 309186)':
        inOrder('quorum-reserved NODE1', 'quorum-reserve-refused NODE2', 'node-joined NODE2'),
      'Outage: 60 s without power, 120 s boot, 10 s arbitration, 25 s to come online (assumption: bootDuration)':
        outage('215s'),
    },
  },
  {
    name: 'nodes-with-staggered-boot-menus',
    cluster: {
      feeds: { NODE1: ['feed-1'], NODE2: ['feed-1'] },
      node: { NODE1: { bootDelay: 5_000 }, NODE2: { bootDelay: 20_000 } },
    },
    actions: ['0s fail feed-1', '1m repair feed-1'],
    claims: {
      'The shared power feed turns off both nodes (rule: lose-power)': happensTimes(
        2,
        'node-powered-off',
      ),
      'Both nodes start automatically when power returns (assumption: powerReturnsOn)':
        happensTimes(2, 'node-powered-on'),
      'NODE1 waits 5 s at its boot menu and NODE2 20 s, so NODE1 is up first (Windows IT Pro, stagger the boot menus)':
        inOrder('node-booted NODE1', 'quorum-challenged NODE1', 'node-booted NODE2'),
      'Only one node challenges for the quorum disk (Windows IT Pro, stagger the boot menus)':
        happensTimes(1, 'quorum-challenged'),
      'Outage: 60 s without power, 5 s boot menu, 120 s boot, 10 s arbitration, 25 s to come online (assumption: bootDuration)':
        outage('220s'),
    },
  },
  {
    name: 'move-to-a-node-that-dies',
    cluster: {},
    actions: ['0s move EXMBX NODE2', '8s power-off NODE2'],
    claims: {
      'Dependents go offline first: the database before the store, and the network name before the IP address (Failover Cluster API: Failover)':
        inOrder(
          'resource-offline mailbox-database',
          'resource-offline information-store',
          'resource-offline network-name',
          'resource-offline ip-address',
        ),
      'NODE1 takes the group back once it has defended the quorum (rule: take-back)': timeBetween(
        'quorum-defended NODE1',
        'group-moved EXMBX',
        '0s',
      ),
      'The outage is 8 s until NODE2 fails, 6 to 7.2 s for detection, 3 s to regroup, 8.2 s of defence and 15 s to come online (rule: answer-clients)':
        outage('40.2s', '41.4s'),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
    },
  },
  {
    name: 'active-node-loses-power-and-the-passive-one-is-already-gone',
    cluster: {},
    actions: ['0s power-off NODE2', '1m power-off NODE1', '5m power-on NODE2'],
    claims: {
      'Losing the passive node causes no outage (rule: answer-clients)': outcome(
        'online on NODE1',
        '59s',
      ),
      'Losing the active node leaves no node to take over (TechNet bb676571)': outcome(
        'down on NODE1',
        '4m',
      ),
      'NODE2 boots at 420 s and forms the cluster from the quorum disk (KB 309186)': firstHappensAt(
        'quorum-taken NODE2',
        '430s',
      ),
      'The outage lasts from 60 s until 25 s after the cluster forms at 430 s (assumption: bootDuration)':
        outage('395s'),
      'The mailbox server runs on NODE2 while NODE1 is off (rule: take-group)': (run) => {
        outcome('online on NODE2')(run);
        clusterServiceStates({ NODE1: 'stopped', NODE2: 'running' })(run);
        isCausedBy('group-taken EXMBX', 'quorum-taken NODE2')(run);
      },
    },
  },
];
