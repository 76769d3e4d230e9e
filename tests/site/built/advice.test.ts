// Guards advice that could lose data if it were wrong. Each test finds its subject by anchors, links,
// commands and product terms, so that the text around them can be reworded. Some also guard an order.
/** @module-tag content */
import { expect, test } from 'vitest';
import { readProductComparison } from '#authoring';
import { detectionChartRows } from '#site';
import { findInSection, hasLinkTo, leadsTo, pageAt } from '../support/built-pages.ts';

const LCR = 'articles/managing-local-continuous-replication/';
const CHECK_COPY = `${LCR}#check-the-passive-copy-for-damage`;
const ACTIVATE = `${LCR}#activating-the-passive-copy`;
const START_UP = 'articles/starting-again/#start-up-order-after-a-power-failure';
const START_REDIS =
  'articles/recovering-etcd-patroni-and-redis-sentinel/#when-the-master-restarts-with-no-data';
const DAG = 'articles/managing-database-availability-groups/';

/** Returns the text of the cases in a procedure's list that lead to `target`, and of the other cases in that list. */
function casesIn(procedure: string, target: string) {
  const list = findInSection(procedure, 'ol ul').findLast((each) => hasLinkTo(each, target));
  const cases = list?.querySelectorAll('li') ?? [];
  const textOf = (isLinked: boolean): string =>
    cases
      .filter((item) => hasLinkTo(item, target) === isLinked)
      .map(({ text }) => text.replaceAll(/\s+/g, ' '))
      .join('\n');
  return { linked: textOf(true), others: textOf(false) };
}

// TechNet aa998823: a corrupt log that has already been replayed can be ignored.
test('a damaged log leads to a reseed only if it has not been replayed', () => {
  const { linked, others } = casesIn(CHECK_COPY, `${LCR}#reseed-the-passive-copy`);
  expect(linked).toMatch(/required/i);
  expect(others).toMatch(/replayed/i);
});

test('unreadable active logs do not call for a check of the passive copy', () => {
  const { linked, others } = casesIn(ACTIVATE, CHECK_COPY);
  expect(linked).toMatch(/inspection/i);
  expect(others).toContain(String.raw`L:\SG1`);
});

// TechNet aa996024: Restore-StorageGroupCopy ends replication, and -ReplaceLocations changes the paths.
test('an interrupted activation continues with the method that it began with', () => {
  const { linked, others } = casesIn(ACTIVATE, `${LCR}#activate-the-copy-in-its-current-location`);
  expect(linked).toContain('-ReplaceLocations');
  expect(others).not.toBe('');
  expect(others).not.toContain('-ReplaceLocations');
});

test('each measured time has its versions and runs beside the chart, and agrees with them', () => {
  const method = pageAt('products/').querySelector('.detection-chart .measurement-method')?.text;
  const rows = detectionChartRows(readProductComparison().products).filter(
    (row) => row.writesResume,
  );
  expect(rows).not.toEqual([]);
  expect(method).toContain('tools/measurements/');
  for (const { writesResume = 0, writesResumeAtBest = writesResume, repeatedTest } of rows) {
    expect(method).toContain(repeatedTest?.version);
    for (const run of repeatedTest?.runs ?? []) {
      expect(run).toBeGreaterThan(0.9 * writesResumeAtBest);
      expect(run).toBeLessThan(1.1 * writesResume);
    }
  }
});

// "Recover a failover cluster without quorum": starting a node or the witness is always preferable.
test('a reader in an outage is sent to the start-up order before forced quorum', () => {
  const sections = [START_UP, 'articles/starting-again/#forcing-quorum'];
  const targets = pageAt('articles/starting-again/')
    .querySelectorAll('.prose a')
    .filter((link) => link.closest('p, li') && !link.closest('nav'))
    .flatMap((link) => sections.filter((section) => leadsTo(link, section)));
  expect(targets[0]).toBe(START_UP);
});

// Redis, "Replication": replicas copy the data set of a master that restarts, however old or empty.
test('the start-up order holds back Redis first, and leads to its procedure', () => {
  expect(findInSection(START_UP, 'ol > li')[0]?.text).toMatch(/Redis.*Sentinel/s);
  expect(findInSection(START_UP, 'a').filter((link) => leadsTo(link, START_REDIS))).not.toEqual([]);
});

// KB 921181: a node and the witness are a majority, so the first site can start without the second.
test.each([
  'articles/cluster-continuous-replication/#ccr-across-two-sites',
  'articles/standby-continuous-replication/#surviving-a-site-failure-with-ccr',
])('%s keeps the lost node off, and later isolates it before its files are copied', (section) => {
  const text = findInSection(section, 'p')
    .map((paragraph) => paragraph.text)
    .join(' ')
    .replaceAll(/\s+/g, ' ');
  expect(text).toMatch(/from restarting.*disconnected.*cluster service.*databases and logs/);
});

