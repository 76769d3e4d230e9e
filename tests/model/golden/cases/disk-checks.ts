import type { GoldenCase } from '../sourced-claim.ts';
import {
  happensTimes,
  happensOnce,
  firstHappensAt,
  never,
  outcome,
  timeBetween,
} from '../checks.ts';

/** Test cases in which a disk is marked dirty, so chkdsk runs before the disk comes online. */
export const diskCheckCases: readonly GoldenCase[] = [
  {
    name: 'dirty-disk-is-checked-after-a-failover',
    cluster: {},
    actions: ['0s dirty E', '1m power-off NODE1'],
    claims: {
      'The disk stays in the online pending state until chkdsk finishes (KB 176970)': timeBetween(
        'resource-going-online disk-E',
        'resource-online disk-E',
        '1202s',
      ),
      'PendingTimeout does not interrupt chkdsk (askcore 2012-03-05, a check of 80 hours)':
        never('resource-failed'),
      'The mailbox server comes online on NODE2 after chkdsk (KB 176970)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'dirty-quorum-disk-delays-failover',
    cluster: {},
    actions: ['0s dirty Q', '1m power-off NODE1'],
    claims: {
      'No node takes quorum until chkdsk finishes on the quorum disk (KB 176970)': timeBetween(
        'disk-check-started Q',
        'quorum-taken',
        '20m',
        '21m',
      ),
      'The mailbox server fails over only after chkdsk finishes (KB 176970)': timeBetween(
        'disk-check-started Q',
        'group-taken EXMBX',
        '20m',
        '21m',
      ),
      'NODE2 does not lose arbitration during chkdsk (rule: take-quorum)':
        never('quorum-reserve-refused'),
    },
  },
  {
    name: 'dirty-disk-is-not-checked-or-fails-2008',
    cluster: { profile: 'windows-server-2008' },
    actions: [
      '0s dirty E',
      '0s set disk-E.DiskRunChkDsk 4',
      '1m move EXMBX NODE2',
      '10m set disk-E.DiskRunChkDsk 5',
      '11m move EXMBX NODE1',
      '30m set disk-E.DiskRunChkDsk 0',
      '30m bring-online EXMBX',
    ],
    claims: {
      'With DiskRunChkDsk 4, the disk comes online without a check (Failover Cluster API: DiskRunChkDsk)':
        firstHappensAt('service-restored', '1m', '2m'),
      'With DiskRunChkDsk 5, the disk fails on both nodes instead of being checked (Failover Cluster API: DiskRunChkDsk)':
        happensTimes(4, 'resource-failed disk-E'),
      'With DiskRunChkDsk 0, chkdsk runs (Failover Cluster API: DiskRunChkDsk)': happensOnce(
        'disk-check-started E',
        '30m',
        '31m',
      ),
    },
  },
];
