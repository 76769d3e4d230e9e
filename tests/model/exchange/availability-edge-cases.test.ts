import { describe, expect, test } from 'vitest';
import { getById } from '#helpers';
import { planOf } from '#model';
import { cluster, Script } from '../support/cluster.ts';
import {
  clusterWithSubject,
  withForgottenDisk,
  withTwoAddresses,
} from '../support/cluster-variants.ts';
import { clusterScenario } from '../support/scenario.ts';

const DATABASE = 'mailbox-database';

describe('routers that ignore gratuitous ARP (Microsoft KB 244331)', () => {
  const ignoresGratuitousArp = { gratuitousArpAccepted: 0 };

  test('still reach the service if the IP address moves back to the node in their ARP cache', () => {
    const run = cluster({ parameters: ignoresGratuitousArp })
      .at('0s', 'move EXMBX')
      .at('1m', 'move EXMBX')
      .run();
    expect([...run.kinds]).not.toContain('address-learned');
    expect(run.outcome()).toBe('online on NODE1');
  });

  test('do not learn a new owner if the IP address is offline when their ARP cache entry expires', () => {
    const run = cluster({ parameters: ignoresGratuitousArp })
      .at('0s', 'move EXMBX')
      .at('2m', 'take-offline EXMBX')
      .run();
    expect([...run.kinds]).not.toContain('address-learned');
  });
});

describe('a network name that depends on either of two IP addresses (Windows Server 2008, TechNet bb629581)', () => {
  test('responds while one of its networks is up', () => {
    for (const network of ['public', 'public-b'])
      expect(withTwoAddresses().at('0s', `cut ${network}`).run('1s').all('service-lost')).toEqual(
        [],
      );
  });

  test('stops responding when both networks are cut', () => {
    const run = withTwoAddresses().at('0s', 'cut public').at('1s', 'cut public-b').run();
    expect(run.times('service-lost')).toEqual([1_000]);
  });
});

describe('a disk that is missing from the dependencies of a database', () => {
  test('makes the mounted database fail when the disk moves to another node', () => {
    const run = withForgottenDisk().at('0s', 'move AvailableStorage').run();
    const diskOffline = run.all('resource-offline', 'disk-E')[0];
    expect(run.all('resource-failed', DATABASE)[0]).toMatchObject({
      at: diskOffline?.at,
      values: { how: 'access' },
    });
    expect(run.outcome()).toBe('down on NODE1');
  });

  test('goes offline before the database during a group move, causing a dirty shutdown (Tim McMichael’s TechNet blog)', () => {
    const resource = {
      [DATABASE]: { dependsOn: ['information-store', 'disk-L'], disks: ['E', 'L'] },
    };
    const run = cluster({ resource }).at('0s', 'move EXMBX').run();
    expect(run.all('recovery-started')).toHaveLength(1);
    expect(cluster().at('0s', 'move EXMBX').run().all('recovery-started')).toEqual([]);
  });
});

describe('a group without databases', () => {
  const generic = [{ id: 'FILES', owner: 'NODE1', resources: { app: [], share: ['app'] } }];
  const fileServer = clusterWithSubject('FILES', { generic });

  test('is available only when all its resources are online and healthy', () => {
    const run = fileServer.at('0s', 'crash app').run();
    expect(run.times('service-lost')).toEqual([0]);
    const onlineAt = run.all('resource-online', 'share').at(-1)?.at;
    expect(run.single('service-restored').at).toBe(onlineAt);
  });

  test('is unavailable when the quorum disk fails, if it is the Cluster Group', () => {
    const run = clusterWithSubject('ClusterGroup', {}).at('0s', 'fail Q').run();
    expect(run.times('service-lost')).toEqual([0]);
  });
});

