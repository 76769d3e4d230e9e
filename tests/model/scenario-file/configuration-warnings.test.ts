import { describe, expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import type { Scenario } from '#model';
import { configurationWarningsFor, checkScenario } from '#model/schema';
import { largeFile, validFile, withValue } from './support.ts';

const textsFor = (scenario: Scenario): readonly string[] =>
  configurationWarningsFor(scenario).map(({ text }) => text);

function warningsFor(file: object): readonly string[] {
  const { scenario, problems } = checkScenario('x', file);
  expect(problems).toEqual([]);
  return scenario ? textsFor(scenario) : [];
}

/** Returns a Windows Server 2003 cluster that gets no warnings. */
function bestPracticeFile() {
  const file = withValue(validFile(), 'nodes', [
    { id: 'NODE1', paths: 2 },
    { id: 'NODE2', paths: 2 },
  ]);
  return withValue(file, 'profile', 'windows-server-2003');
}

/** Returns the same cluster on Windows Server 2008, with node and disk majority. */
const bestPracticeFile2008 = () =>
  Object.assign(bestPracticeFile(), {
    profile: 'windows-server-2008',
    quorum: 'node-and-disk-majority',
  });

test('a cluster that follows best practice gets no configuration warnings', () => {
  expect(warningsFor(bestPracticeFile())).toEqual([]);
  expect(warningsFor(bestPracticeFile2008())).toEqual([]);
});

test('a standalone server gets no warnings', () => {
  const file = withValue(validFile(), 'storage.disks.0.holds', 'data');
  const withoutScriptedRuns = withValue(file, 'try', undefined);
  expect(warningsFor({ ...withoutScriptedRuns, nodes: [{ id: 'NODE1' }] })).toEqual([]);
});

test('servers with local disks get no warnings about shared storage', () => {
  expect(textsFor(loadScenario('ccr'))).toEqual([]);
  expect(textsFor(loadScenario('ccr', { profile: 'windows-server-2008' }))).toEqual([]);
  expect(textsFor(loadScenario('scr'))).toEqual([]);
});

describe('network validation', () => {
  test('warns about a single heartbeat network (Microsoft KB 258750)', () => {
    const file = withValue(bestPracticeFile(), 'networks.1.role', 'client');
    expect(warningsFor(file)).toEqual([
      'Heartbeats use only one network ("private"). A cluster needs two independent networks between its nodes (KB 258750).',
    ]);
  });

  test('warns about teaming on a Windows Server 2003 heartbeat network, but not on the public network (Microsoft KB 258750)', () => {
    const file = withValue(bestPracticeFile(), 'networks.1.teamed', true);
    expect(warningsFor(file)).toEqual([]);
    expect(warningsFor(withValue(file, 'networks.0.teamed', true))).toEqual([
      'The heartbeat network "private" uses teamed network adapters. This configuration is not supported (KB 258750).',
    ]);
    expect(warningsFor(withValue(bestPracticeFile2008(), 'networks.0.teamed', true))).toEqual([]);
  });

  test('warns about a client-only network on Windows Server 2008 (Failover Cluster API)', () => {
    const networks = [
      { id: 'private', role: 'internal' },
      { id: 'spare', role: 'internal' },
      { id: 'public', role: 'client' },
    ];
    expect(warningsFor({ ...bestPracticeFile(), networks })).toEqual([]);
    expect(warningsFor({ ...bestPracticeFile2008(), networks })[0]).toMatch(
      /^The network "public" has the client-only role/,
    );
  });

  test('warns about networks that depend on a single switch (Microsoft KB 258750)', () => {
    const file = {
      ...bestPracticeFile(),
      switches: [{ id: 'switch-1' }, { id: 'switch-2' }],
      networks: [
        { id: 'private', role: 'internal', switches: ['switch-1'] },
        { id: 'public', role: 'mixed', switches: ['switch-1'] },
      ],
    };
    expect(warningsFor(file)).toEqual([
      'All networks between the nodes use switch-1, so they are not independent (KB 258750).',
    ]);
    expect(warningsFor(withValue(file, 'networks.0.switches', ['switch-2']))).toEqual([
      expect.stringMatching(
        /^The network "public" depends on a single switch \(switch-1\)\. .*Cunningham/,
      ),
    ]);
    expect(warningsFor(withValue(file, 'networks.1.switches', ['switch-1', 'switch-2']))).toEqual(
      [],
    );
  });

  test('warns about nodes in different subnets before Windows Server 2008 (TechNet bb676571)', () => {
    expect(warningsFor(withValue(bestPracticeFile2008(), 'nodes.1.subnet', 'B'))).toEqual([]);
    expect(warningsFor(withValue(bestPracticeFile(), 'nodes.1.subnet', 'B'))).toEqual([
      'The nodes are in different subnets. According to Microsoft, this configuration requires Windows Server 2008 or later (see TechNet article bb676571).',
    ]);
  });
});

describe('power and storage validation', () => {
  test('warns if all nodes or the storage array depend on a single power feed', () => {
    const file = withValue(
      { ...bestPracticeFile(), feeds: [{ id: 'feed-1' }, { id: 'feed-2' }] },
      'nodes',
      [
        { id: 'NODE1', paths: 2, feeds: ['feed-1'] },
        { id: 'NODE2', paths: 2, feeds: ['feed-1'] },
      ],
    );
    expect(warningsFor(file)).toEqual([
      expect.stringMatching(/^A failure of feed-1 cuts power to every node\. .*Cunningham/),
    ]);
    expect(warningsFor(withValue(file, 'storage.feeds', ['feed-1']))[0]).toMatch(
      /cuts power to every node and the disk array\./,
    );
    expect(warningsFor(withValue(file, 'nodes.1.feeds', ['feed-2']))[0]).toMatch(
      /cuts power to the disk array\./,
    );
    expect(warningsFor(withValue(file, 'storage.feeds', ['feed-1', 'feed-2']))).toEqual([]);
  });

  test('warns if every switch of a network depends on the same power feed', () => {
    const file = { ...largeFile(), quorum: 'disk' };
    const feedWarnings = (data: object) =>
      warningsFor(data).filter((warning) => warning.startsWith('A failure of'));
    expect(feedWarnings(file)).toEqual([]);
    expect(feedWarnings(withValue(file, 'switches.1.feeds', ['feed-1']))[0]).toMatch(
      /cuts power to the network "public"\./,
    );
  });

  test('warns about a single storage path or controller', () => {
    expect(warningsFor(withValue(bestPracticeFile(), 'nodes.1.paths', 1))).toEqual([
      expect.stringMatching(/^NODE2 has only one storage path, /),
    ]);
    expect(warningsFor(withValue(bestPracticeFile(), 'storage.controllers', ['A']))).toEqual([
      expect.stringMatching(/^All storage paths use the same controller \(A\)\. /),
    ]);
    expect(warningsFor(withValue(bestPracticeFile(), 'storage.controllers', ['A', 'B']))).toEqual(
      [],
    );
  });

  test('warns if all mount points are on one disk (Tim McMichael’s TechNet blog, 21 September 2009)', () => {
    const file = largeFile();
    const mountPointWarnings = (data: object) =>
      warningsFor(data).filter((warning) => warning.includes('mount point'));
    expect(mountPointWarnings(file)).toEqual([]);
    const letter = String.raw`R:\SG1-logs`;
    const disk = { id: 'L1', letter, holds: 'logs', root: 'R' };
    const withSecondMountPoint = withValue(file, 'storage.disks.3', disk);
    expect(
      mountPointWarnings(
        withValue(withSecondMountPoint, 'groups.1.resources.2.depends-on', ['disk-R']),
      ),
    ).toEqual([
      'All mount points are on disk R. If that disk fails, every mount point becomes unavailable (Tim McMichael, TechNet blog, 21 September 2009).',
    ]);
  });
});

describe('database disk validation', () => {
  const databasePath = 'groups.1.resources.4';

  test('warns if a database does not depend on a disk that holds its files (TechNet blogs: "SCC changes"; Tim McMichael, 21 September 2009)', () => {
    const file = withValue(bestPracticeFile(), `${databasePath}.disks`, ['E']);
    expect(warningsFor(file)).toEqual([]);
    expect(warningsFor(withValue(file, `${databasePath}.depends-on`, ['store']))).toEqual([
      expect.stringMatching(
        /^The database "database" has files on disk E but has no dependency on that disk.*Single Copy Cluster Changes/,
      ),
    ]);
  });

  test('warns if a database has files on a disk in another group', () => {
    const file = withValue(bestPracticeFile(), `${databasePath}.disks`, ['E', 'Q']);
    expect(warningsFor(file)).toEqual([
      expect.stringMatching(/^The database "database" has files on disk Q/),
    ]);
  });

  test('warns if a database has only an OR dependency (depends-on-any) on its disk', () => {
    const file = withValue(bestPracticeFile2008(), `${databasePath}.depends-on`, undefined);
    const withOrDependency = withValue(file, `${databasePath}.depends-on-any`, ['store', 'disk-E']);
    expect(warningsFor(withOrDependency)).toEqual([
      expect.stringMatching(/^The database "database" has files on disk E/),
    ]);
  });

  test('warns if a database has no disk dependency', () => {
    const file = withValue(bestPracticeFile(), `${databasePath}.depends-on`, ['store']);
    expect(warningsFor(file)).toEqual([
      expect.stringMatching(/^The database "database" has no disk dependency/),
    ]);
  });
});

describe('group validation', () => {
  test('warns if the Cluster Group contains resources other than its quorum disk, IP address and network name (Microsoft KB Q168948)', () => {
    const file = bestPracticeFile();
    const coreResources = [
      { id: 'cluster-address', type: 'ip-address', network: 'public', address: '10.0.0.9' },
      { id: 'cluster-name', type: 'network-name', 'depends-on': ['cluster-address'] },
    ];
    file.groups[0]?.resources.push(...(coreResources as never[]));
    expect(warningsFor(file)).toEqual([]);
    file.groups[0]?.resources.push({ id: 'spooler', type: 'generic' } as never);
    expect(warningsFor(file)).toEqual([
      expect.stringMatching(
        /^Cluster contains resources other than .* \(spooler\)\. .* \(KB Q168948\)\.$/,
      ),
    ]);
  });

  test('warns that a group with one possible owner cannot fail over (Microsoft KB Q197047)', () => {
    const file = withValue(bestPracticeFile(), 'groups.1.resources.0.possible-owners', ['NODE1']);
    expect(warningsFor(file)).toEqual([
      'Group MAIL cannot fail over automatically, because no node other than NODE1 is a possible owner of all its resources (KB Q197047).',
    ]);
  });
});

describe('quorum validation', () => {
  const thirdNode = { id: 'NODE3', paths: 2 };
  const share = { id: 'share', network: 'public' };

  test('warns about a disk-only quorum on Windows Server 2008 (TechNet bb676571)', () => {
    expect(warningsFor({ ...bestPracticeFile2008(), quorum: 'disk' })).toEqual([
      'The cluster uses a disk-only quorum, which is supported but not recommended in Windows Server 2008 and later (see TechNet article bb676571).',
    ]);
  });

  test('warns about a file share witness in a single copy cluster (TechNet bb676571)', () => {
    const file = withValue(bestPracticeFile2008(), 'storage.disks.0.holds', 'data');
    const warnings = warningsFor({
      ...file,
      quorum: 'node-and-file-share-majority',
      witness: share,
    });
    expect(warnings).toEqual([
      expect.stringMatching(/node-and-disk-majority.* a file share witness, which is intended/),
    ]);
  });

  test('warns that a two-node majority cannot survive a node failure (Microsoft KB 921181)', () => {
    const file = withValue(bestPracticeFile(), 'storage.disks.0.holds', 'data');
    expect(warningsFor({ ...file, quorum: 'node-majority' })).toEqual([
      'With two nodes and no witness, the cluster loses quorum if either node fails (KB 921181).',
    ]);
    const threeNodes = { ...file, quorum: 'node-majority', nodes: [...file.nodes, thirdNode] };
    expect(warningsFor(threeNodes)).toEqual([]);
  });

  test('warns that with dynamic quorum and no witness, one of two nodes has no vote', () => {
    const file = withValue(bestPracticeFile(), 'storage.disks.0.holds', 'data');
    const on2019 = { ...file, quorum: 'node-majority', profile: 'windows-server-2019' };
    expect(warningsFor(on2019)).toEqual([
      expect.stringMatching(
        /^The cluster has 2 nodes and no witness\..* dynamic quorum removes one node’s vote/,
      ),
    ]);
    expect(warningsFor({ ...on2019, nodes: [...file.nodes, thirdNode] })).toEqual([]);
  });

  test('warns if a witness makes the total number of votes even', () => {
    const file = bestPracticeFile2008();
    expect(warningsFor({ ...file, nodes: [...file.nodes, thirdNode] })).toEqual([
      expect.stringMatching(/^With 3 nodes, a witness adds no fault tolerance/),
    ]);
  });
});

test('each warning for a cluster with several design flaws cites its source', () => {
  const file = withValue(largeFile(), 'groups.0.resources.0.possible-owners', ['NODE3']);
  const warnings = warningsFor(withValue(file, 'networks.1.role', 'client'));
  expect(warnings.length).toBeGreaterThan(2);
  for (const warning of warnings)
    expect(warning).toMatch(/\([^()]*(KB|bb\d|cc\d|API|timmcmic|\d{4})[^()]*\)\.$/);
});

test('a DAG gets no warning about having only one network', () => {
  expect(textsFor(loadScenario('dag')).join()).not.toContain('KB 258750');
});

test('a DAG database with two copies on one server gets a warning', () => {
  const dag = loadScenario('dag');
  const databases = dag.databases
    .slice(0, 1)
    .map(({ id, copies }) => ({ id, copies: [...copies, ...copies] }));
  expect(textsFor({ ...dag, databases })).toContainEqual(
    expect.stringContaining('DB1 has two copies on the same server'),
  );
});
