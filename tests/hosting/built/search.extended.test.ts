// Checks that typical search queries find the right section of the built site.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LISTED_CAUSES, listCodes } from '#log-analyzer';
import { prepareSearchIndex, search, type SearchIndex } from '#search';
import { allAddressesOf } from '../../support/moved-anchors.ts';
import { dist } from '../support/dist.ts';

const indexFile = JSON.parse(readFileSync(join(dist, 'search.json'), 'utf8')) as SearchIndex;
const searchIndex = prepareSearchIndex(indexFile);

/** Includes each result's former addresses, so that an expectation survives a reworded heading. */
const topAddresses = (query: string, count: number): string[] =>
  search(searchIndex, query, count).results.flatMap(({ address }) => allAddressesOf(address));

test.each([
  ['split brain', 'glossary/#split-brain'],
  ['playground', 'playground/'],
  ['log analyser', 'symptoms/'],
  ['log analyzer', 'symptoms/'],
  ['analyse logs', 'symptoms/'],
  ['analyze logs', 'symptoms/'],
  ['log analysis', 'symptoms/'],
  ['regroupDuration', 'parameters/#regroupDuration'],
  ['failover step by step', 'articles/single-copy-clusters/#failover-step-by-step'],
  ['enabling LCR', 'articles/local-continuous-replication/#enabling-lcr'],
  ['partition', 'glossary/#partition'],
  ['reseed', 'glossary/#seeding'],
  ['master', 'glossary/#active-node'],
  ['primary', 'glossary/#active-node'],
  ['stun', 'symptoms/#removed-while-running'],
  ['1069', 'symptoms/#event-1069'],
  ['19407', 'symptoms/#event-19407'],
  ['error 823', 'symptoms/#cause-io-error'],
  ['event 1090', 'symptoms/#cause-cluster-database'],
  ['availability group failed over', 'symptoms/#lease-expired'],
  ['both nodes active', 'symptoms/#both-nodes-active'],
  ['which design should I choose', 'which-one/#needs'],
  ['where should the witness be placed', 'articles/votes/#where-to-place-the-witness'],
  ['the cluster service starts but nothing comes up', 'symptoms/#cluster-does-not-start'],
  ['why are two servers not enough', 'articles/votes/#why-two-nodes-need-a-witness'],
  ['where should I put the witness', 'articles/votes/#where-to-place-the-witness'],
  ['How many servers can a DAG have?', 'articles/database-availability-groups/'],
  [
    'Does replication replace backups?',
    'articles/high-availability-fundamentals/#high-availability-disaster-recovery-and-backup',
  ],
  ['enable DAC mode', 'articles/managing-database-availability-groups/#enable-dac-mode'],
  [
    'how to perform a datacenter switchover',
    'articles/managing-database-availability-groups/#perform-a-datacentre-switchover',
  ],
  [
    'activate a lagged copy',
    'articles/managing-database-availability-groups/#activate-a-lagged-copy',
  ],
  [
    'main server room lost, DAG copies say disconnected and healthy',
    'articles/managing-database-availability-groups/#perform-a-datacentre-switchover',
  ],
  ['enable SCR', 'articles/standby-continuous-replication/#enable-scr'],
  ['LCR copy failed', 'symptoms/#passive-copy-failed'],
  ['BSOD', 'symptoms/#cause-bugcheck'],
  ['veeam', 'symptoms/#removed-while-running'],
  ['last man standing', 'symptoms/#other-machine-had-the-vote'],
  ['reconnect', 'symptoms/#replica-does-not-connect'],
  [
    'lost log resilience',
    'articles/cluster-continuous-replication/#divergence-when-the-failed-node-returns',
  ],
  ['replay lag', 'articles/standby-continuous-replication/#how-replay-lag-works'],
  [
    '2 node cluster goes down when I reboot one node',
    'articles/votes/#why-two-nodes-need-a-witness',
  ],
  ['why not just two servers?', 'articles/votes/#why-two-nodes-need-a-witness'],
])('the top result for “%s” is %s', (query, expectedAddress) => {
  expect(topAddresses(query, 1)).toContain(expectedAddress);
});

test('searching for “corruption” ranks the section with that heading above the troubleshooting entry', () => {
  expect(topAddresses('corruption', 1)).toContain(
    'articles/local-continuous-replication/#database-corruption-and-accidental-deletion',
  );
  expect(topAddresses('corruption', 2)).toContain('symptoms/#database-is-corrupt');
});

