import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';

test('blocking heartbeats does not undo a block of all traffic', () => {
  const run = cluster().do('0s isolate public', '1m firewall public').run('2m');
  expect(run.refusals).toEqual(['already-so']);
  expect(run.world('2m').service.value).toBe('down');
});

test('packet loss causes missed heartbeats if the cluster has only one heartbeat network', () => {
  const run = cluster({ publicRole: 'client' }).do('0s lose private 70%').run('1h');
  expect(run.kinds).toContain('heartbeats-unanswered');
});
