import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';

test('the thorough IsAlive health check detects a lost network if it runs before the next LooksAlive check (IsAlivePollInterval, 60 s)', () => {
  const parameters = { looksAlivePollPeriod: 600_000, isAlivePollPeriod: 60_000 };
  const run = cluster({ parameters }).at('0s', 'cut NODE1.public').run();
  const [first = Infinity] = run.times('resource-failed', 'ip-address');
  expect(first).toBeLessThanOrEqual(60_000);
});

test('the state of a network is reassessed when the set of running nodes changes', () => {
  const run = cluster()
    .at('0s', 'power-off NODE1')
    .at('2s', 'cut NODE2.private')
    .at('3m', 'power-on NODE1')
    .run();
  const states = run.all('network-state-changed').map(({ values }) => values.state);
  expect(states.at(-1)).toBe('up');
});
