import { expect, test } from 'vitest';
import { loadScenarioFile } from '#authoring';
import { cluster } from '../support/cluster.ts';
import { runScenario } from '../support/run-scenario.ts';

const ONE_FAILOVER = { parameters: { groupFailoverThreshold: 1 } };

test('a group move to a failed node is accepted if that node has not yet been declared down', () => {
  const run = cluster().at('0s', 'power-off NODE2').at('1s', 'move EXMBX NODE2').run();
  expect(run.refusals).toEqual([]);
  expect(run.single('group-moved').rule).toBe('take-back');
  expect(run.outcome()).toBe('online on NODE1');
});

test('a move does not complete while the network between the nodes is cut', () => {
  const run = cluster({ publicRole: 'client' })
    .at('0s', 'move EXMBX NODE2')
    .at('8s', 'cut private')
    .at('12s', 'mend private')
    .run();
  expect(run.when('group-moved')).toBe(12_000);
  expect(run.outcome()).toBe('online on NODE2');
});

test('bringing a group online restarts its failed IP address after the dependent resources have gone offline', () => {
  const run = cluster(ONE_FAILOVER)
    .at('0s', 'cut public')
    .at('150s', 'mend public')
    .at('200s', 'bring-online EXMBX')
    .run();
  const broughtOnline = run.single('group-brought-online');
  const lastIpAddressStart = run.all('resource-going-online', 'ip-address').at(-1);
  expect(lastIpAddressStart?.at).toBe(broughtOnline.at);
  expect(run.outcome()).toBe('online on NODE2');
});

test('a failed group is started again by the next node that takes it over', () => {
  const run = cluster(ONE_FAILOVER)
    .at('0s', 'cut public')
    .at('5m', 'mend public')
    .at('6m', 'power-off NODE2')
    .run();
  expect(run.single('group-failed').values.group).toBe('EXMBX');
  expect(run.outcome()).toBe('online on NODE1');
});

test('a group does not fail back to a preferred owner that has just lost power', () => {
  const preferred = { EXMBX: { preferredOwners: ['NODE1'], failback: 'immediate' as const } };
  const run = cluster({ group: preferred })
    .at('0s', 'move EXMBX NODE2')
    .at('5m', 'power-off NODE1')
    .run();
  expect(run.all('failback-started')).toEqual([]);
  expect(run.all('group-moved', 'EXMBX')).toHaveLength(1);
  expect(run.world('5m').service.value).toBe('online');
  expect(run.times('service-lost').filter((at) => at >= 300_000)).toEqual([]);
});

test('a group does not fail over to a paused node whose power loss is still undetected', () => {
  const run = cluster({
    parameters: { restartThreshold: 0 },
    generic: [{ id: 'APP', owner: 'NODE1', resources: { service: [] } }],
  })
    .at('0s', 'pause-node NODE2')
    .at('1s', 'power-off NODE2')
    .at('1s', 'crash service')
    .run();
  const failed = run.single('group-failed', 'APP');
  expect(failed.values.obstacle).toBe('no-member');
  expect(failed.at).toBeLessThan(run.single('node-declared-down', 'NODE2').at);
  expect(run.all('failover-started')).toEqual([]);
});

test('a move leaves an offline group offline, but restarts a failed group', () => {
  const offline = cluster().at('0s', 'take-offline EXMBX').at('1m', 'move EXMBX NODE2').run();
  expect(offline.single('group-moved').values.to).toBe('NODE2');
  expect(offline.all('resource-going-online')).toEqual([]);
  expect(offline.outcome()).toBe('down on NODE2');
  const failed = cluster({ parameters: { restartThreshold: 0 } })
    .at('0s', 'set EXMBX.FailoverThreshold 0')
    .at('0s', 'cut NODE1.public')
    .at('1m', 'move EXMBX NODE2')
    .run();
  expect(failed.all('group-failed')).toHaveLength(1);
  expect(failed.outcome()).toBe('online on NODE2');
});

test('a resource that was left failed restarts when RestartThreshold is raised', () => {
  const run = cluster({ profile: 'windows-server-2008' })
    .at('0s', 'crash information-store')
    .at('60s', 'crash information-store')
    .at('5m', 'set information-store.RestartThreshold 4')
    .run();
  const attempts = run.all('resource-going-online', 'information-store');
  expect(attempts.at(-1)?.at).toBe(run.single('property-set').at);
  expect(attempts.at(-1)?.because).toContain(run.single('property-set').id);
  expect(run.outcome()).toBe('online on NODE1');
});

test('a failed resource restarts without stopping a dependent that has an OR dependency on it (RestartAction, Microsoft KB 947712)', () => {
  const resources = { one: [], other: [], share: ['one', 'other'] };
  const run = cluster({
    profile: 'windows-server-2008',
    generic: [{ id: 'FILES', owner: 'NODE1', resources }],
    resource: { share: { dependsOnAny: true } },
  })
    .at('0s', 'crash one')
    .run();
  expect(run.all('resource-failed')).toHaveLength(1);
  expect(run.single('resource-online', 'one').values.node).toBe('NODE1');
  expect(run.order('resource-going-offline', 'resource-offline')).toEqual([]);
});

test('a group fails back to a paused preferred owner when that node is resumed', () => {
  const run = cluster({
    group: { EXMBX: { preferredOwners: ['NODE1'], failback: 'immediate' } },
  })
    .at('0s', 'pause-node NODE1')
    .at('1s', 'move EXMBX NODE2')
    .at('5m', 'resume-node NODE1')
    .run();
  expect(run.single('failback-started').at - run.single('node-resumed').at).toBe(0);
  expect(run.outcome()).toBe('online on NODE1');
});

test('a network name with an OR dependency needs the network of only one IP address', () => {
  const scenario = loadScenarioFile('tests/model/cluster/or-dependency.yaml', 'or-dependency.yaml');
  const run = runScenario(scenario, ['0s take-offline ip-b', '5s cut b', '60s move APP NODE2']);
  expect(run.all('resource-failed', 'nn')).toEqual([]);
  expect(run.all('resource-online', 'nn')).toMatchObject([{ values: { node: 'NODE2' } }]);
});

test('a start after a clean stop is not a restart attempt, despite an earlier failure', () => {
  const run = runScenario('scc-base', [
    '0s crash information-store',
    '20m take-offline network-name',
    '30m bring-online network-name',
  ]);
  expect(run.all('resource-going-online', 'information-store')).toMatchObject([
    { values: { attempt: 2 } },
    { values: { attempt: 1 } },
  ]);
});

test('bringing a standalone server online does not mention a cluster', () => {
  const run = runScenario('one-server', ['0s take-offline EXCH', '1m bring-online EXCH']);
  expect(run.messages('group-brought-online')[0]?.why).toMatch(/^The server /);
});

test.each([
  ['EXMBX.FailbackWindowStart', '-1'],
  ['EXMBX.FailoverPeriod', '2h'],
])('setting %s to %s twice is refused with the value as typed', (key, value) => {
  const { refusals } = runScenario('scc-base', [
    `0s set ${key} ${value}`,
    `1s set ${key} ${value}`,
  ]);
  expect(JSON.stringify(refusals)).toContain(`${key} is already set to ${value}.`);
});
