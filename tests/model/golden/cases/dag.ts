import { loadScenario } from '#authoring';
import { isCausedBy, happensOnce, inOrder, never, happensWith } from '../checks.ts';
import type { GoldenCase } from '../sourced-claim.ts';

/** Database availability groups (DAGs), where each database fails over independently. */
export const dagCases: readonly GoldenCase[] = [
  {
    name: 'best-copy-is-too-many-logs-behind',
    cluster: loadScenario('dag'),
    actions: [
      '0s fail DB1.MBX1',
      '1m fail DB4.MBX3',
      '2m fail DB4.MBX1',
      '10m accept-loss DB4.MBX2',
    ],
    claims: {
      'DB1 fails over to the copy with the shortest copy queue (Microsoft, Active Manager)':
        happensWith('copy-selected DB1.MBX3', { missing: 0 }),
      'A copy that is 8 logs behind is refused when AutoDatabaseMountDial allows 6 (Microsoft, Set-MailboxServer)':
        happensWith('copy-refused DB4.MBX2', {
          missing: 8,
          accepted: 6,
        }),
      'The copy mounts after an administrator accepts the data loss (Microsoft, Active Manager)':
        isCausedBy('copy-mounted DB4.MBX2', 'loss-accepted DB4.MBX2'),
      'The unaffected database DB2 stays mounted (Microsoft, Active Manager)': never(
        'copy-dismounted DB2.MBX2',
      ),
    },
  },
  {
    name: 'database-that-lost-every-copy-is-restored',
    cluster: loadScenario('dag'),
    actions: [
      '0s fail DB1.MBX1',
      '1m fail DB1.MBX3',
      '2m fail DB1.MBX2',
      '10m repair DB1.MBX2',
      '11m restore-backup DB1.MBX2',
    ],
    claims: {
      'A database without a healthy copy stays dismounted (Microsoft, Active Manager)': happensWith(
        'no-copy-found DB1',
        { obstacles: 'MBX1:failed MBX2:failed MBX3:failed' },
      ),
      'The restore ends 30 minutes after it starts (assumption: restoreDuration)': happensOnce(
        'database-restore-ended DB1.MBX2',
        '41m',
      ),
      'A backup is restored to the replacement disk (rule: restore-backup)': inOrder(
        'copy-disk-replaced DB1.MBX2',
        'database-restore-ended DB1.MBX2',
      ),
    },
  },
  {
    name: 'dac-mode-blocks-mounting-until-all-servers-are-accounted-for',
    cluster: loadScenario('dag-dac'),
    actions: [
      '0s power-off MBX4',
      '10m power-off MBX1',
      '10m power-off MBX2',
      '10m power-off MBX3',
      '30m power-on MBX1',
      '30m power-on MBX2',
      '30m power-on MBX3',
      '1h leave-out MBX4',
      '2h power-on MBX4',
      '3h take-back MBX4',
    ],
    claims: {
      'Three of the four servers form the cluster (Microsoft, Datacenter Activation Coordination mode)':
        happensOnce('cluster-formed', '30m', '40m'),
      'With DatacenterActivationMode on, MBX1 may mount databases only after MBX4 is marked as stopped (Microsoft, Datacenter Activation Coordination mode)':
        isCausedBy('mount-permitted MBX1', 'member-left-out MBX4'),
      'MBX4 rejoins only after an administrator adds it back (Microsoft, Datacenter switchovers)':
        isCausedBy('node-joined MBX4', 'member-taken-back MBX4'),
      'DB1 mounts on MBX1 again once mounting is permitted (Microsoft, Datacenter Activation Coordination mode)':
        inOrder('mount-permitted MBX1', 'copy-mounted DB1.MBX1'),
    },
  },
  {
    name: 'suspended-copy-triggers-lagged-copy-play-down',
    cluster: loadScenario('dag-late'),
    actions: [
      '0s suspend-copy DB2.MBX3',
      '1h resume-copy DB2.MBX3',
      '1h purge-mailbox DB1',
      '24h suspend-copy DB1.MBX2',
      '240h resume-copy DB1.MBX2',
    ],
    claims: {
      'Automatic play-down of the lagged copy starts a day after another copy is suspended (Exchange Team Blog, 3 March 2016)':
        happensOnce('late-copy-hurried DB1.MBX4', '48h'),
      'Play-down replays the mailbox purge into the lagged copy (Exchange Team Blog, 3 March 2016)':
        inOrder('late-copy-hurried DB1.MBX4', 'purge-replayed-late DB1.MBX4'),
      'The disk of the active copy fills with logs that the suspended copy still needs (Microsoft, Manage mailbox database copies)':
        isCausedBy('copy-disk-filled DB1.MBX1', 'database-copy-suspended DB1.MBX2'),
      'The logs are truncated after the suspended copy is resumed (Microsoft, Manage mailbox database copies)':
        isCausedBy('copy-disk-emptied DB1.MBX1', 'database-copy-resumed DB1.MBX2'),
    },
  },
  {
    name: 'failed-copy-is-reseeded',
    cluster: loadScenario('dag'),
    actions: [
      '0s fail DB1.MBX1',
      '5m repair DB1.MBX1',
      '6m seed-copy DB1.MBX1',
      '10m remove-copy DB1.MBX1',
      '20m seed-copy DB1.MBX1',
      '1h fail DB1.MBX3',
    ],
    claims: {
      'Removing the copy interrupts its reseed (rule: seed-copy)': inOrder(
        'database-copy-removed DB1.MBX1',
        'copy-reseed-ended DB1.MBX1',
      ),
      'The new disk is reseeded only after it has been fitted (rule: seed-copy)': inOrder(
        'copy-disk-replaced DB1.MBX1',
        'copy-reseed-started DB1.MBX1',
      ),
      'The reseeded copy can be activated (Microsoft, Update a mailbox database copy)': happensOnce(
        'copy-mounted DB1.MBX1',
        '1h',
        '61m',
      ),
    },
  },
  {
    name: 'mailbox-is-recovered-from-a-lagged-copy',
    cluster: loadScenario('dag-late'),
    actions: [
      '0s purge-mailbox DB1',
      '1h suspend-copy DB1.MBX4',
      '2h recover-mailbox DB1.MBX4',
      '9h resume-copy DB1.MBX4',
    ],
    claims: {
      'The recovery takes as long as a restore and the replay of 167 hours of logs (assumption: restoreDuration)':
        happensOnce('mailbox-recovery-ended DB1.MBX4', '484m'),
      'The recovery does not interrupt mail (rule: recover-mailbox)': never('service-lost'),
      'Resuming the copy no longer loses the mailbox (Microsoft, Activate a lagged mailbox database copy)':
        never('purge-replayed-late'),
    },
  },
  {
    name: 'member-fails-after-a-switchover',
    cluster: loadScenario('dag-two-sites'),
    actions: [
      '0s power-off MBX1',
      '0s power-off MBX2',
      '0s fail share',
      '10m force-quorum MBX3 MBX4',
      '20m power-off MBX3',
    ],
    claims: {
      'The second site mounts the databases after the switchover (Microsoft, Active Manager)':
        inOrder('quorum-forced MBX3', 'copy-mounted DB1.MBX3'),
      'The last member has two of three votes with the alternate witness (rule: count-votes)':
        happensWith('votes-counted MBX4', { votes: 2, of: 3, witness: 'alternate' }),
      'That member then mounts the other member’s databases (Microsoft, Active Manager)':
        happensOnce('copy-mounted DB1.MBX4', '20m', '22m'),
    },
  },
];
