import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { execute } from '#model';
import {
  nodeActivityOf,
  nodesClaimingOwnership,
  ownershipClaimIntervals,
  ownerOf,
  serviceOf,
  type NodeActivity,
} from '#presentation';
import { hardwareActions, randomRuns } from '../../model/support/random-runs.ts';
import { cluster, type TestRun } from '../../model/support/cluster.ts';

/** Returns the successive nodes that claim to own the mailbox server. */
function claimedOwnerSequence({ execution }: TestRun): readonly string[] {
  return ownershipClaimIntervals(execution, execution.steadyAt + 1).map(({ value }) => value);
}

function activity(run: TestRun, when: string, node = 'NODE1'): NodeActivity {
  return nodeActivityOf(run.plan, run.world(when), node);
}

describe('ownerOf', () => {
  test('a frozen node still owns the mailbox server until another node takes over', () => {
    const run = cluster().at('0s', 'hang NODE1').run();
    const takenAt = run.when('group-taken', 'EXMBX');
    expect(ownerOf(run.plan, run.world(`${takenAt - 1}ms`))).toBe('NODE1');
    expect(ownerOf(run.plan, run.world(`${takenAt}ms`))).toBe('NODE2');
  });

  test('the mailbox server has no owner when no node is up', () => {
    const run = cluster().at('0s', 'power-off NODE1').at('1s', 'power-off NODE2').run();
    expect(ownerOf(run.plan, run.world('2s'))).toBe('none');
  });

  test('a frozen node still owns the mailbox server if no other node is up, although the service is down', () => {
    const run = cluster().at('0s', 'power-off NODE2').at('1m', 'hang NODE1').run();
    expect(ownerOf(run.plan, run.world('2m'))).toBe('NODE1');
    expect(serviceOf(run.plan, run.world('2m'))).toBe('down');
  });

  test('a node with forced quorum owns the mailbox server if no other node can host it', () => {
    const run = cluster({ nodes: 3, quorum: 'node-majority', publicRole: 'client' })
      .at('0s', 'power-off NODE3')
      .at('1m', 'cut private')
      .at('2m', 'force-quorum NODE2')
      .run();
    expect(serviceOf(run.plan, run.world())).toBe('online');
    expect(ownerOf(run.plan, run.world())).toBe('NODE2');
  });
});

describe('nodesClaimingOwnership', () => {
  test('an active node that resumes from a freeze immediately detects that another node has taken its disks', () => {
    const run = cluster().at('0s', 'hang NODE1').at('2m', 'wake NODE1').run();
    const woken = run.world('2m');
    expect(nodesClaimingOwnership(run.plan, woken)).toEqual(['NODE2']);
    expect(ownerOf(run.plan, woken)).toBe('NODE2');
    expect(claimedOwnerSequence(run)).toEqual(['NODE1', '', 'NODE2']);
  });

  test('both sides of a network partition claim the resource group after quorum is forced on one side', () => {
    const run = cluster({ nodes: 3, quorum: 'node-majority', publicRole: 'client' })
      .at('0s', 'cut NODE1.private')
      .at('5m', 'force-quorum NODE1')
      .run();
    expect(nodesClaimingOwnership(run.plan, run.world())).toHaveLength(2);
    expect(nodesClaimingOwnership(run.plan, run.world())).toContain('NODE1');
  });

  test('a power cut never leaves two nodes owning the same resource group', () => {
    expect(claimedOwnerSequence(cluster().at('0s', 'power-off NODE1').run())).toEqual([
      'NODE1',
      '',
      'NODE2',
    ]);
  });

  test('hardware faults alone never leave two nodes owning the same resource group', async () => {
    await fc.assert(
      fc.property(randomRuns(hardwareActions), (run) => {
        const execution = execute(run);
        const claimedOwners = ownershipClaimIntervals(execution, execution.steadyAt + 1);
        for (const { value } of claimedOwners) expect(value).not.toContain(' ');
      }),
      { numRuns: 100 },
    );
  });
});

describe('node activity', () => {
  test('a frozen node is reported as "hung"', () => {
    const run = cluster().at('0s', 'hang NODE1').run();
    expect(activity(run, '1s')).toBe('hung');
  });

  test('a node with a frozen cluster service is hung until the watchdog stops the service', () => {
    const run = cluster().at('0s', 'hang-service NODE1').run();
    expect(activity(run, '1s')).toBe('hung');
    expect(activity(run, `${run.when('cluster-service-stopped')}ms`)).toBe('stopped');
  });

  test('a node that shuts down is reported as "shutting-down" and then "off"', () => {
    const run = cluster().at('0s', 'shut-down NODE1').run();
    expect(activity(run, '1s')).toBe('shutting-down');
    expect(activity(run, `${run.when('node-shut-down')}ms`)).toBe('off');
  });

  test('a node whose cluster service stops is reported as "leaving" and then "stopped"', () => {
    const run = cluster().at('0s', 'stop-cluster-service NODE1').run();
    expect(activity(run, '1s')).toBe('leaving');
    expect(activity(run, `${run.when('node-left')}ms`)).toBe('stopped');
  });

  test('a paused node is reported as "paused" even while it hosts a group', () => {
    const run = cluster().at('0s', 'pause-node NODE1').at('1s', 'resume-node NODE1').run();
    expect(activity(run, '0s')).toBe('paused');
    expect(activity(run, '1s')).toBe('active');
  });
});
