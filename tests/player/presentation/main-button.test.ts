import { expect, test } from 'vitest';
import { CORE_SCENARIOS, expectWayBackToHealth } from './support/ending-properties.ts';
import { act, playFrom, startOf } from './support/playthrough.ts';

test.each(CORE_SCENARIOS)('in %s, the main button repairs the loss of the active server', (id) => {
  const rest = startOf(id);
  expectWayBackToHealth(act(rest, `power-off ${rest.run.plan.mainGroup.owner}`));
});

test.each([
  ['dag', 'logs', ['0s power-off MBX3', '5m fail DB4.MBX1']],
  [
    'three-replicas-and-witness',
    'commits',
    ['0s shut-down SQL2', '5m power-off SQL1', '15m power-on SQL2'],
  ],
] as const)('in %s, a forced recovery loses the %s that its button promises', (id, unit, lines) => {
  const start = startOf(id, ...lines);
  const { next, alternative } = playFrom(start).ending;
  expect((alternative ?? next)?.forecast?.loss[unit]).toBeGreaterThan(0);
  expectWayBackToHealth(start);
});

test('after the loss of a site, both buttons keep their promises', () => {
  expectWayBackToHealth(
    startOf('dag-dac', '0s power-off MBX1', '0s power-off MBX2', '0s fail share'),
  );
});