describe('a split-brain after a forced quorum', () => {
  const quorum = 'node-majority' as const;
  const splitBrain = cluster({ quorum, nodes: 3, owner: 'NODE3' })
    .at('0s', 'cut NODE1.private')
    .at('0s', 'cut NODE1.public')
    .at('1m', 'force-quorum NODE1');

  test('clients are served by the working side, regardless of the resource states on the other side', () => {
    const run = splitBrain.run();
    expect(run.world().partitions).toHaveLength(1);
    expect(run.world().service.value).toBe('online');
    expect(run.all('service-lost')).toEqual([]);
  });

  test('the database needs no recovery, because only one side ever mounted it', () => {
    const run = splitBrain.run();
    expect(run.kinds).not.toContain('recovery-started');
    const forcedNodeOff = splitBrain.at('10m', 'power-off NODE1').run();
    expect(forcedNodeOff.world().databases[0]).toMatchObject({
      state: { value: 'mounted' },
      mountedBy: 'NODE3',
    });
    expect(forcedNodeOff.all('service-lost')).toEqual([]);
  });

  test('a side that has the public network but not the disks serves no clients', () => {
    const run = splitBrain.at('5m', 'cut NODE3.public').at('5m', 'mend NODE1.public').run();
    expect(run.when('service-lost')).toBe(300_000);
    const [forcedSide] = run.world().partitions;
    expect(getById(forcedSide?.resources ?? [], DATABASE).state.value).not.toBe('online');
  });

  test('a mount attempt on one side does not affect the database that is mounted on the other', () => {
    const run = cluster({
      quorum,
      nodes: 3,
      owner: 'NODE3',
      parameters: { publicNetworkLossFailsAddress: 0 },
      // The network name cannot come online without a network, so remove that dependency.
      resource: {
        'information-store': { dependsOn: [] },
        [DATABASE]: { dependsOn: ['information-store'], disks: ['E', 'L'] },
      },
    })
      .at('0s', 'cut NODE1.private')
      .at('0s', 'cut NODE1.public')
      .at('1m', 'force-quorum NODE1')
      .run();
    expect(run.single('resource-going-online', DATABASE).values.node).toBe('NODE1');
    expect(run.single('resource-offline', DATABASE).values.node).toBe('NODE1');
    expect(run.world().databases[0]?.state.value).toBe('mounted');
    expect(run.all('service-lost')).toEqual([]);
  });
});

describe('forcing quorum on one node while the owner hangs', () => {
  const forced = cluster()
    .at('0s', 'stop-cluster-service NODE2')
    .at('1m', 'hang NODE1')
    .at('2m', 'force-quorum NODE2')
    .at('2m', 'bring-online EXMBX');

  test('the forced node takes the disks, recovers the database and serves clients', () => {
    const run = forced.run();
    expect(run.single('recovery-started').values.logs).toBe(20);
    expect(run.single('service-restored').at).toBe(run.all('resource-online', DATABASE)[0]?.at);
    expect(run.world().databases[0]?.mountedBy).toBe('NODE2');
    expect(run.resource(DATABASE).state.value).toBe('online');
  });

  test('the old owner can resume and lose power without affecting the database', () => {
    const run = forced.at('10m', 'wake NODE1').at('11m', 'power-off NODE1').run();
    expect(run.world().databases[0]).toMatchObject({
      state: { value: 'mounted' },
      mountedBy: 'NODE2',
    });
    expect(run.times('service-lost')).toEqual([60_000]);
  });

  test('an action on a service targets the node that is actually running the service', () => {
    const run = forced.at('10m', 'crash information-store').run();
    expect(run.single('resource-crashed').values.node).toBe('NODE2');
    expect(run.all('service-lost')).toHaveLength(2);
  });
});

test('clients lose access to a database as soon as the other side of the split-brain starts to mount it', () => {
  const baseScenario = clusterScenario({
    profile: 'windows-server-2008',
    parameters: { publicNetworkLossFailsAddress: 0 },
  });
  const withoutDisks = planOf({
    ...baseScenario,
    groups: baseScenario.groups.map((group) => ({
      ...group,
      resources: group.resources
        .filter(({ id }) => id !== 'disk-E' && id !== 'disk-L')
        .map((resource) =>
          resource.type === 'mailbox-database'
            ? { ...resource, dependsOn: ['information-store'] }
            : resource,
        ),
    })),
  });
  const run = new Script(withoutDisks)
    .do('0s stop-cluster-service NODE2', '30s cut NODE1.public', '30s firewall private')
    .do('60s force-quorum NODE2')
    .do('200s take-offline mailbox-database', '300s bring-online mailbox-database')
    .run();
  expect(run.world('299s').service.value).toBe('online');
  expect(run.world('300s').service.value).toBe('down');
  expect(run.world('300s').databases[0]?.state.value).not.toBe('mounted');
});
