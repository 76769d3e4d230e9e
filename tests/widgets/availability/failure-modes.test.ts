import { expect, test } from 'vitest';
import { planOf } from '#model';
import { loadScenario } from '#authoring';
import { failureModesOf } from '../../../src/widgets/availability/failure-modes.ts';
import { DEFAULT_CONDITIONS } from './support/simulation-inputs.ts';

/** Returns the components that can fail in a scenario, grouped by fault kind. */
function failingPartsIn(scenario: string): Record<string, string[]> {
  const parts: Record<string, string[]> = {};
  for (const { kind, part } of failureModesOf(planOf(loadScenario(scenario)), DEFAULT_CONDITIONS))
    (parts[kind] ??= []).push(part);
  return parts;
}

test('failureModesOf lists a failure mode for each component of the scenario', () => {
  expect(failingPartsIn('one-server')).toEqual({
    server: ['SERVER1'],
    'server-hardware': ['SERVER1'],
    network: ['public'],
    cable: ['SERVER1.public'],
    'storage-path': ['SERVER1.path-1'],
    array: ['array'],
    disk: ['L', 'E'],
    'mail-store': ['information-store'],
  });
});

test('failureModesOf lists the switches of a network instead of the whole network', () => {
  const { network, cable } = failingPartsIn('two-of-each');
  expect(network).toEqual(['switch-1', 'switch-2', 'private']);
  expect(cable).toContain('NODE1.public-2');
});
