// Tests DAG failover. Expected results were worked out from the documented rules, not the model.
import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import {
  actionsOfScriptedRun,
  execute,
  planOf,
  worldAt,
  type EventKind,
  type Scenario,
} from '#model';
import { sentenceFor } from '#presentation';
import { runScenario } from '../../support/run-scenario.ts';

type Copies = readonly (readonly [node: string, logsBehind?: number])[];
const database = (id: string, copies: Copies) => ({
  id,
  copies: copies.map(([node, logsBehind = 0]) => ({
    node,
    lacks: logsBehind,
    lag: 0,
    blocked: false,
  })),
});

/** A list of actions, and the nodes expected to have each database mounted at later times. */
interface Case {
  readonly scenario: Scenario;
  readonly do: readonly string[];
  readonly mounted: readonly (readonly [seconds: number, nodes: Record<string, string>])[];
}

function run({ scenario, do: actionLines }: Pick<Case, 'scenario' | 'do'>) {
  const plan = planOf(scenario);
  const execution = execute({ plan, actions: actionsOfScriptedRun(plan, { do: actionLines }) });
  return (seconds: number) => worldAt(execution, scenario.start + seconds * 1_000);
}

function mountedIn({ databaseCopies, nodes }: ReturnType<typeof worldAt>, id: string): string {
  return databaseCopies
    .filter((copy) => copy.id.startsWith(`${id}.`) && copy.state.value === 'mounted')
    .map(({ node }) => nodes[node]?.id)
    .join(' ');
}

const dag = loadBuiltInScenario('dag');
const share = { id: 'share', name: 'File share', network: 'network' };
/** Two servers and a file share witness. */
const twoServers = {
  nodes: dag.nodes.slice(0, 2),
  quorum: 'node-and-file-share-majority',
  witness: share,
  databases: [database('DB1', [['MBX2'], ['MBX1']])],
} satisfies Partial<Scenario>;
const twoSites = loadBuiltInScenario('dag-two-sites');
const dac = loadBuiltInScenario('dag-dac');
const actionLinesOf = ({ tries }: Scenario, id: string) =>
  tries.find((scriptedRun) => scriptedRun.id === id)?.do ?? [];

const losslessParameters = { ...dag.parameters, autoDatabaseMountDial: 0 };
const LOSE_DB1 = ['0s fail DB1.MBX1', '1m fail DB1.MBX3', '2m fail DB1.MBX2'];

/**
 * The expected results follow Microsoft's documentation: active-manager.md, Set-MailboxServer
 * (mount dial) and dac-mode.md.
 */
