import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { parseDuration } from '#model';
import { endingOf, type SimulationStore } from '#stores';
import { StatusBar } from '#components/simulation/player/status/StatusBar.tsx';
import { runOf } from './support/diagram-frames.ts';
import { createTestSimulation } from './support/test-simulation.ts';

/** Returns the tone and the layer of each cost cell at the end of the run. */
function costCellsOf(simulation: SimulationStore): readonly (string | undefined)[][] {
  simulation.seek(Number.MAX_SAFE_INTEGER);
  const { narratedRun, frame } = simulation.$view.get();
  const { container } = render(<StatusBar run={narratedRun} frame={frame} />);
  const cells = [...container.querySelectorAll<HTMLElement>('.cost')];
  return cells.map(({ dataset }) => [dataset['tone'], dataset['layer']]);
}

test('both costs appear with an outage, even if no data is lost, and each has its own colour', () => {
  const simulation = createTestSimulation();
  expect(costCellsOf(simulation)).toEqual([]);
  simulation.act('power-off NODE1');
  expect(costCellsOf(simulation)).toEqual([
    ['failed', undefined],
    [undefined, undefined],
  ]);
});

test('a failure without a cost has no cells, and its ending gives the result', () => {
  const simulation = createTestSimulation();
  simulation.act('power-off NODE2');
  expect(costCellsOf(simulation)).toEqual([]);
  expect(endingOf(simulation.$view.get())).not.toBeNull();
});

test('before a run, data at risk shows the costs in a layer that an article can withhold', () => {
  const simulation = createTestSimulation('lcr');
  expect(costCellsOf(simulation)).toEqual([
    [undefined, 'risk'],
    ['pending', 'risk'],
  ]);
  simulation.playScriptedRun('suspended-all-day');
  expect(costCellsOf(simulation)).toEqual([
    ['failed', undefined],
    ['failed', undefined],
  ]);
});

test.each([
  [[], true],
  [['0s suspend-copy SG1'], false],
])('after %j, the data at risk is routine: %s', (actions, isRoutine) => {
  const run = runOf('lcr', ...actions);
  const frame = run.frameAt(run.plan.scenario.start + parseDuration('5m'));
  const { container } = render(<StatusBar run={run} frame={frame} />);
  const cell = container.querySelector('.cost[data-tone="pending"]');
  expect(cell?.hasAttribute('data-routine')).toBe(isRoutine);
});
