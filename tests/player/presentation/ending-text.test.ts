// An ending must say what failed and why the service did or did not survive, without the key moments.
import { expect, test } from 'vitest';
import { getById } from '#helpers';
import { loadScenario } from '#authoring';
import { endingAt, type Ending } from '#presentation';
import { play, playFrom, press, startOf } from './support/playthrough.ts';

const textOf = ({ headline, cause, detail, warning }: Ending): string =>
  [cause, headline, detail, warning].filter(Boolean).join(' ');

test.each([
  ['one-server', 'cut-the-power', /SERVER1 lost power.*started SERVER1 again after 10\smin/],
  ['lcr', 'four-hour-power-failure', /started SERVER1 again after 4\sh/],
  ['all-faults-scc', 'array-away', /disk array had an outage.*administrator repaired/],
  ['all-faults-scc', 'server-hangs', /NODE1 froze.*NODE2 took over.*repaired/],
  ['lcr', 'server-burns', /Both copies are gone/],
  ['lcr', 'second-failure', /no other copy works/],
  ['lcr', 'database-disk-dies', /disk E failed.*No data was lost.*no second copy/],
  ['lcr', 'mailbox-is-purged', /Only a backup/],
  ['two-of-each', 'lose-one-of-two', /switch.*storage path/],
  ['scc-split', 'move-then-cut', /private network failed.*NODE2 is out/],
  ['ccr-handoff', 'move-it', /planned move.*No data was lost/],
  ['scr', 'stop-it-in-time', /Recover the mailbox before you resume/],
  ['dag-two-sites', 'power-before-line', /^Split-brain/],
  ['ag-two-replicas', 'fail-twice', /failover limit/],
  ['patch-night', 'driver', /SQL1 had no quorum while SQL2 restarted/],
])('%s, %s: the ending is short and says %s', { tags: 'content' }, (scenario, id, expected) => {
  const script = getById(loadScenario(scenario).tries, id).do;
  const { ending } = playFrom(startOf(scenario, ...script));
  expect(textOf(ending)).toMatch(expected);
  expect(ending.headline.split(' ').length).toBeLessThanOrEqual(12);
  expect(textOf({ ...ending, headline: '' }).length).toBeLessThanOrEqual(130);
});

test.each([
  ['one-server', ['power-off SERVER1'], /until the fault is repaired/],
  ['scc-two-nodes', ['cut NODE1.path-1'], /storage cable failed.*If NODE2 fails now, mail stops\./],
  ['ccr', ['fail share'], /mail stops: too few votes/],
  ['lcr', ['fail L', 'activate-copy SG1', 'repair L', 'seed-copy SG1'], /earlier: 1 draft/],
  [
    'scc-two-nodes',
    ['power-off NODE1', 'power-on NODE1', 'cut private', 'mend private'],
    /stays on NODE2\.$/,
  ],
])('%s after %j says %s', (scenario, [fault, ...actions], expected) => {
  const { ending } = actions.reduce(press, playFrom(startOf(scenario, `0s ${fault}`)));
  expect(textOf(ending)).toMatch(expected);
});

test('a new message is only in the current log', () => {
  const { run, at } = startOf('lcr-night', '0s write SG1');
  expect(endingAt(run, at + 1_000).headline).toMatch(/only in the current log/);
});

test.each(['0s fail E; 1m fail E-copy', '0s fail E-copy; 1m fail E'])(
  'after "%s", the ending accounts for the passive copy too',
  (script) => {
    expect(play('lcr', script).ending.headline).toMatch(/no other copy works/);
  },
);

// The transport dumpster holds only the messages that passed through a Hub Transport server.
test('the ending accounts for all three items in a lost log', () => {
  expect(textOf(play('lcr', 'log-disk-dies').ending)).toMatch(
    /disk L failed.*newest log.*Two messages.*one draft.*no second copy/,
  );
});

test.each([
  ['lcr', 'suspend-copy SG1', true],
  ['lcr', 'stop-service replication', true],
  ['scr', 'suspend-copy SG1', true],
  ['lcr-night', 'suspend-copy SG1', false],
])('%s, 55 s after "%s": logs are waiting is %s', (scenario, action, isWaiting) => {
  const { run, at } = startOf(scenario, `0s ${action}`);
  expect(endingAt(run, at + 55_000).headline.includes('waiting')).toBe(isWaiting);
});
