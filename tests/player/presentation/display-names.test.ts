import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, nameOf, networkName, planOf } from '#model';
import { narrateRun } from '#presentation';
import { clusterScenario } from '../../model/support/scenario.ts';

const redundant = planOf({
  ...clusterScenario({ paths: 2, controllers: ['controller-1'], feeds: { NODE1: ['feed-1'] } }),
  feeds: [{ id: 'feed-1', name: 'Power feed A' }],
});

test.each([
  ['NODE1', 'NODE1'],
  ['private', 'Private network'],
  ['feed-1', 'Power feed A'],
  ['controller-1', 'controller-1'],
  ['array', 'the array'],
  ['Q', 'disk Q:'],
  ['ClusterGroup', 'Cluster Group'],
  ['NODE1.private', 'NODE1’s private cable'],
  ['NODE2.path-2', 'NODE2’s storage path 2'],
  ['EXMBX.FailoverThreshold', 'EXMBX.FailoverThreshold'],
])('the display name of %s is %s', (id, name) => {
  expect(nameOf(redundant, id)).toBe(name);
});

test('a node’s only storage path is called its cable', () => {
  expect(nameOf(planOf(clusterScenario()), 'NODE2.path-1')).toBe('NODE2’s storage cable');
});

test('networkName formats a network name for use in a sentence', () => {
  const formattedName = (name: string): string => {
    const scenario = clusterScenario();
    const networks = scenario.networks.map((network) =>
      network.id === 'private' ? { ...network, name } : network,
    );
    return networkName(planOf({ ...scenario, networks }), 'private');
  };
  expect(formattedName('Private network')).toBe('the private network');
  expect(formattedName('LAN B')).toBe('LAN B');
  expect(formattedName('private')).toBe('network private');
});

test.each([
  ['lcr', 'array-2', 'The second disk array fails'],
  ['ccr', 'disks-2', 'NODE2’s disks fail'],
])('in %s, the failure of %s is narrated as “%s”', (scenario, array, text) => {
  const plan = planOf(loadScenario(scenario));
  const actions = actionsOfScriptedRun(plan, { do: [`0s fail ${array}`] });
  expect(narrateRun({ plan, actions }).timeline.captions[0]?.text).toBe(text);
});
