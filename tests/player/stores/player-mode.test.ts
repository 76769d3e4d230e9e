import { expect, test } from 'vitest';
import { playerModeOf } from '#stores';
import { createTestSimulation } from '../../components/support/test-simulation.ts';

test('the player has one mode at each point of a run, and follows the text only on a step', () => {
  const simulation = createTestSimulation();
  const modes = () => [false, true].map((isLed) => playerModeOf(simulation.$view.get(), isLed));
  expect(modes()).toEqual(['idle', 'idle']);
  simulation.act('mend private');
  expect(modes()).toEqual(['refusal', 'refusal']);
  simulation.act('power-off NODE1');
  expect(modes()).toEqual(['playing', 'playing']);
  simulation.nextStep();
  expect(modes()).toEqual(['stepping', 'following']);
  simulation.skipToEnding();
  expect(modes()).toEqual(['ending', 'ending']);
  simulation.seek(0);
  expect(modes()).toEqual(['idle', 'idle']);
});
