import { describe, expect, test } from 'vitest';
import { checkScenario } from '#model/schema';
import { largeFile, problemsWith, validFile, withValue } from './support.ts';

describe('group owner validation', () => {
  test.each([
    [
      'groups.1.preferred-owners',
      ['NODE1', 'NOD3'],
      'groups.1.preferred-owners.1: there is no node "NOD3"; did you mean "NODE3"? (valid values: NODE1, NODE2, NODE3)',
    ],
    [
      'groups.1.preferred-owners',
      ['NODE1', 'NODE1'],
      'groups.1.preferred-owners.1: node "NODE1" is listed twice; remove the duplicate',
    ],
    [
      'groups.2.resources.1.possible-owners',
      ['NODE1', 'NODE3'],
      'groups.2.resources.1.possible-owners: NODE2 is the initial owner of the group; add this node to "possible-owners"',
    ],
    [
      'groups.2.resources.1.possible-owners',
      ['NODE2', 'NODE4'],
      'groups.2.resources.1.possible-owners.1: there is no node "NODE4"; did you mean "NODE1"? (valid values: NODE1, NODE2, NODE3)',
    ],
  ])('rejects %s set to %j', (path, value, message) => {
    expect(problemsWith(path, value, largeFile())).toEqual([message]);
  });

  test('failback requires a preferred owner (Microsoft KB Q197047)', () => {
    const message =
      'groups.2.failback: failback requires a preferred owner; add "preferred-owners", or set "failback" to "prevent"';
    expect(problemsWith('groups.2.failback', 'immediate', largeFile())).toEqual([message]);
    expect(problemsWith('groups.2.failback', '0-6', largeFile())).toEqual([message]);
    expect(problemsWith('groups.2.failback', 'prevent', largeFile())).toEqual([]);
  });
});

describe('clustered mailbox servers', () => {
  test('a node can host only one clustered mailbox server (Move-ClusteredMailboxServer)', () => {
    const file = withValue(largeFile(), 'groups.2.resources.1.possible-owners', undefined);
    expect(problemsWith('groups.2.owner', 'NODE1', file)).toEqual([
      'groups.2.owner: NODE1 already hosts clustered mailbox server MAIL1, and a node can host only one mailbox server; choose another owner',
    ]);
  });

  test('at least one node must be passive (Exchange Server 2007 is active/passive)', () => {
    const file = largeFile();
    file.nodes.pop();
    const withNewOwner = withValue(file, 'groups.0.owner', 'NODE2');
    const twoNodeFile = withValue(withNewOwner, 'groups.1.preferred-owners', ['NODE1']);
    expect(problemsWith('groups.2.resources.1.possible-owners', undefined, twoNodeFile)).toEqual([
      'groups: the cluster has 2 clustered mailbox servers on 2 nodes, so no node is passive; add a node or remove a clustered mailbox server',
    ]);
  });

  test('the "subject" key of a scenario can select any group as the one whose availability is reported', () => {
    expect(problemsWith('subject', 'Cluster')).toEqual([]);
    expect(checkScenario('x', { ...validFile(), subject: 'Cluster' }).scenario?.subject).toBe(
      'Cluster',
    );
  });
});

test('the retry period must be at least the restart period (RetryPeriodOnFailure)', () => {
  const retryPeriodPath = 'groups.2.resources.2.retry-period';
  expect(problemsWith(retryPeriodPath, '9m', largeFile())).toEqual([
    `${retryPeriodPath}: the retry period (9m) is shorter than the restart period (10m); increase the retry period, or set it to 4294967295ms to turn off retries`,
  ]);
  expect(problemsWith(retryPeriodPath, '10m', largeFile())).toEqual([]);
  expect(problemsWith('parameters.retryPeriodOnFailure', '14m', validFile())).toHaveLength(1);
  const restartPeriodPath = 'groups.2.resources.2.restart-period';
  const withDefaultRetry = withValue(largeFile(), retryPeriodPath, undefined);
  expect(problemsWith(restartPeriodPath, '2h', withDefaultRetry)).toEqual([
    `${restartPeriodPath}: the restart period (2h) is longer than the retry period (1h); decrease "restart-period" or increase "retry-period"`,
  ]);
  expect(problemsWith(restartPeriodPath, '1h', withDefaultRetry)).toEqual([]);
});

