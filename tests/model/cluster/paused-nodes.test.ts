import { describe, expect, test } from 'vitest';
import { sentenceFor } from '#presentation';
import { cluster, type TestRun } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/scenario.ts';
import { runScenario } from '../support/run-scenario.ts';

/** Returns the log messages about groups that were left offline. */
function leftOfflineMessages(run: TestRun): readonly string[] {
  return run.all('group-left-offline').map((event) => sentenceFor(run.plan, event).text);
}

const withJobsGroup: ClusterOptions = {
  generic: [{ id: 'Jobs', owner: 'NODE1', resources: { job: [] } }],
};

test.each([
  ['its cluster service', '1m stop-cluster-service NODE2', '2m start-cluster-service NODE2'],
  ['its operating system', '1m restart NODE2'],
  ['its power', '1m power-off NODE2', '2m power-on NODE2'],
])(
  'a node stays paused after %s is lost and restored (Failover Cluster API: PauseClusterNode)',
  (...faults) => {
    const run = cluster()
      .do('0s pause-node NODE2', ...faults.slice(1))
      .run();
    expect(run.single('node-joined', 'NODE2').why).toContain('still paused');
    expect(run.node('NODE2').paused.value).toBe(true);
  },
);

describe('on a paused node (Microsoft cluster protocol: ApiPauseNode)', () => {
  test('only the quorum disk comes online if the node forms the cluster alone', () => {
    const run = cluster({ ...withJobsGroup, quorumOwner: 'NODE2' })
      .do('0s pause-node NODE1', '1m power-off NODE2', '1m power-off NODE1', '2m power-on NODE1')
      .run();
    expect(run.all('resource-going-online')).toEqual([]);
    expect(run.resource('disk-Q').state.value).toBe('online');
    expect(leftOfflineMessages(run)).toEqual([
      'NODE1 is paused, so it does not bring EXMBX online',
      'NODE1 is paused, so it does not bring Jobs online',
    ]);
  });

  test('bring-online is refused until the node is resumed', () => {
    const run = cluster(withJobsGroup)
      .do('0s take-offline Jobs', '1m pause-node NODE1', '2m bring-online Jobs')
      .do('2m bring-online job', '3m resume-node NODE1', '4m bring-online Jobs')
      .run();
    expect(run.refusals).toEqual(['paused', 'paused']);
    expect(run.resource('job').state.value).toBe('online');
  });

  test('a failed resource is not restarted, and its group fails over', () => {
    const run = cluster(withJobsGroup).do('0s pause-node NODE1', '1m crash job').run();
    expect(run.single('resource-failed', 'job').why).toContain('NODE1 is paused');
    expect(run.single('failover-started', 'Jobs').because).toContain(run.single('node-paused').id);
    expect(run.single('resource-going-online', 'job').values.node).toBe('NODE2');
  });

  test('a failed resource that cannot fail over restarts when the node is resumed', () => {
    const run = cluster(withJobsGroup)
      .do('0s pause-node NODE1', '0s pause-node NODE2', '1m crash job', '5m resume-node NODE1')
      .run();
    expect(leftOfflineMessages(run)).toEqual(['NODE1 is paused, so it does not bring Jobs online']);
    expect(run.single('resource-going-online', 'job').at).toBe(run.single('node-resumed').at);
    expect(run.group('Jobs').owner.value).toBe('NODE1');
  });

  test('an incoming move is cancelled if the pause begins before it completes', () => {
    const run = cluster(withJobsGroup).do('0s move EXMBX NODE2', '1s pause-node NODE2').run();
    expect(run.single('group-moved', 'EXMBX').rule).toBe('take-back');
    expect(run.outcome()).toBe('online on NODE1');
  });
});

describe('a group that no node can take over', () => {
  test('stays offline while the other node is paused, until its owner restarts (Microsoft cluster protocol: ApiPauseNode)', () => {
    const run = cluster().do('0s pause-node NODE2', '1m restart NODE1').run();
    expect(leftOfflineMessages(run)).toEqual(['NODE2 is paused, so it does not take over EXMBX']);
    expect(run.single('group-left-offline').because).toEqual(
      expect.arrayContaining([run.single('node-paused').id, run.single('node-left').id]),
    );
    expect(run.outcome()).toBe('online on NODE1');
  });

  test('is left offline on a node that is not a possible owner (Microsoft KB 313882)', () => {
    const run = cluster({ ...withJobsGroup, resource: { job: { possibleOwners: ['NODE1'] } } })
      .do('0s power-off NODE1', '5m bring-online Jobs')
      .run();
    expect(leftOfflineMessages(run)).toEqual(['NODE2 cannot bring Jobs online']);
    expect(run.refusals).toEqual(['not-a-possible-owner']);
    expect(run.all('resource-going-online', 'job')).toEqual([]);
  });

  test('is reported only once when several nodes are ineligible', () => {
    const run = cluster({
      ...withJobsGroup,
      nodes: 4,
      resource: { job: { possibleOwners: ['NODE1', 'NODE2', 'NODE3'] } },
    })
      .do('0s pause-node NODE2', '0s pause-node NODE3', '1m power-off NODE1')
      .run();
    const [event] = run.all('group-left-offline', 'Jobs');
    expect(event && sentenceFor(run.plan, event)).toEqual({
      text: 'No node can take over Jobs',
      why: 'NODE2 and NODE3 are paused. NODE4 is not a possible owner. The resource group stays offline until NODE1 rejoins the cluster or until you resume NODE2 or NODE3.',
    });
    expect(run.all('group-left-offline')).toHaveLength(1);
  });

  test('is reported as offline again if it has been online since the last report', () => {
    const run = cluster().do('0s pause-node NODE2', '1m restart NODE1', '10m restart NODE1').run();
    expect(leftOfflineMessages(run)).toHaveLength(2);
  });
});

test('the button that mounts a database is hidden while its node is paused', () => {
  const offline = '0s take-offline mailbox-database';
  const mountButtons = (...lines: string[]) =>
    runScenario('scc-base', lines)
      .buttons('mailbox-database')
      .filter((label) => /^Mount|online$/.test(label));
  expect(mountButtons(offline)).toHaveLength(1);
  expect(mountButtons(offline, '2m pause-node NODE1')).toEqual([]);
});
