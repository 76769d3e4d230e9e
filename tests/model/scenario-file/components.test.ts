import { describe, expect, test } from 'vitest';
import { problemsAfter, problemsWith } from './support.ts';

describe('consistency between the components of a scenario', () => {
  test.each([
    [
      'groups.1.owner',
      'NODE3',
      'groups.1.owner: there is no node "NODE3"; did you mean "NODE1"? (valid values: NODE1, The other)',
    ],
    [
      'groups.1.resources.0.disk',
      'F',
      'groups.1.resources.0.disk: there is no disk "F"; did you mean "Q"? (valid values: Q, E)',
    ],
    [
      'groups.1.resources.1.network',
      'publik',
      'groups.1.resources.1.network: there is no network "publik"; did you mean "public"? (valid values: private, public)',
    ],
    [
      'groups.1.resources.1.network',
      'private',
      'groups.1.resources.1.network: clients cannot reach the network "private" because its role is "internal"; choose a network with the role "client" or "mixed"',
    ],
    [
      'groups.1.resources.0.disk',
      undefined,
      'groups.1.resources.0: a resource of type "physical-disk" is missing the required key "disk"',
    ],
    [
      'groups.1.resources.2.disk',
      'E',
      'groups.1.resources.2.disk: "disk" does not apply to a resource of type "network-name"; remove this key',
    ],
    [
      'groups.1.resources.2.depends-on',
      ['adress'],
      'groups.1.resources.2.depends-on.0: there is no resource "adress"; did you mean "address"? (valid values: disk-E, address, name, store, database)',
    ],
    [
      'groups.1.resources.4.depends-on',
      ['disk-Q'],
      'groups.1.resources.4.depends-on.0: resource disk-Q is in another group; a resource can depend only on resources in its own group',
    ],
    [
      'groups.1.resources.1.depends-on',
      ['store'],
      'groups.1.resources.1.depends-on: circular dependency: address → store → name → address; remove one of these dependencies',
    ],
    [
      'groups.1.resources.2.depends-on',
      ['name'],
      'groups.1.resources.2.depends-on: circular dependency: name → name; remove one of these dependencies',
    ],
    [
      'subject',
      'MAILS',
      'subject: there is no group "MAILS"; did you mean "MAIL"? (valid values: Cluster, MAIL)',
    ],
    [
      'storage.disks.1.holds',
      'quorum',
      'storage.disks: there is more than one quorum disk; set "holds: quorum" on exactly one disk',
    ],
    [
      'storage.disks.0.holds',
      'logs',
      'storage.disks: there is no quorum disk; set "holds: quorum" on exactly one disk',
    ],
  ])('rejects %s set to %j', (path, value, message) => {
    expect(problemsWith(path, value)).toEqual([message]);
  });

  test('IDs must be unique across all kinds of components, ignoring case', () => {
    expect(problemsWith('storage.id', 'mail')).toEqual([
      'groups.1.id: the ID "MAIL" is already used by the disk array; choose another ID (IDs must be unique in the scenario and are not case-sensitive)',
    ]);
    expect(problemsWith('storage.id', 'NODE1.public')).toEqual([
      'storage.id: the ID "NODE1.public" is already used by a network cable; choose another ID (IDs must be unique in the scenario and are not case-sensitive)',
    ]);
  });

  test('a standalone server cannot have a quorum disk', () => {
    expect(problemsWith('nodes', [{ id: 'NODE1' }])).toContain(
      'storage.disks: a standalone server does not use a quorum disk; remove the disk or change its "holds" value',
    );
  });

  test('at least one network must carry heartbeats', () => {
    expect(
      problemsAfter(({ networks }) => networks.forEach((network) => (network.role = 'client'))),
    ).toEqual([
      'networks: no network carries heartbeats; set the role of one network to "internal" or "mixed"',
    ]);
  });

  test('a disk can have at most one disk resource, and the quorum disk must have one', () => {
    expect(problemsWith('groups.1.resources.0.disk', 'Q')).toEqual([
      'storage.disks.0.id: 2 resources use disk Q; assign the disk to only one resource',
    ]);
    expect(problemsAfter(({ groups }) => groups.shift())).toEqual([
      'storage.disks.0.id: no resource uses quorum disk Q; add a physical-disk resource with "disk: Q" to a group',
    ]);
  });
});
