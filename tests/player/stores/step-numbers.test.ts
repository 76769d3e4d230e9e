import { expect, test } from 'vitest';
import { stepLabelOf } from '#components/simulation/player/timeline/timeline-step-labels.ts';
import { playerModeOf } from '#stores';
import { createTestSimulation } from './support/simulation.ts';

test.each([
  ['scc-two-nodes', ['power-off NODE1'], false],
  ['scc-two-nodes', ['power-off NODE1', 'crash information-store'], false],
  ['scc-two-nodes', ['power-off NODE1', 'crash information-store'], true],
  ['scc-two-nodes', ['fail L'], false],
  ['dag-two-sites', ['power-off MBX1', 'power-on MBX1'], false],
  ['ag-three-replicas', ['power-off SQL1'], true],
])(
  'in %s after %j, each step back from the ending counts down by one (reduced motion: %s)',
  (scenario, actions, reducedMotion) => {
    const simulation = createTestSimulation(scenario);
    for (const action of actions) {
      simulation.act(action);
      simulation.skipToEnding();
    }
    const numbers: number[][] = [];
    simulation.previousStep(reducedMotion);
    while (playerModeOf(simulation.$view.get()) === 'stepping') {
      const label = stepLabelOf(simulation.$view.get(), 'parts');
      numbers.unshift(label.match(/\d+/g)?.map(Number) ?? []);
      simulation.previousStep(reducedMotion);
    }
    expect(numbers.length).toBeGreaterThan(3);
    expect(numbers).toEqual(numbers.map((_, index) => [index + 1, numbers.length]));
  },
);
