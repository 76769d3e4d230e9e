import { expect, test } from 'vitest';
import { buildSimulateShellCommand, buildShareLinkFragment } from '#presentation';
import { cluster } from '../../model/support/cluster.ts';

const powerCut = cluster().at('0s', 'power-off NODE1').at('12m', 'power-on NODE1').run();

test('a share link contains the scenario, its version, the playback position and the actions', () => {
  expect(buildShareLinkFragment(powerCut.execution.run, 97_200)).toBe(
    '#run=two-nodes@1;at=97200;do=60200:power-off+NODE1,780200:power-on+NODE1',
  );
});

test('a share link to a run without actions ends with the playback position', () => {
  expect(buildShareLinkFragment(cluster().run().execution.run, 5)).toBe('#run=two-nodes@1;at=5');
});

test('commas inside an action are encoded to distinguish them from separators', () => {
  const { execution } = cluster().at('0s', 'set EXMBX.PreferredOwners NODE2,NODE1').run();
  const [, encodedActions = ''] = buildShareLinkFragment(execution.run, 0).split(';do=');
  expect(encodedActions.split(',').map(decodeURIComponent)).toEqual([
    '60200:set+EXMBX.PreferredOwners+NODE2,NODE1',
  ]);
});

test('the command line that reproduces a run names the scenario, seed, profile and every timed action', () => {
  expect(buildSimulateShellCommand(powerCut.execution.run)).toBe(
    'npm run --silent simulate -- two-nodes --seed 1 --profile windows-server-2003 --do "60.2s power-off NODE1" --do "780.2s power-on NODE1"',
  );
});

test('the command line that reproduces a run sets non-default parameters in their own units', () => {
  const { execution } = cluster({
    profile: 'windows-server-2008',
    seed: 7,
    parameters: { heartbeatPeriod: 1_200, mailboxes: 12, gratuitousArpAccepted: 0 },
  }).run();
  expect(buildSimulateShellCommand(execution.run)).toBe(
    'npm run --silent simulate -- two-nodes --seed 7 --profile windows-server-2008 --set heartbeatPeriod=1.2s --set mailboxes=12 --set gratuitousArpAccepted=off',
  );
});
