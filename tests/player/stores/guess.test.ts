import { expect, test } from 'vitest';
import { createTestSimulation } from './support/simulation.ts';

function startQuiz(
  scenario: string,
  run: string,
  limits: { downtime?: number; until?: number } = {},
) {
  const simulation = createTestSimulation(scenario);
  simulation.playScriptedRun(run);
  simulation.limitEpisode({ until: limits.until });
  simulation.pinGuess('A', limits.downtime);
  simulation.play();
  return simulation;
}

test('a guessed downtime is measured from the start of the outage', () => {
  const { $guess, $view } = startQuiz('scc-two-nodes', 'pull-the-plug', { downtime: 5_000 });
  expect($guess.get()?.at).toBe($view.get().cursor + 5_000);
});

test('a quiz about a given time pauses at that time, before later events change the state', () => {
  const { $view, $playing, frames } = startQuiz('lcr-night', 'one-message', { until: 1_000 });
  for (let elapsed = 0; elapsed < 20_000; elapsed += 50) frames.paint(50);
  const { cursor, narratedRun, frame } = $view.get();
  expect($playing.get()).toBe(false);
  expect(cursor - (narratedRun.firstActionAt ?? 0)).toBe(1_000);
  expect(frame.copy).toMatchObject({ copyQueueLength: 0, atRisk: 1 });
});

test('pausing keeps a guess, and Reset clears it', () => {
  const simulation = startQuiz('scc-two-nodes', 'pull-the-plug');
  simulation.pause();
  expect(simulation.$guess.get()).toEqual({ choice: 'A', at: null });
  simulation.startOver();
  expect(simulation.$guess.get()).toBeNull();
});

test('restoring the parameters repeats the same actions with the original values', () => {
  const simulation = createTestSimulation();
  simulation.playScriptedRun('planned-move');
  const { actions } = simulation.$view.get().narratedRun.execution.run;
  simulation.changeParameter('missedHeartbeatsUntilNodeDown', 20);
  simulation.restoreParameters();
  const { run } = simulation.$view.get().narratedRun.execution;
  expect(run.plan).toBe(simulation.plan);
  expect(run.actions).toEqual(actions);
});
