import { describe, expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';

const STORE = 'information-store';
const DATABASE = 'mailbox-database';

describe('the Information Store is stopped outside the cluster', () => {
  test('only its databases fail, not the Information Store resource, if the service is restarted before the next health check', () => {
    const run = cluster()
      .at('0s', `stop-service ${STORE}`)
      .at('1s', `start-service ${STORE}`)
      .run();
    expect(run.all('resource-failed', STORE)).toEqual([]);
    expect(run.single('resource-failed', DATABASE).values.how).toBe('poll');
    expect(run.kinds).not.toContain('recovery-started');
    const crashed = cluster().at('0s', `crash ${STORE}`).at('1s', `start-service ${STORE}`).run();
    expect(crashed.all('recovery-started')).toHaveLength(1);
    expect(crashed.outcome()).toBe('online on NODE1');
  });
});

describe('the Information Store hangs', () => {
  test('a move waits for PendingTimeout (three minutes) and then terminates it', () => {
    const moved = cluster().at('0s', `hang-service ${STORE}`).at('1s', 'move EXMBX').run();
    const stopStartedAt = moved.when('resource-going-offline', STORE);
    expect(moved.single('resource-offline', STORE).rule).toBe('terminate');
    expect(moved.when('resource-offline', STORE)).toBe(stopStartedAt + 180_000);
  });
});

describe('a node hosts one clustered mailbox server at a time (Exchange 2007 help: Move-ClusteredMailboxServer)', () => {
  const withSpareNode = cluster({ nodes: 3, mailboxServers: 2 });

  test('if two fail over to the same node at once, the one listed first in the scenario starts', () => {
    const run = withSpareNode.at('0s', 'power-off NODE1').at('0s', 'power-off NODE2').run();
    expect(run.resource('system-attendant').state.value).toBe('online');
    expect(run.resource('system-attendant-2').state.value).toBe('failed');
    expect(run.outcome()).toBe('online on NODE3');
  });

  test('the running mailbox server can go offline cleanly while a second one is trying to start', () => {
    const run = withSpareNode
      .at('0s', 'power-off NODE3')
      .at('1m', 'power-off NODE1')
      .at('90s', 'take-offline EXMBX-2')
      .run();
    expect(run.resource('system-attendant', '90s').state.value).toBe('online-pending');
    for (const resource of ['mailbox-database-2', 'information-store-2', 'system-attendant-2'])
      expect(run.single('resource-offline', resource).rule).toBe('take-offline');
    expect(run.all('resource-failed', 'mailbox-database-2')).toEqual([]);
  });
});
