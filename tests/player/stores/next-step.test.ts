import { expect, test } from 'vitest';
import { formatAction, parseAction } from '#model';
import type { NextStep } from '#presentation';
import { endingOf, type SimulationStore } from '#stores';
import { createTestSimulation } from './support/simulation.ts';

/** Presses the main button until it starts a new run, and returns that run's actions. */
function pressUntilNewRun(simulation: SimulationStore): readonly string[] {
  simulation.skipToEnding();
  const step = endingOf(simulation.$view.get())?.next as NextStep;
  simulation.takeStep(step);
  const { actions } = simulation.$view.get().narratedRun.execution.run;
  return step.startsOver
    ? actions.map(({ action }) => formatAction(action))
    : pressUntilNewRun(simulation);
}

test('another failure starts on a fresh cluster, and repeats only once all have been tried', () => {
  const simulation = createTestSimulation('lcr');
  simulation.act('fail L');
  expect(Array.from({ length: 5 }, () => pressUntilNewRun(simulation))).toEqual([
    ['power-off SERVER1'],
    ['fail E'],
    ['fail array'],
    ['cut public'],
    ['fail L'],
  ]);
});

test('a failure that the article played counts as tried', () => {
  const simulation = createTestSimulation('one-server');
  const { plan } = simulation;
  const at = plan.scenario.start;
  const actions = ['fail E', 'repair E', 'restore-backup mailbox-database'].map((text, index) => ({
    at: at + index,
    action: parseAction(plan, text),
  }));
  simulation.open(
    { actions, at, scenarioChanges: '', isNewerVersion: false, autoplay: false },
    {},
    true,
  );
  expect([1, 2].flatMap(() => pressUntilNewRun(simulation))).toEqual([
    'power-off SERVER1',
    'fail L',
  ]);
});

test('after a fire, the button starts again without a failure', () => {
  const simulation = createTestSimulation('scr-site-lost');
  simulation.playScriptedRun('lose-the-office');
  expect(pressUntilNewRun(simulation)).toEqual([]);
});

test('after a handoff, the main button says that its failure starts again', () => {
  const simulation = createTestSimulation('scc-two-nodes');
  simulation.act('move EXMBX NODE2');
  simulation.skipToEnding();
  expect(endingOf(simulation.$view.get())?.next).toMatchObject({
    action: 'power-off NODE1',
    startsOver: true,
    cost: expect.stringContaining('Start again'),
  });
});
