import { describe, expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';

const withFeeds = {
  feeds: { NODE1: ['feed-1', 'feed-2'], NODE2: ['feed-2'], array: ['feed-1', 'feed-2'] },
};

describe('power feeds', () => {
  test('a node that was powered off manually stays off when its power feed is repaired', () => {
    const run = cluster(withFeeds)
      .at('0s', 'power-off NODE2')
      .at('1s', 'fail feed-2')
      .at('2s', 'repair feed-2')
      .run();
    expect(run.all('node-powered-on')).toEqual([]);
  });

  test('a restarting node is powered on only once if one of its two power feeds fails and recovers', () => {
    const run = cluster(withFeeds)
      .at('0s', 'restart NODE1')
      .at('1s', 'fail feed-1')
      .at('2s', 'repair feed-1')
      .run();
    expect(run.all('node-powered-on', 'NODE1')).toHaveLength(1);
    expect(run.single('node-powered-on', 'NODE1').rule).toBe('restart');
  });
});

describe('shutting down (Microsoft KB Q252974)', () => {
  test('cutting the power during a restart cancels both the shutdown and the reboot', () => {
    const run = cluster().at('0s', 'restart NODE1').at('10s', 'power-off NODE1').run();
    expect(run.all('node-shut-down')).toEqual([]);
    expect(run.all('node-powered-on')).toEqual([]);
    const interruptedRestart = cluster().at('0s', 'restart NODE1').at('10s', 'power-off NODE1');
    const laterShutdown = interruptedRestart
      .at('1m', 'power-on NODE1')
      .at('5m', 'shut-down NODE1')
      .run();
    expect(laterShutdown.times('node-powered-on')).toEqual([60_000]);
  });
});