test.each([
  ['how much uptime do I get from three copies', /#calculating-availability-in-series/],
  [
    'how big should the disk for the copy be',
    /local-continuous-replication\/#(?:requirements|before-you-begin)/,
  ],
  [
    'LCR copy on an external USB drive',
    /local-continuous-replication\/#(?:requirements|before-you-begin)/,
  ],
  [
    'install a service pack on an Exchange 2007 cluster',
    /patch-night\/(?:$|#related-maintenance-tasks)/,
  ],
  ['cluster service account password changed', /#cause-service-logon/],
  ['CCR public folders', /cluster-continuous-replication\/#requirements/],
  ['apply SP3 to my CCR cluster', /patch-night\/#related-maintenance-tasks/],
  ['Restore-StorageGroupCopy', /#activating-the-passive-copy/],
  ['availability group data files lost but no failover', /#faults-that-do-not-cause-a-failover/],
  ['41414', /#cause-replica-disconnected/],
  ['sync vs async replica which one loses data', /#asynchronous-commit-can-lose-data/],
  ['db won’t mount after failover', /#event-mount-failed/],
  ['drain vs pause', /#pausing-draining-and-stopping-a-node/],
  ['recover deleted mailbox', /#recover-a-mailbox-from-a-lagged-copy/],
])('“%s” finds its section in the top three results', (query, expected) => {
  expect(topAddresses(query, 3)).toContainEqual(expect.stringMatching(expected));
});

/** Questions that administrators asked, mostly in public, and the sections that answer them. */
const QUESTIONS = {
  'is the witness mandatory': 'glossary/#witness',
  // The next question comes from joshthecoder.com (May 2020).
  'The secondary is rebooted for patches, and the healthy primary goes down. Why?':
    'articles/patch-night/',
  // The next question comes from learn.microsoft.com/answers (question 447355).
  'I want to restart SQL Server on the secondary. Does the primary wait for it?':
    'sql-server-availability-group/#write-stalls',
  // The next questions come from Microsoft blogs: T. McMichael (January 2013), Ask PFE (June 2012)
  // and Ask Core (July 2012).
  'How do I force automount consensus?': '#databases-do-not-mount',
  'What exactly is a File Share Witness and when should I use one?': '#file-share-witness',
  'Having a problem with nodes being removed from active Failover Cluster membership?':
    '#event-1135',
  // The next question comes from serverfault.com (question 207724).
  'Hyper-V cluster behavior when losing network connectivity?': '#cluster-service-stopped',
  // The next questions come from issues at github.com/MicrosoftDocs: windowsserverdocs 1795,
  // OfficeDocs-Exchange 1834 and sql-docs 2755.
  'If there are even numbers of nodes at both sites, wouldn’t you need a witness in the case of failover to the second site?':
    '#where-to-place-the-witness',
  'What is the process of getting the DAG operational while working on the downed server?':
    '#restarting-a-dag-in-dac-mode',
  'Suppose the connection between primary and secondary replica is broken.': '#secondary-silent',
};

test.each(Object.entries(QUESTIONS))(
  'searching for “%s” returns the expected page in the top five results',
  (query, expectedAddress) => {
    expect(topAddresses(query, 5)).toContainEqual(expect.stringContaining(expectedAddress));
  },
);

test.each([
  ['SCC', 'single-copy-clusters'],
  ['LCR', 'local-continuous-replication'],
  ['CCR', 'cluster-continuous-replication'],
  ['SCR', 'standby-continuous-replication'],
  ['DAG', 'database-availability-groups'],
])('searching for “%s” returns the article on that topic first', (acronym, slug) => {
  expect(search(searchIndex, acronym).results[0]?.address).toBe(`articles/${slug}/`);
});

test.each(['', 'event ', 'error ', 'event id '])(
  'searching for “%s” followed by any known event ID ranks the entry for that ID first',
  (prefix) => {
    const ids = searchIndex.sections.flatMap(
      ({ address }) => /^symptoms\/#event-(.+)/.exec(address)?.[1] ?? [],
    );
    const topResultFor = (id: string) => search(searchIndex, prefix + id, 1).results[0]?.address;
    expect(ids.length).toBeGreaterThanOrEqual(112);
    expect(ids.filter((id) => topResultFor(id) !== `symptoms/#event-${id}`)).toEqual([]);
  },
);

test('an event’s result is titled with its meaning, and the list of sources is not part of any event', () => {
  const events = search(searchIndex, '5120').results.filter(({ address }) =>
    address.includes('#event-'),
  );
  expect(events.map(({ heading }) => heading)).toEqual([
    '5120: A Cluster Shared Volume (CSV) has paused',
  ]);
  expect(searchIndex.sections.map(({ heading }) => heading)).not.toContain('No ID');
});

test('a product’s log message is labelled as one in the results', () => {
  expect(search(searchIndex, '5120').results.map(({ heading }) => heading)).toContain(
    'Log message: “… has entered a paused state because of …”',
  );
});

test.each([
  ['quorom', 'quorum'],
  ['clustor', 'cluster'],
  ['witnass', 'witness'],
  ['fallover', 'failover'],
  ['splitbrain', 'split brain'],
  ['fileshare', 'file share'],
])('“%s” is corrected to “%s” and gives the same results', (typed, correctedQuery) => {
  expect(search(searchIndex, typed)).toEqual({
    ...search(searchIndex, correctedQuery),
    correctedQuery,
  });
});

test.each([
  ['quorum drive', /#quorum-disk$/],
  [
    'do both computers need to be the same?',
    /single-copy-clusters?\/#(?:prerequisites|requirements)/,
  ],
  ['uptime of two servers', /#calculating-availability-in-series-and-in-parallel/],
  [
    'is there a mailbox on both nodes?',
    /#single-copy-cluster$|single-copy-clusters\/(?:$|#how-a-single|#scc-compared)/,
  ],
  ['no ping to the cluster address after failover', /#unreachable-after-failover$/],
  ['disk signature changed', /#cause-disk-missing$|#event-1034$/],
  ['DisconnectedAndResynchronizing', /#cause-copy-disconnected$/],
  ['five 9s', /#measuring-availability/],
  ['3 9s', /#measuring-availability/],
  ['unable to mount database', /#event-mount-failed$/],
  ['cannot mount database', /#event-mount-failed$/],
  ['active/active', /#active-active/],
  ['evict a node', /#eviction/],
  ['force quorum', /#forced-quorum$/],
  ['the healthy server', /#other-machine-had-the-vote/],
  ['why is a quorum necessary?', /glossary\/#quorum$|votes\/$|#how-quorum-prevents/],
  ['what do people consider downtime?', /#measuring-availability|#setting-targets/],
  ['patroni', /^articles\/.*patroni/],
  ['postgres failover', /^articles\/.*patroni/],
  [
    'can a storage group with LCR hold two databases',
    /local-continuous-replication\/#requirements/,
  ],
  ['how long is Outlook offline in a failover', /#failover-step-by-step/],
  ['forgot to turn replication back on', /#data-loss-while-replication-is-suspended/],
  ['need to swap the disk that holds the LCR copy', /#reseed-the-passive-copy/],
  ['logs ended up on the same drive as the database', /#move-the-transaction-logs/],
  ['how long to get mail back from backup', /#recovering-a-single-server/],
])('“%s” is answered in the top three results', (query, expected) => {
  expect(topAddresses(query, 3)).toContainEqual(expect.stringMatching(expected));
});

test.each([
  ['passive copy shows dirty shutdown', /passive cop[^.]*dirty shutdown/],
  ['witness on a domain controller', /witness on a domain controller/],
])('the answer to “%s” is visible in the top three results', (query, answer) => {
  const excerpts = search(searchIndex, query, 3).results.map(({ excerpt }) =>
    excerpt.map(({ text }) => text).join(''),
  );
  expect(excerpts).toContainEqual(expect.stringMatching(answer));
});

test('every listed question finds its section in the top three results', () => {
  const questions = Object.entries(indexFile.questions ?? {}).flatMap(([address, list]) =>
    list.map((question) => ({ address, question })),
  );
  const missed = questions.filter(
    ({ address, question }) =>
      !search(searchIndex, question, 3).results.some((result) => result.address === address),
  );
  expect(questions).not.toEqual([]);
  expect(missed).toEqual([]);
});

const textByAddress = new Map(
  searchIndex.sections.map(({ address, heading, text }) => [address, `${heading} ${text}`]),
);

test.each([
  ['cmdlet', /\b(?:Get|Set|Start|Stop|Move|Suspend|Resume|Restore)-[A-Z]\w+/g],
  ['log message', /(?<=^Log message: “… ).+?(?= …”)/gm],
  // A final "s" would be read as the plural of a complete word.
  ['unfinished cmdlet', /\bGet-[A-Z]\w{6}[^\WsS](?=\w)/g],
])('every %s on the site finds a section that contains it in the top three', (_, pattern) => {
  const queries = [...new Set([...textByAddress.values()].join('\n').match(pattern))];
  const missed = queries.filter(
    (query) =>
      !search(searchIndex, query, 3).results.some(({ address }) =>
        textByAddress.get(address)?.includes(query),
      ),
  );
  expect(queries).not.toEqual([]);
  expect(missed).toEqual([]);
});

test('every stated cause is found by its title and by each of its copy statuses', () => {
  const missed = LISTED_CAUSES.flatMap(([slug, cause]) =>
    [cause.title, ...listCodes(cause)].filter(
      (query) =>
        !search(searchIndex, query, 3).results.some(
          ({ address }) => address === `symptoms/#cause-${slug}`,
        ),
    ),
  );
  expect(missed).toEqual([]);
});

test.each([
  'combined SLA of two services',
  'multiply SLAs',
  'composite SLA',
  'aggregate SLA',
  'how to add up SLAs',
  'cumulative uptime',
])('“%s” finds the section on calculating availability', (query) => {
  expect(topAddresses(query, 3)).toContain(
    'articles/high-availability-fundamentals/#calculating-availability-in-series-and-in-parallel',
  );
});

const LOG_WARNING = 'articles/nothing-is-broken/#freeing-space-on-a-full-log-disk';

test.each([
  ['can I clear the transaction logs by hand', LOG_WARNING],
  ['purge', 'symptoms/#log-disk-full'],
  ['purge transaction logs', LOG_WARNING],
  ['clean up old log files', LOG_WARNING],
  ['wipe logs', LOG_WARNING],
  ['replace the quorum disk', 'symptoms/#quorum-disk-lost'],
  ['swap quorum drive', 'symptoms/#quorum-disk-lost'],
  ['format the quorum disk', 'articles/setting-up-a-single-copy-cluster/#prepare-shared-storage'],
])('the destructive job “%s” finds its warning in the top three results', (query, warning) => {
  expect(topAddresses(query, 3)).toContain(warning);
});
