import { describe, expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import { replayOfCauses, reproduces } from '../support/replay.ts';

describe('a frozen operating system', () => {
  test('on resuming, a node restarts its heartbeat timeout and then declares a dead peer down (Microsoft KB 892422)', () => {
    const run = cluster()
      .at('0s', 'power-off NODE2')
      .at('4s', 'hang NODE1')
      .at('10s', 'wake NODE1')
      .run();
    expect(run.all('contact-lost', 'NODE2.private')).toHaveLength(1);
    const declaredDown = run.single('node-declared-down', 'NODE2');
    expect(declaredDown.values.by).toBe('NODE1');
    expect(declaredDown.at - run.single('node-woke').at).toBe(7_200);
    expect(reproduces(replayOfCauses(run.execution, declaredDown), declaredDown)).toBe(true);
  });

  test('a frozen node boots and rejoins the cluster after a power cycle', () => {
    const run = cluster()
      .at('0s', 'hang NODE1')
      .at('1m', 'power-off NODE1')
      .at('2m', 'power-on NODE1')
      .run();
    expect(run.all('node-booted', 'NODE1')).toHaveLength(1);
    expect(run.all('node-joined', 'NODE1')).toHaveLength(1);
    expect(run.outcome()).toBe('online on NODE2');
  });
});