const CASES: Record<string, Case> = {
  'copies are sorted by copy queue length before the last logs are fetched': {
    scenario: dag,
    do: ['0s stop-cluster-service MBX1'],
    mounted: [[60, { DB1: 'MBX3' }]],
  },
  'with a Lossless mount dial, copies are tried in order of activation preference': {
    scenario: { ...dag, parameters: losslessParameters },
    do: ['0s stop-cluster-service MBX1'],
    mounted: [[60, { DB1: 'MBX2' }]],
  },
  'with a Lossless mount dial, a copy queue of 10 logs still ranks a copy lower': {
    scenario: {
      ...dag,
      parameters: losslessParameters,
      databases: [database('DB1', [['MBX1'], ['MBX2', 10], ['MBX3']])],
    },
    do: ['0s stop-cluster-service MBX1'],
    mounted: [[60, { DB1: 'MBX3' }]],
  },
  'if AutoDatabaseMountDial rules out a copy, the next best copy is tried': {
    scenario: { ...dag, parameters: losslessParameters },
    do: ['0s fail DB1.MBX1'],
    mounted: [[12, { DB1: 'MBX3' }]],
  },
  'a restored database mounts, unless its server restarted during the restore': {
    scenario: dag,
    do: [
      ...LOSE_DB1,
      '10m repair DB1.MBX2',
      '11m restore-backup DB1.MBX2',
      '20m restart MBX2',
      '2h restore-backup DB1.MBX2',
    ],
    mounted: [
      [7_100, { DB1: '' }],
      [7_200 + 1_815, { DB1: 'MBX2' }],
    ],
  },
  'a copy that is missing exactly as many logs as AutoDatabaseMountDial allows is mounted': {
    scenario: { ...dag, databases: [database('DB1', [['MBX1'], ['MBX2', 6]])] },
    do: ['0s fail DB1.MBX1'],
    mounted: [[12, { DB1: 'MBX2' }]],
  },
  'a copy that is missing too many logs waits until an administrator accepts the loss': {
    scenario: { ...dag, databases: [database('DB1', [['MBX1'], ['MBX2', 7]])] },
    do: ['0s fail DB1.MBX1', '2h accept-loss DB1.MBX2'],
    mounted: [
      [3_600, { DB1: '' }],
      [7_212, { DB1: 'MBX2' }],
    ],
  },
  'a site that regains power before its link mounts its databases, causing split-brain': {
    scenario: twoSites,
    do: actionLinesOf(twoSites, 'power-before-line'),
    mounted: [
      [300, { DB1: '', DB2: '' }],
      [660, { DB1: 'MBX3', DB2: 'MBX4' }],
      [7_500, { DB1: 'MBX1 MBX3', DB2: 'MBX2 MBX4' }],
    ],
  },
  'DAC mode stops a site that regains power before its link from mounting databases': {
    scenario: dac,
    do: actionLinesOf(twoSites, 'power-before-line'),
    mounted: [
      [660, { DB1: 'MBX3' }],
      [7_500, { DB1: 'MBX3', DB2: 'MBX4' }],
    ],
  },
  'with two servers and a witness, the server that left first cannot mount its stale copy alone': {
    scenario: { ...dag, ...twoServers },
    do: ['0s stop-cluster-service MBX2', '89m power-off MBX1', '2h start-cluster-service MBX2'],
    mounted: [
      [60, { DB1: 'MBX1' }],
      [4 * 3_600, { DB1: '' }],
    ],
  },
  'a suspended copy is not activated, even if it was previously active': {
    scenario: dag,
    do: [
      '0s power-off MBX1',
      '5m suspend-copy DB1.MBX1',
      '10m power-on MBX1',
      '30m stop-cluster-service MBX2',
      '40m stop-cluster-service MBX3',
    ],
    mounted: [
      [60, { DB1: 'MBX3' }],
      [3_600, { DB1: '', DB4: 'MBX1' }],
    ],
  },
  'the last logs are fetched from a server that is still reachable, so the copy can mount': {
    scenario: dag,
    do: ['0s power-off MBX3', '5m stop-cluster-service MBX1'],
    mounted: [[330, { DB4: 'MBX2' }]],
  },
  'servers evicted in a datacentre switchover stay out until an administrator adds them back': {
    scenario: twoSites,
    do: [
      '0s power-off MBX1',
      '0s power-off MBX2',
      '0s fail share',
      '10m force-quorum MBX3 MBX4',
      '2h power-on MBX1',
      '3h fail DB1.MBX3',
      '3h fail DB1.MBX4',
      '4h take-back MBX1',
      '5h fail DB2.MBX3',
      '5h fail DB2.MBX4',
    ],
    mounted: [
      [3 * 3_600 + 60, { DB1: '', DB2: 'MBX4' }],
      [5 * 3_600 + 60, { DB2: 'MBX1' }],
    ],
  },
  'all copies keep the logs that a suspended copy needs, so their disks fill together': {
    scenario: {
      ...dag,
      parameters: { ...dag.parameters, copyDiskRoom: 50_000 },
      databases: [database('DB1', [['MBX1'], ['MBX2'], ['MBX3']])],
    },
    do: ['0s suspend-copy DB1.MBX2'],
    mounted: [
      [748_800, { DB1: 'MBX1' }],
      [752_400, { DB1: '' }],
    ],
  },
};

test.each(Object.entries(CASES))('%s', (_name, { mounted, ...setup }) => {
  const worldAfter = run(setup);
  for (const [seconds, nodesByDatabase] of mounted)
    for (const [id, nodes] of Object.entries(nodesByDatabase))
      expect(mountedIn(worldAfter(seconds), id), `${id} after ${seconds} s`).toBe(nodes);
});