// TechNet bb676465
test('the return to the main site links to the command that enables SCR with a replay lag', () => {
  const scr = 'articles/standby-continuous-replication/';
  const enable = `${scr}#enable-scr`;
  expect(findInSection(enable, 'pre').map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/Enable-StorageGroupCopy.*-StandbyMachine.*-ReplayLagTime/),
  );
  const links = findInSection(`${scr}#return-to-the-main-site`, 'a');
  expect(links.filter((link) => leadsTo(link, enable))).not.toEqual([]);
});

test.each<[string, string, RegExp[]]>([
  [
    'Redis is copied before it is saved, checked with both settings before its data is replaced, and the Sentinels start last',
    START_REDIS,
    [
      /cp -a.*date/,
      /redis-cli save/,
      /--appendonly no.*--appendonly yes/,
      /mv .*appendonly|appendonly.*mv /,
      /dbsize/,
      /master_link_status/,
      /ckquorum/,
      /automatic start.*persistence/,
    ],
  ],
  [
    'Patroni is held back until its last primary has become the leader',
    START_UP,
    [/Patroni/, /etcd/, /primary.*Leader/, /Get-ClusterNode/],
  ],
  [
    'a repaired node is isolated, stopped and reconnected before it starts with quorum prevented',
    'articles/starting-again/#returning-a-repaired-node',
    [/shared storage/, /Stop-Service ClusSvc/, /Test-Connection/, /-PreventQuorum/],
  ],
  [
    'after a DAG’s split-brain, the first site is stopped before its files are copied',
    `${DAG}#recover-from-split-brain-in-a-dag`,
    [/Stop-DatabaseAvailabilityGroup.*net stop clussvc/, /recovery database/],
  ],
  [
    'a DAG’s switchback saves the files of a site that may have mounted a database, and then restores the link',
    `${DAG}#switch-back-to-the-first-site`,
    [/copy.*files.*logs.*mounted/i, /link/, /Start-DatabaseAvailabilityGroup/],
  ],
  [
    'an SCR activation keeps the old database from mounting, and ends with a backup and a target',
    'articles/standby-continuous-replication/#activate-an-scr-target',
    [
      /-MountAtStartup \$false/,
      /Restore-StorageGroupCopy/,
      /Mount-Database/,
      /backup/,
      /Enable SCR/,
    ],
  ],
  [
    'a forced mount in CCR begins with the time limit, and is followed by a backup',
    'articles/cluster-continuous-replication/#mount-a-database-after-a-lossy-failover',
    [/Format-List ForcedDatabaseMountAfter/, /Restore-StorageGroupCopy/, /backup/],
  ],
  [
    'a forced failover saves the other replicas before it resumes them, and ends with a backup',
    'articles/why-did-my-availability-group-fail-over/#forcing-a-failover',
    [/FORCE_FAILOVER_ALLOW_DATA_LOSS/, /snapshot/, /HADR RESUME/, /back ?up/i],
  ],
])('%s', (_, procedure, subjects) => {
  const steps = findInSection(procedure, 'ol > li').map(({ text }) => text.replaceAll(/\s+/g, ' '));
  let previous = -1;
  for (const subject of subjects) {
    const after = previous;
    previous = steps.findIndex((step, index) => index > after && subject.test(step));
    expect(previous, `a later step matches ${subject}`).toBeGreaterThan(after);
  }
});

// TechNet bb124040: copy the current database files before a restore. Deleted logs cannot be replayed.
test.each<[string, RegExp[]]>([
  [
    'high-availability-fundamentals/#recovering-a-single-server-from-a-disk-failure',
    [/restore/, /overwrite/, /copy/i],
  ],
  [
    'local-continuous-replication/#the-transaction-log-and-the-checkpoint',
    [/restore/, /overwrite/, /copy the/i],
  ],
  ['local-continuous-replication/#the-two-queues-and-data-at-risk', [/suspend/, /full/, /delete/]],
  ['local-continuous-replication/#why-activation-is-manual', [/copy queue/, /ends replication/]],
])('%s has its advice and its warning in one paragraph', (section, subjects) => {
  const paragraphs = findInSection(`articles/${section}`, 'p').map(({ text }) =>
    text.replaceAll(/\s+/g, ' '),
  );
  expect(paragraphs.some((text) => subjects.every((subject) => subject.test(text)))).toBe(true);
});

test('the split-brain outline begins with a shared disk, which every write can corrupt', () => {
  const [first] = findInSection('articles/two-masters/#recovering-from-split-brain', 'p, li');
  expect(first?.text).toMatch(/shared disk/);
});
