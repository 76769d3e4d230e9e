import { describe, expect, test } from 'vitest';
import type { SimulationEvent, EventKind } from '#model';
import { sentenceFor } from '#presentation';
import { cluster, type TestRun } from '../../model/support/cluster.ts';
import type { ClusterOptions } from '../../model/support/scenario.ts';
import { standaloneServer } from '../../model/support/standalone-server.ts';

const on2008 = { profile: 'windows-server-2008' } as const;

function runCluster(options: ClusterOptions, ...actions: readonly string[]): TestRun {
  return cluster(options)
    .do(...actions)
    .run();
}

const explanationOf = ({ plan }: TestRun, event: SimulationEvent): string =>
  sentenceFor(plan, event).why;

/** Returns the explanations of all events of a kind, in order. Throws if there are none. */
function explanationsOf(run: TestRun, kind: EventKind): readonly string[] {
  const events = run.all(kind);
  if (events.length === 0) throw new Error(`the run has no ${kind} event`);
  return events.map((event) => explanationOf(run, event as SimulationEvent));
}

/** Returns the explanation of the last event of the given kind for a component. */
function lastExplanationOf(run: TestRun, kind: EventKind, subject: string): string {
  const event = run.occurrences.findLast(
    (occurrence) => occurrence.kind === kind && occurrence.subject === subject,
  );
  if (!event) throw new Error(`the run has no ${kind} event for ${subject}`);
  return explanationOf(run, event);
}

describe('explanations name the actual cause', () => {
  test('stopping the Information Store is reported as a clean dismount', () => {
    const run = runCluster({}, '0s stop-service information-store');
    expect(lastExplanationOf(run, 'resource-offline', 'mailbox-database')).toBe(
      'The database was dismounted cleanly when the Information Store was stopped.',
    );
  });

  test('a dismount is attributed to the crashed Information Store or the unavailable disk', () => {
    const crashed = runCluster({}, '0s crash information-store');
    expect(lastExplanationOf(crashed, 'resource-offline', 'mailbox-database')).toBe(
      'The Information Store crashed.',
    );
    const cut = runCluster({ quorumOwner: 'NODE2' }, '0s cut NODE1.path-1');
    expect(lastExplanationOf(cut, 'resource-offline', 'mailbox-database')).toBe(
      'A disk that the database uses is unavailable.',
    );
  });

  test.each<[string, string, string, ClusterOptions, ...string[]]>([
    [
      'a damaged file',
      'mailbox-database',
      'database file is corrupt',
      on2008,
      '0s damage-page mailbox-database',
    ],
    [
      'a disconnected network',
      'ip-address',
      'interface for the IP address is disconnected',
      {},
      '0s cut public',
    ],
    ['a failed disk', 'disk-E', 'disk does not respond', {}, '0s fail E'],
    [
      'an empty replacement disk',
      'mailbox-database',
      'replacement disk is empty',
      {},
      '0s fail E',
      '100ms repair E',
    ],
    [
      'a disk reserved by another node',
      'disk-E',
      'Another node has reserved the disk',
      { quorum: 'node-majority', nodes: 3, publicRole: 'client' },
      '0s cut NODE1.private',
      '2m force-quorum NODE1',
    ],
  ])(
    'the explanation of a failed resource start names the cause: %s',
    (_cause, resource, expectedText, options, ...actions) => {
      const run = runCluster(options, ...actions);
      const failed = run.occurrences.findLast(
        ({ kind, subject, values }) =>
          kind === 'resource-failed' &&
          subject === resource &&
          Reflect.get(values, 'how') === 'attempt',
      );
      expect(failed && explanationOf(run, failed)).toContain(expectedText);
    },
  );

  test('a lost disk reservation is attributed to a cut storage path or to another node', () => {
    const cut = runCluster({}, '0s cut NODE1.path-1');
    expect(explanationsOf(cut, 'reservation-lost')[0]).toContain('can no longer reach the disk');
    const woke = runCluster({}, '0s hang NODE1', '2m wake NODE1');
    expect(explanationsOf(woke, 'reservation-lost').at(-1)).toContain('Another node');
  });
});