function runForMessages(scenario: Scenario, actionLines: readonly string[]) {
  const plan = planOf(scenario);
  const { occurrences, refusals } = execute({
    plan,
    actions: actionsOfScriptedRun(plan, { do: actionLines }),
  });
  const messages = (...kinds: readonly EventKind[]) =>
    occurrences.filter(({ kind }) => kinds.includes(kind)).map((event) => sentenceFor(plan, event));
  return { messages, refusalCodes: refusals.map(({ reason }) => reason.code) };
}

test('a database with no usable copy is reported once, with the reason for each copy (Microsoft: Active Manager)', () => {
  const { messages } = runForMessages(dag, [
    '0s suspend-copy DB1.MBX2',
    '0s suspend-copy DB1.MBX3',
    '5m power-off MBX1',
  ]);
  expect(messages('no-copy-found')).toEqual([
    {
      text: 'Active Manager cannot mount any copy of DB1',
      why: 'The copy on MBX1 is unavailable. The copies on MBX2 and MBX3 are suspended.',
    },
  ]);
});

test('every change in the number of available databases is reported', () => {
  const { messages } = runForMessages(dag, [
    '0s remove-copy DB4.MBX3',
    '1m power-off MBX1',
    '10m hang MBX3',
  ]);
  expect(messages('service-lost', 'service-level-changed').map(({ text }) => text)).toEqual([
    'Only 2 of 4 databases are available',
    'Only 3 of 4 databases are available',
    'Only 1 of 4 databases is available',
    'Only 3 of 4 databases are available',
  ]);
});

test('a backup is restored only to a new disk of the active copy, after every copy is lost', () => {
  const earlyRestore = ['30s restore-backup DB1.MBX1'];
  const lateActions = ['5m repair DB1.MBX1', '6m restore-backup DB1.MBX2'];
  const { refusalCodes } = runForMessages(dag, [...LOSE_DB1, ...earlyRestore, ...lateActions]);
  expect(refusalCodes).toEqual(['has-copy', 'not-active', 'disk-failed']);
});

test('the first site’s witness does not end forced quorum after a datacentre switchover', () => {
  const { all } = runScenario('dag-two-sites', [
    '0s power-off MBX1',
    '0s power-off MBX2',
    '0s fail share',
    '10m force-quorum MBX3 MBX4',
    '1h repair share',
    '3h fail share',
  ]);
  expect(all('quorum-reserved')).toEqual([]);
  expect(all('cluster-service-stopped', 'MBX3')).toHaveLength(1);
});

test('a removed copy is not mounted when quorum is forced on its server', () => {
  const { all } = runScenario('dag', [
    '0s power-off MBX1',
    '5m remove-copy DB1.MBX1',
    '6m power-off MBX2',
    '6m power-off MBX3',
    '7m power-on MBX1',
    '15m force-quorum MBX1',
  ]);
  expect(all('quorum-forced')).toHaveLength(1);
  expect(all('copy-mounted', 'DB1.MBX1')).toEqual([]);
});

test('an excluded server stays out of the DAG after quorum is forced', () => {
  const { all } = runScenario('dag-dac', [
    '0s power-off MBX4',
    '5m leave-out MBX4',
    '6m power-on MBX4',
    '10m power-off MBX1',
    '10m power-off MBX2',
    '10m power-off MBX3',
    '11m power-on MBX1',
    '20m force-quorum MBX1',
  ]);
  expect(all('quorum-forced')).toHaveLength(1);
  expect(all('node-joined', 'MBX4')).toEqual([]);
});

test('data loss can be accepted on a suspended copy only after it is resumed', () => {
  const { refusals, all } = runScenario('dag', [
    '0s power-off MBX3',
    '5m fail DB4.MBX1',
    '6m suspend-copy DB4.MBX2',
    '10m accept-loss DB4.MBX2',
    '11m resume-copy DB4.MBX2',
    '12m accept-loss DB4.MBX2',
  ]);
  expect(refusals).toMatchObject([{ code: 'not-waiting' }]);
  expect(all('database-copy-resumed')[0]?.at).toBeLessThan(all('loss-accepted')[0]?.at ?? 0);
});

test('a server cannot be excluded while no cluster service is running', () => {
  const { refusals } = runScenario('dag', [
    '0s power-off MBX1',
    '0s power-off MBX2',
    '0s power-off MBX3',
    '1m leave-out MBX1',
  ]);
  expect(refusals).toMatchObject([{ code: 'no-cluster' }]);
});
