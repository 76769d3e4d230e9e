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

// Redis, "Replication": replicas copy the empty data set of a master that restarts without persistence.
test('the start-up order warns about a Redis master that has no persistence', () => {
  const warning =
    'articles/recovering-etcd-patroni-and-redis-sentinel/#when-the-master-restarts-with-no-data';
  expect(findInSection(START_UP, 'a').filter((link) => leadsTo(link, warning))).not.toEqual([]);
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
