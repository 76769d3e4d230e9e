import { describe, expect, test } from 'vitest';
import { planOf } from '#model';
import { checkScenario } from '#model/schema';
import { largeFile, problemsWith, withValue } from './support.ts';

describe('a fully redundant cluster', () => {
  const { scenario, problems } = checkScenario('large', largeFile());

  test('is valid, converts to plain JSON and can be prepared for simulation', () => {
    expect(problems).toEqual([]);
    expect(JSON.parse(JSON.stringify(scenario))).toEqual(scenario);
    expect(scenario && planOf(scenario).quorum?.disk).toBe('Q');
  });

  test('has the declared hardware, with defaults for omitted values', () => {
    expect(scenario).toMatchObject({
      quorum: 'disk',
      feeds: [
        { id: 'feed-1', name: 'feed-1' },
        { id: 'feed-2', name: 'The other feed' },
      ],
      switches: [{ id: 'switch-1', feeds: ['feed-1'] }, { id: 'switch-2' }],
      nodes: [
        { id: 'NODE1', feeds: ['feed-1', 'feed-2'], paths: 2, subnet: '1', bootDelay: 0 },
        { id: 'NODE2', bootDelay: 15_000 },
        { id: 'NODE3', subnet: 'B' },
      ],
      networks: [
        { id: 'private', switches: [], teamed: false },
        { id: 'public', switches: ['switch-1', 'switch-2'], teamed: true },
        { id: 'backup', role: 'none' },
      ],
      arrays: [{ controllers: ['controller-A', 'controller-B'] }],
    });
    expect(scenario?.disks[2]).toEqual({
      id: 'SG1',
      letter: String.raw`R:\SG1`,
      holds: 'database',
      root: 'R',
    });
  });

  test('stores group and resource policies under their Failover Cluster API names', () => {
    const [, first, second] = scenario?.groups ?? [];
    expect(first).toMatchObject({
      preferredOwners: ['NODE1', 'NODE3'],
      failback: { from: 22, to: 5 },
      properties: { FailoverThreshold: 2, FailoverPeriod: 3_600_000 },
    });
    expect(second).toMatchObject({ preferredOwners: [], failback: 'prevent', properties: {} });
    const [, database, scanner] = second?.resources ?? [];
    expect(database?.possibleOwners).toEqual(['NODE2', 'NODE3']);
    expect(scanner).toMatchObject({
      onlineDuration: 3_000,
      offlineDuration: 1_000,
      restartAction: 'fail-over',
      possibleOwners: ['NODE1', 'NODE2', 'NODE3'],
      properties: {
        RestartThreshold: 5,
        RestartPeriod: 600_000,
        RetryPeriodOnFailure: 4_294_967_295,
        PendingTimeout: 30_000,
        LooksAlivePollInterval: 10_000,
        IsAlivePollInterval: 120_000,
      },
    });
  });

  test('gives mailbox servers the anti-affinity class "exchange" by default', () => {
    expect(scenario?.groups.map(({ antiAffinity }) => antiAffinity)).toEqual([
      null,
      'exchange',
      'mail',
    ]);
  });

  test('lets a network name depend on any of its IP addresses (TechNet bb629581)', () => {
    expect(scenario?.groups[1]?.resources[5]).toMatchObject({
      dependsOn: ['address-1', 'address-2'],
      dependsOnAny: true,
    });
  });
});