describe('dependencies', () => {
  const databasePath = 'groups.2.resources.1';

  test('depends-on-any requires Windows Server 2008 or later (TechNet bb629581)', () => {
    const file = withValue(validFile(), 'groups.1.resources.2.depends-on', undefined);
    expect(problemsWith('groups.1.resources.2.depends-on-any', ['address'], file)).toEqual([
      'groups.1.resources.2.depends-on-any: "depends-on-any" requires Windows Server 2008 or later; use "depends-on"',
    ]);
  });

  test('depends-on and depends-on-any cannot be combined', () => {
    expect(problemsWith(`${databasePath}.depends-on-any`, ['scanner'], largeFile())).toEqual([
      `${databasePath}.depends-on-any: "depends-on" and "depends-on-any" cannot be used together; remove one of them`,
    ]);
  });

  test('depends-on-any is checked for unknown IDs, other groups and cycles', () => {
    const dependsOnAnyPath = 'groups.1.resources.5.depends-on-any';
    expect(problemsWith(dependsOnAnyPath, ['adress-1'], largeFile())[0]).toContain(
      'did you mean "address-1"?',
    );
    expect(problemsWith(dependsOnAnyPath, ['scanner'], largeFile())).toEqual([
      `${dependsOnAnyPath}.0: resource scanner is in another group; a resource can depend only on resources in its own group`,
    ]);
    expect(problemsWith(dependsOnAnyPath, ['address-1', 'store-1'], largeFile())).toEqual([
      `${dependsOnAnyPath}: circular dependency: name-1 → store-1 → name-1; remove one of these dependencies`,
    ]);
  });

  test('the implicit System Attendant dependency is included in cycle detection (Exchange Server 2003)', () => {
    const file = withValue(largeFile(), 'groups.1.resources.6.depends-on', ['store-1']);
    expect(problemsWith('title', 'x', file)).toEqual([]);
    const parameters = { informationStoreNeedsSystemAttendant: 'on' };
    expect(problemsWith('parameters', parameters, file)).toEqual([
      'groups.1.resources.6.depends-on: circular dependency: attendant-1 → store-1 → attendant-1; remove one of these dependencies',
    ]);
  });

  test('a mount point must depend on its root disk (Tim McMichael’s TechNet blog, 21 September 2009)', () => {
    expect(problemsWith('groups.1.resources.1.depends-on', undefined, largeFile())).toEqual([
      'groups.1.resources.1: disk SG1 is mounted in a folder on disk R, which must be online first; add disk-R to "depends-on"',
    ]);
    expect(problemsWith('groups.1.resources.1.depends-on', ['disk-L1'], largeFile())).toEqual([
      'groups.1.resources.1.depends-on: disk SG1 is mounted in a folder on disk R, which must be online first; add disk-R to "depends-on"',
    ]);
  });

  test('a mount point must be in the same group as its root disk', () => {
    const file = largeFile();
    const moved = file.groups[1]?.resources.shift();
    Object.assign(file.groups[1]?.resources[0] ?? {}, { 'depends-on': ['disk-L1'] });
    file.groups[2]?.resources.push(moved as never);
    expect(problemsWith('title', 'x', file)).toEqual([
      'groups.1.resources.0.disk: disk SG1 is mounted in a folder on disk R; add a physical-disk resource with "disk: R" to this group',
    ]);
  });
});

describe('validation of keys for specific resource types', () => {
  test.each([
    [
      'groups.1.resources.0.disks',
      ['R'],
      '"disks" does not apply to a resource of type "physical-disk"; remove this key',
    ],
    [
      'groups.2.resources.1.online',
      '3s',
      '"online" does not apply to a resource of type "mailbox-database"; remove this key',
    ],
    [
      'groups.2.resources.2.address',
      '10.0.0.7',
      '"address" does not apply to a resource of type "generic"; remove this key',
    ],
    ['groups.2.resources.2.offline', '0s', '0ms is out of range; use a value from 1ms to 1d'],
  ])('rejects %s set to %j', (path, value, message) => {
    expect(problemsWith(path, value, largeFile())).toEqual([`${path}: ${message}`]);
  });

  test('a resource with "restart: false" cannot be set to fail over its group', () => {
    const file = withValue(largeFile(), 'groups.2.resources.2.restart', false);
    expect(problemsWith('groups.2.resources.2.affects-group', false, file)).toEqual([]);
    expect(problemsWith('groups.2.resources.2.affects-group', true, file)).toEqual([
      'groups.2.resources.2.affects-group: "affects-group" has no effect with "restart: false", because the resource stays failed and never causes a failover; remove one of the two keys',
    ]);
  });
});