describe('explanations of the restart policy', () => {
  const twoCrashes = ['0s crash information-store', '1m crash information-store'] as const;

  test('restarts are counted, and reaching the limit is reported', () => {
    const [first = '', second = ''] = explanationsOf(
      runCluster(on2008, ...twoCrashes),
      'resource-failed',
    );
    expect(first).toContain(
      'The cluster will try to restart the resource. The restart policy allows 1 attempt within 15 min.',
    );
    expect(second).toContain(
      'The restart limit has been reached, and the simulation assumes that this failure does not trigger a failover.',
    );
    expect(second).toContain(
      'The cluster will wait 1 h before it tries to start the resource again',
    );
  });

  test('Windows Server 2003 does not retry a failed resource', () => {
    const run = runCluster({ parameters: { restartThreshold: 1 } }, ...twoCrashes);
    expect(explanationsOf(run, 'resource-failed').at(-1)).toContain(
      'An administrator must intervene.',
    );
  });

  test('the message reflects restart settings that an administrator has changed', () => {
    const run = runCluster(
      {},
      '0s set information-store.RestartThreshold 0',
      '0s set information-store.RestartAction fail-over',
      '1s crash information-store',
    );
    expect(explanationsOf(run, 'resource-failed')[0]).toContain(
      'The restart policy of information-store does not allow automatic restarts, so the cluster tries to fail over the whole resource group',
    );
  });

  test('the message for a failed resource group asks for an administrator only if there is no automatic retry', () => {
    expect(explanationsOf(runCluster(on2008, '0s cut public'), 'group-failed')[0]).toContain(
      'wait 1 h',
    );
    expect(explanationsOf(runCluster({}, '0s cut public'), 'group-failed')[0]).toContain(
      'An administrator must fix',
    );
  });

  test('messages for a standalone server mention no resource monitor or restart limit', () => {
    const run = standaloneServer().at('0s', 'crash information-store').run();
    const [explanation = ''] = explanationsOf(run, 'resource-failed');
    expect(explanation).toContain('This server is not clustered');
    expect(explanation).not.toMatch(/resource monitor|failure in|restart/i);
  });
});

describe('explanations of quorum disk arbitration', () => {
  const bothStart = [
    '0s power-off NODE1',
    '0s power-off NODE2',
    '1m power-on NODE1',
    '1m power-on NODE2',
  ] as const;

  test('when a node loses quorum disk arbitration, the explanation says that the winner removed its reservation key and omits event ID 1573', () => {
    const run = runCluster(on2008, ...bothStart);
    const [refused = ''] = explanationsOf(run, 'quorum-reserve-refused');
    expect(refused).toBe(
      'NODE1 reserved the disk first and removed the reservation keys of all other nodes.',
    );
    expect(lastExplanationOf(run, 'cluster-service-stopped', 'NODE2')).not.toContain('1573');
  });

  test('if the quorum disk’s owner defends the disk against another node, the explanation says that the owner was still running', () => {
    const run = runCluster({ ...on2008, publicRole: 'client' }, '0s cut private');
    expect(explanationsOf(run, 'quorum-reserve-refused')[0]).toContain(
      'The node that owns the disk was still running',
    );
  });

  test('if a node times out while trying to take the quorum disk, the explanation mentions the arbitration time limit', () => {
    const shortTimeLimit = { parameters: { arbitrationTimeMax: 8_000 } };
    const run = runCluster(shortTimeLimit, '0s power-off NODE1');
    const [refused] = run.all('quorum-reserve-refused');
    expect(refused?.values.reason).toBe('too-late');
    expect(explanationsOf(run, 'quorum-reserve-refused')[0]).toContain('QuorumArbitrationTimeMax');
  });

  test('the message for an unrenewed disk reservation does not claim that the owner is dead', () => {
    for (const options of [{}, on2008])
      for (const why of explanationsOf(runCluster(options, '0s hang NODE1'), 'quorum-reserved'))
        expect(why).not.toMatch(/\b(?:living|alive|running|dead)\b/);
  });
});