describe('invalid hardware in a redundant cluster', () => {
  test.each([
    [
      'nodes.0.feeds',
      ['feed-3'],
      'nodes.0.feeds.0: there is no feed "feed-3"; did you mean "feed-1"? (valid values: feed-1, feed-2)',
    ],
    [
      'switches.1.feeds',
      ['feed-2', 'feed-2'],
      'switches.1.feeds.1: feed "feed-2" is listed twice; remove the duplicate',
    ],
    [
      'storage.feeds',
      ['feed'],
      'storage.feeds.0: there is no feed "feed"; did you mean "feed-1"? (valid values: feed-1, feed-2)',
    ],
    [
      'networks.1.switches',
      ['switch-1', 'swich-2'],
      'networks.1.switches.1: there is no switch "swich-2"; did you mean "switch-2"? (valid values: switch-1, switch-2)',
    ],
    [
      'storage.controllers',
      ['controller-A', 'controller-B', 'controller-C'],
      'storage.controllers.2: the controller "controller-C" is never used, because a node has at most two storage paths; remove the controller',
    ],
    [
      'storage.disks.4.letter',
      'L:',
      'storage.disks.4.letter: the drive letter "L:" is already assigned to disk L1; choose another letter',
    ],
    [
      'storage.disks.2.root',
      undefined,
      String.raw`storage.disks.2.letter: R:\SG1 is a mount point; set the "root" key to the ID of the disk that contains this folder`,
    ],
    [
      'storage.disks.3.root',
      'R',
      'storage.disks.3.root: "root" applies only to mount points, and L: is a drive letter; remove "root"',
    ],
    [
      'storage.disks.2.root',
      'X',
      'storage.disks.2.root: there is no disk "X"; did you mean "Q"? (valid values: Q, R, SG1, L1, E2)',
    ],
    [
      'storage.disks.2.letter',
      String.raw`S:\SG1`,
      String.raw`storage.disks.2.root: the mount point S:\SG1 must start with the drive letter of its root disk (R:); change the value of "letter", or set "root" to another disk`,
    ],
    [
      'groups.1.resources.3.network',
      'backup',
      'groups.1.resources.3.network: clients cannot reach the network "backup" because its role is "none"; choose a network with the role "client" or "mixed"',
    ],
    [
      'groups.1.resources.8.disks',
      ['SG1', 'L2'],
      'groups.1.resources.8.disks.1: there is no disk "L2"; did you mean "L1"? (valid values: Q, R, SG1, L1, E2)',
    ],
  ])('rejects %s set to %j', (path, value, message) => {
    expect(problemsWith(path, value, largeFile())).toEqual([message]);
  });

  test('a second storage controller is rejected unless a node has a second storage path', () => {
    const file = largeFile();
    for (const node of file.nodes) node.paths = 1;
    expect(problemsWith('title', 'One path', file)).toEqual([
      'storage.controllers.1: the controller "controller-B" is never used, because every node has only one storage path; set "paths: 2" on a node or remove the controller',
    ]);
  });

  test('a mount point cannot be nested in another mount point', () => {
    const file = withValue(largeFile(), 'storage.disks.4', {
      id: 'E2',
      letter: String.raw`R:\SG1\SG2`,
      holds: 'database',
      root: 'SG1',
    });
    expect(problemsWith('title', 'Nested', file)).toContain(
      'storage.disks.4.root: disk SG1 is itself a mount point; choose a disk that has a drive letter',
    );
  });

  test('a reference to a power feed is rejected if the scenario declares no feeds', () => {
    expect(problemsWith('nodes.0.feeds', ['feed-1'])).toEqual([
      'nodes.0.feeds.0: there is no feed "feed-1"; define the feed in the scenario first',
    ]);
  });

  test('an Exchange Server 2007 cluster is limited to eight nodes (TechNet bb676571)', () => {
    const nodes = (count: number) =>
      Array.from({ length: count }, (_, index) => ({ id: `NODE${index + 1}`, paths: 2 }));
    expect(problemsWith('nodes', nodes(8), largeFile())).toEqual([]);
    expect(problemsWith('nodes', nodes(9), largeFile())).toEqual([
      'nodes: an Exchange Server 2007 cluster can have at most 8 nodes, but this one has 9',
    ]);
    expect(problemsWith('nodes', [])).toContain(
      'nodes: the list of nodes is empty; add at least one item or remove the key',
    );
  });
});

describe('unique IDs', () => {
  test.each([
    ['feeds.0.id', 'NODE1', 'nodes.0.id: the ID "NODE1" is already used by a power feed'],
    ['switches.0.id', 'Private', 'networks.0.id: the ID "private" is already used by a switch'],
    [
      'switches.0.id',
      'NODE2.public-2',
      'switches.0.id: the ID "NODE2.public-2" is already used by a network cable',
    ],
    [
      'groups.2.id',
      'NODE1.path-2',
      'groups.2.id: the ID "NODE1.path-2" is already used by a storage path',
    ],
    [
      'storage.controllers.0',
      'array',
      'storage.controllers.0: the ID "array" is already used by the disk array',
    ],
    [
      'groups.2.resources.2.id',
      'CONTROLLER-B',
      'groups.2.resources.2.id: the ID "CONTROLLER-B" is already used by a storage controller',
    ],
    [
      'witness',
      { id: 'mail1', network: 'public' },
      'groups.1.id: the ID "MAIL1" is already used by the witness',
    ],
  ])('rejects %s set to %j', (path, value, message) => {
    expect(problemsWith(path, value, largeFile())).toContain(
      `${message}; choose another ID (IDs must be unique in the scenario and are not case-sensitive)`,
    );
  });

  test('the ID "none" is reserved', () => {
    expect(problemsWith('nodes.1.id', 'None', largeFile())).toContain(
      'nodes.1.id: the ID "None" is reserved and means "no node"; choose another ID',
    );
  });

  test('an action can target a second cable only on a network with teamed adapters', () => {
    const problems = problemsWith('groups.0.id', 'NODE1.private-2', largeFile());
    expect(problems).toEqual([]);
    expect(problemsWith('try', [scriptedRunOf('cut NODE1.private-2')], largeFile())[0]).toContain(
      '"NODE1.private-2" is not a valid target for `cut`; did you mean "NODE1.private"?',
    );
  });
});

function scriptedRunOf(action: string) {
  return { id: 'one', label: 'One', do: [`0s ${action}`] };
}

test('a scripted run can target teamed cables, storage paths, switches, controllers, feeds, groups and resources', () => {
  const actions = [
    'cut NODE3.public-2',
    'cut NODE1.path-2',
    'cut switch-1',
    'fail controller-b',
    'fail feed-2',
    'hang-service scanner',
    'set mail2.failoverthreshold 4',
    'set scanner.possibleowners node2,node3',
  ];
  expect(
    problemsWith(
      'try',
      actions.map((action, id) => ({ ...scriptedRunOf(action), id: `t${id}` })),
      largeFile(),
    ),
  ).toEqual([]);
});

test('an invalid component definition causes no follow-on error in actions that target it', () => {
  const file = withValue(largeFile(), 'try', [scriptedRunOf('fail feed-2')]);
  expect(
    problemsWith('feeds.1.id', 'feed 2', file).filter((problem) => problem.startsWith('try')),
  ).toEqual([]);
  const withPathAction = withValue(largeFile(), 'try', [scriptedRunOf('cut NODE1.path-2')]);
  expect(problemsWith('nodes.0.paths', 'two', withPathAction)).toEqual([
    'nodes.0.paths: expected the number 1 or 2 but found "two"',
  ]);
});
