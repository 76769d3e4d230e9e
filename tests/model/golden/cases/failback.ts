import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensTimes,
  happensOnce,
  firstHappensAt,
  never,
  outage,
  outcome,
  timeBetween,
} from '../checks.ts';

const withFailback = (
  failback: 'prevent' | 'immediate' | { from: number; to: number },
): ClusterOptions => ({
  group: { EXMBX: { preferredOwners: ['NODE1', 'NODE2'], failback } },
});

/** The preferred owner loses power and rejoins at 425 s. */
const failAndRejoin = ['0s power-off NODE1', '5m power-on NODE1'];

/** Failback policies and failback windows. */
export const failbackCases: readonly GoldenCase[] = [
  {
    name: 'failback-is-prevented-unless-allowed',
    cluster: withFailback('prevent'),
    actions: failAndRejoin,
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'A preferred owner list alone does not cause failback (Failover Cluster API: AutoFailbackType)':
        never('failback-started'),
      'The mailbox server stays on NODE2 (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'immediate-failback',
    cluster: withFailback('immediate'),
    actions: failAndRejoin,
    claims: {
      'Without a window, failback starts as soon as NODE1 rejoins, as the model assumes (rule: fail-back)':
        timeBetween('node-joined NODE1', 'failback-started EXMBX', '0s', '1s'),
      'Failback causes a second outage, which the model assumes to be 24 s (Failover Cluster API: Failover)':
        all(happensTimes(2, 'service-restored'), outage('68s', '69.2s')),
      'The mailbox server returns to NODE1 (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE1'),
    },
  },
  {
    name: 'failback-at-night',
    cluster: withFailback({ from: 22, to: 5 }),
    actions: failAndRejoin,
    until: '11h',
    claims: {
      'The mailbox server stays on NODE2 outside the failback window (assumption: hourAtStart)':
        outcome('online on NODE2', '9h'),
      'Failback starts when the window opens at 22:00, 10 h after the scenario starts at noon (assumption: hourAtStart)':
        happensOnce('failback-started EXMBX', '35939.8s'),
      'The mailbox server returns to its preferred owner (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE1', '10h'),
    },
  },
  {
    name: 'failback-within-the-open-window',
    cluster: { ...withFailback({ from: 10, to: 14 }) },
    actions: failAndRejoin,
    claims: {
      'Failback starts as soon as NODE1 rejoins, because noon is inside the window (assumption: hourAtStart)':
        happensOnce('failback-started EXMBX', '425s', '426s'),
      'The mailbox server returns to NODE1 (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE1'),
      'Failback happens once (Failover Cluster API: AutoFailbackType)': happensTimes(
        1,
        'failback-started',
      ),
    },
  },
  {
    name: 'failback-is-allowed-by-an-administrator',
    cluster: {},
    actions: [
      '0s set EXMBX.AutoFailbackType allow',
      '1s power-off NODE1',
      '5m power-on NODE1',
      '10m set EXMBX.FailbackWindowStart 13',
      '10m set EXMBX.FailbackWindowEnd 14',
      '10m set EXMBX.PreferredOwners NODE1',
    ],
    until: '3h',
    claims: {
      'There is no failback without a preferred owner list (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE2', '599s'),
      'With a preferred owner and a window from 13:00 to 14:00, failback waits until 13:00 (assumption: hourAtStart)':
        happensOnce('failback-started EXMBX', '3539.8s'),
      'The mailbox server returns to NODE1 (Failover Cluster API: AutoFailbackType)':
        outcome('online on NODE1'),
    },
  },
  {
    name: 'failback-to-a-node-that-dies-again',
    cluster: withFailback('immediate'),
    actions: [...failAndRejoin, '430s power-off NODE1'],
    claims: {
      'Without a window, failback starts at 425 s when NODE1 rejoins, as the model assumes (rule: fail-back)':
        firstHappensAt('failback-started EXMBX', '425s', '426s'),
      'NODE2 brings the group online again when NODE1 fails before receiving it (rule: take-back)':
        outcome('online on NODE2'),
      'The failed failback adds an outage of 37.2 to 38.4 s (rule: answer-clients)': outage(
        '81.2s',
        '83.6s',
      ),
    },
  },
];
