import { expect, test } from 'vitest';
import { getOrThrow } from '#helpers';
import { loadBuiltInScenario } from '#authoring';
import { INSTALLATION_STAGES } from '#widgets/installation/index.ts';
import type { Stage, WalkthroughState } from '#widgets/stages.ts';

const { scenario, stages, checks } = INSTALLATION_STAGES;
const finished = loadBuiltInScenario(scenario);
const stage = (name: string): Stage => getOrThrow(stages, name)(finished);
const output = (check: string, name: string): string => getOrThrow(checks, check)(stage(name));

/** Describes each group in the diagram as its node, its ID and the letters of its disks. */
const groupsOf = ({ frame }: WalkthroughState): string[] =>
  frame.nodes.flatMap((node) =>
    (node.inventory?.groups ?? []).map(({ id, rows }) => {
      const disks = rows.filter(({ kind }) => kind === 'disks').map((row) => row.id.at(-1));
      return [node.id, id, ...disks].join(' ');
    }),
  );

// TechNet cc758783
test.each([
  ['binding-order', ['NODE1', 'NODE2'], false],
  ['storage-on', ['NODE1'], true],
  ['disks-formatted', ['NODE1'], true],
  ['second-node-on', ['NODE2'], true],
  ['letters-checked', ['NODE2'], true],
  ['quorum-disk', ['NODE2'], true],
  ['first-node-on', ['NODE1'], true],
  ['cluster-created', ['NODE1'], true],
  ['disks-listed', ['NODE1'], true],
  ['second-node-joined', ['NODE1', 'NODE2'], true],
])('at %s, the running nodes are %j', (name, running, hasStorage) => {
  const { nodes } = stage(name).frame;
  expect(nodes.filter(({ hasPower }) => hasPower).map(({ id }) => id)).toEqual(running);
  expect(nodes.some(({ paths }) => paths.length > 0)).toBe(hasStorage);
});

// "Exchange 2007 Single Copy Cluster Changes", TechNet blog "benw"
test.each([
  ['first-node-on', 'down', []],
  ['active-role', 'down', ['NODE1 ClusterGroup E L Q']],
  ['mailbox-server', 'online', ['NODE1 EXMBX', 'NODE1 ClusterGroup E L Q']],
  ['database-offline', 'down', ['NODE1 EXMBX', 'NODE1 ClusterGroup E L Q']],
  ['disks-moved', 'down', ['NODE1 EXMBX E L', 'NODE1 ClusterGroup Q']],
  ['database-online', 'online', ['NODE1 EXMBX E L', 'NODE1 ClusterGroup Q']],
  ['handed-off', 'online', ['NODE1 ClusterGroup Q', 'NODE2 EXMBX E L']],
  ['handed-back', 'online', ['NODE1 EXMBX E L', 'NODE1 ClusterGroup Q']],
  ['cable-disconnected', 'online', ['NODE1 ClusterGroup Q', 'NODE2 EXMBX E L']],
  ['cable-reconnected', 'online', ['NODE1 EXMBX E L', 'NODE1 ClusterGroup Q']],
  ['rejoined', 'online', ['NODE2 EXMBX E L', 'NODE2 ClusterGroup Q']],
  ['disks-left-failover', 'online', ['NODE2 EXMBX', 'NODE2 ClusterGroup E L Q']],
  ['disks-left-handoff', 'down', ['NODE1 ClusterGroup E L Q', 'NODE2 EXMBX']],
])('at %s, mail is %s and the groups are %j', (name, service, groups) => {
  expect(stage(name).frame.service).toBe(service);
  expect(groupsOf(stage(name))).toEqual(groups);
});

test.each(['cable-disconnected', 'failed-over'])('%s plays an outage and its end', (name) => {
  const states = [...(stage(name).precedingStates?.() ?? []), stage(name)];
  const isOnline = states.map(({ frame }) => frame.service === 'online');
  expect([isOnline[0], isOnline[1], isOnline.at(-1)]).toEqual([true, false, true]);
});

test('the new cluster has only test users', () => {
  expect(stage('handed-off').frame.clients).toEqual({
    count: 8,
    connected: 8,
    isReconnecting: false,
    noun: 'test users',
  });
});

// Windows Server 2003 cannot add a dependency to an online resource (AddClusterResourceDependency).
test('the dependencies are added one at a time while the database is offline', () => {
  const added = stage('dependencies-added');
  const groups = [...(added.precedingStates?.() ?? []), added].map(
    ({ frame }) => frame.nodes[0]?.inventory?.groups[0],
  );
  expect(groups.map((group) => group?.requiredDisks)).toEqual([
    [],
    ['disk-E'],
    ['disk-E', 'disk-L'],
  ]);
  expect(groups.map((group) => group?.rows[0]?.tone)).toEqual(['offline', 'offline', 'offline']);
});

test('without its dependency, the log disk goes offline before the database', () => {
  const rows = stage('log-dependency-omitted').frame.nodes[0]?.inventory?.groups[0]?.rows ?? [];
  expect(Object.fromEntries(rows.map(({ id, tone }) => [id, tone]))).toMatchObject({
    'mailbox-database': 'pending',
    'disk-E': 'online',
    'disk-L': 'offline',
  });
});

test.each([
  ['resources', 'disks-in-cluster-group', /^Disk E: +Cluster Group +NODE1 +Online$/m],
  ['resources', 'disks-moved', /^Disk E: +EXMBX +NODE1 +Online$/m],
  ['resources', 'disks-moved', /^First Storage +EXMBX +NODE1 +Offline\n Group\/Mailbox$/m],
  ['dependencies', 'disks-moved', /-$/],
  ['dependencies', 'dependencies-added', /-\nDisk E: +EXMBX.*\nDisk L: +EXMBX.*$/],
  ['log-path', 'logs-on-database-disk', 'LogFolderPath : E:\\'],
  ['log-path', 'logs-moved', 'LogFolderPath : L:\\EXMBX'],
  ['server-status', 'finished', '{NODE1 <Active, Quorum Owner>, NODE2}'],
  ['server-status', 'handed-off', '{NODE1 <Quorum Owner>, NODE2 <Active>}'],
  ['server-status', 'failed-over', '{NODE2 <Active, Quorum Owner>}'],
  ['server-status', 'disks-left-handoff', /FailedResources +: \{First Storage Group/],
])('the %s check at %s prints %s', (check, name, expected) => {
  expect(output(check, name)).toMatch(expected);
});