describe('explanations that depend on which hardware and nodes are still working', () => {
  test('losing the last storage path is distinguished from losing a redundant one', () => {
    const run = runCluster({ paths: 2 }, '0s cut NODE1.path-1', '1s cut NODE1.path-2');
    expect(explanationsOf(run, 'path-cut')).toEqual([
      'NODE1 uses its other path for disk reads and writes.',
      'This was the last working path, so NODE1 can no longer read from or write to the disks.',
    ]);
  });

  test('losing the last teamed cable, switch or controller is distinguished from losing a redundant one', () => {
    const team: ClusterOptions = { teamed: true, switches: { public: ['switch-1', 'switch-2'] } };
    const cables = runCluster(team, '0s cut NODE1.public', '1s cut NODE1.public-2');
    expect(explanationsOf(cables, 'cable-cut')[0]).toContain('continues over the other cable');
    expect(explanationsOf(cables, 'cable-cut')[1]).toContain('the last');
    const switches = runCluster(team, '0s cut switch-1', '1s cut switch-2');
    expect(explanationsOf(switches, 'switch-cut')[0]).toContain(
      'Traffic continues through another switch.',
    );
    expect(explanationsOf(switches, 'switch-cut')[1]).toContain(
      'NODE1 and NODE2 have no working connection',
    );
    const controllers = runCluster(
      { paths: 2, controllers: ['controller-1', 'controller-2'] },
      '0s fail controller-1',
      '1s fail controller-2',
    );
    expect(explanationsOf(controllers, 'controller-failed')[0]).toContain(
      'Every node switches to a path',
    );
    expect(explanationsOf(controllers, 'controller-failed')[1]).toContain('have no other path');
  });

  test('the message for a node that owns no groups does not mention moving groups', () => {
    expect(explanationsOf(runCluster({}, '0s restart NODE2'), 'node-shutting-down')[0]).toContain(
      'has no resource groups to move',
    );
    const moved = runCluster({}, '0s move EXMBX NODE2', '1m restart NODE2');
    expect(explanationsOf(moved, 'node-shutting-down')[0]).toContain(
      'moves its resource groups to another node',
    );
    const stopped = runCluster({}, '0s stop-cluster-service NODE2');
    expect(explanationsOf(stopped, 'cluster-service-stopping')[0]).toContain(
      'hosts no resource groups',
    );
  });

  test('the explanation of a shutdown depends on the state of the cluster service', () => {
    const hung = runCluster(on2008, '0s hang-service NODE1', '20s shut-down NODE1');
    expect(explanationsOf(hung, 'node-shutting-down')[0]).toContain('cannot announce the shutdown');
    expect(explanationsOf(hung, 'cluster-service-stopped')[0]).not.toContain('1063');
    const stopped = runCluster({}, '0s stop-cluster-service NODE1', '5m shut-down NODE1');
    expect(explanationsOf(stopped, 'cluster-service-stopped')[0]).toContain('1063');
    expect(explanationsOf(stopped, 'node-shutting-down')[0]).toContain('is not running');
    const joining = runCluster({}, '0s restart NODE2', '142s shut-down NODE2');
    expect(explanationsOf(joining, 'node-shutting-down').at(-1)).toContain(
      'had not finished joining',
    );
  });

  test('a node started with forced quorum is described as hosting resource groups', () => {
    const run = runCluster(
      {
        ...on2008,
        quorum: 'node-majority',
        nodes: 3,
        publicRole: 'client',
        generic: [{ id: 'Jobs', owner: 'NODE1', resources: { job: [] } }],
      },
      '0s cut NODE1.private',
      '2m force-quorum NODE1',
      '3m shut-down NODE1',
    );
    expect(explanationsOf(run, 'node-shutting-down')[0]).toContain('moves its resource groups');
  });

  test('the message for a node leaving the cluster names the members that were notified, or says that none was reachable', () => {
    const notified = runCluster({}, '0s shut-down NODE1');
    expect(explanationsOf(notified, 'node-left')).toEqual([
      'NODE1 has notified NODE2, so the cluster does not need to wait for missed heartbeats.',
    ]);
    const threeNodes = runCluster(
      { nodes: 3, quorum: 'node-majority' },
      '0s power-off NODE2',
      '30s shut-down NODE1',
    );
    expect(explanationsOf(threeNodes, 'node-left')[0]).toMatch(/^NODE1 has notified NODE3,/);
    for (const fault of ['hang NODE1', 'power-off NODE1'])
      expect(
        explanationsOf(runCluster({}, `0s ${fault}`, '6s shut-down NODE2'), 'node-left')[0],
      ).toContain('cannot reach any of them');
  });

  test('the message for a node joining the cluster says if it still cannot reach the shared disks', () => {
    const [why] = explanationsOf(runCluster({}, '0s cut NODE1.path-1'), 'node-joined');
    expect(why).toContain('cannot reach the shared disks');
  });

  test('the message for a node joining the cluster says whether failback is enabled', () => {
    const allowed = runCluster(
      {},
      '0s set EXMBX.PreferredOwners NODE1',
      '0s set EXMBX.AutoFailbackType allow',
      '1s restart NODE1',
    );
    expect(explanationsOf(allowed, 'node-joined')[0]).toContain(
      'Automatic failback is enabled for EXMBX',
    );
    expect(explanationsOf(runCluster({}, '0s restart NODE1'), 'node-joined')[0]).toContain(
      'failback is off',
    );
    const notPreferred = runCluster({}, '0s set EXMBX.AutoFailbackType allow', '1s restart NODE1');
    expect(explanationsOf(notPreferred, 'node-joined')[0]).toContain(
      'NODE1 is not a preferred owner of any group that has failback enabled',
    );
  });
});
