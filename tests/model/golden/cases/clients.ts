import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  happensOnce,
  firstHappensAt,
  mailCounts,
  never,
  outage,
  outcome,
  timeBetween,
  happensWith,
} from '../checks.ts';

/** The effect of a failover on clients and mail delivery. */
export const clientCases: readonly GoldenCase[] = [
  {
    name: 'routers-ignore-gratuitous-arp',
    cluster: { parameters: { gratuitousArpAccepted: 0 } },
    actions: ['0s move EXMBX NODE2'],
    claims: {
      'Routers keep sending to the old node after the IP address gets a new MAC address (KB 244331)':
        outcome('down on NODE2', '30s'),
      'The ARP cache entry expires 240 s after the IP address comes online on NODE2 (assumption: arpCacheDuration)':
        all(happensOnce('address-learned EXMBX', '250s'), outage('250s')),
      'The database is online after 24 s, long before clients can reach it (rule: bring-online)':
        happensOnce('resource-online mailbox-database', '24s'),
    },
  },
  {
    name: 'arp-cache-expires-after-each-of-two-moves',
    cluster: { parameters: { gratuitousArpAccepted: 0, arpCacheDuration: 60_000 } },
    actions: ['0s move EXMBX NODE2', '5m move EXMBX NODE1'],
    claims: {
      'Routers learn the new MAC address 70 s after the first move (assumption: arpCacheDuration)':
        firstHappensAt('address-learned EXMBX', '70s'),
      'Routers learn the original MAC address 70 s after the move back (assumption: arpCacheDuration)':
        firstHappensAt('address-learned EXMBX', '370s', '370s', undefined, 2),
      'Clients see two outages of 70 s (rule: answer-clients)': outage('140s'),
    },
  },
  {
    name: 'clients-and-mail-after-a-failover',
    cluster: { profile: 'windows-server-2008' },
    actions: ['0s power-off NODE1'],
    claims: {
      'All clients reconnect within 15 s, because Outlook retries every 10 s and Outlook Web Access every 15 s (assumption: webRetryPeriod)':
        timeBetween('service-restored', 'clients-reconnected', '10s', '15s'),
      'Queued mail is delivered within the 60 s retry interval (assumption: queueRetryPeriod)':
        timeBetween('service-restored', 'queue-delivered', '0s', '60s'),
      'All 240 clients reconnect (assumption: mailboxes)': happensWith('clients-reconnected', {
        clients: 240,
      }),
      'Mail is delayed but not lost or duplicated (rule: retry-queue)': mailCounts({
        waiting: 0,
        lost: 0,
        duplicated: 0,
      }),
    },
  },
  {
    name: 'store-crashes-while-clients-reconnect',
    cluster: {},
    actions: ['0s move EXMBX NODE2', '26s crash information-store'],
    claims: {
      'Clients that were still reconnecting have to wait again (rule: reconnect)': firstHappensAt(
        'clients-reconnected',
        '46s',
        '90s',
      ),
      'A database that was mounted for 2 s has one log to replay (assumption: logGenerationPeriod)':
        happensWith('recovery-started mailbox-database', { logs: 1 }),
      'The outages total 35 to 40 s: 24 s for the move, the rest to detect the crash and restart the store (rule: answer-clients)':
        outage('35s', '40s'),
      'The crash does not cause a failover (assumption: exchangeServicesAffectGroup)':
        never('failover-started'),
    },
  },
];
