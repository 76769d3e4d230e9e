import { expect, test } from 'vitest';
import type { Guess } from '../../../src/player/stores/quiz-answer.ts';
import { createTestSimulation } from './support/simulation.ts';

function startQuiz(scenario: string, run: string, details?: Partial<Guess>, until?: number) {
  const simulation = createTestSimulation(scenario);
  simulation.playScriptedRun(run);
  simulation.limitEpisode({ until });
  simulation.pinGuess({ choice: 'A', correctAnswer: 'B', explanation: '', ...details });
  simulation.play();
  return simulation;
}

test('a guess stays pending until playback reaches the ending', () => {
  const { $guess, $view, $playing, frames } = startQuiz('scc-two-nodes', 'pull-the-plug');
  while ($guess.get()?.isPending && frames.hasPendingRequest) frames.paint(50);
  expect([$guess.get()?.isPending, $playing.get()]).toEqual([false, false]);
  expect($view.get().cursor).toBe($view.get().episode?.until);
});

test('a guessed downtime is measured from the start of the outage', () => {
  const { $guess, $view } = startQuiz('scc-two-nodes', 'pull-the-plug', { downtime: 5_000 });
  expect($guess.get()?.at).toBe($view.get().cursor + 5_000);
});

test('a quiz about a given time pauses at that time, before later events change the state', () => {
  const { $guess, $view, $playing, frames } = startQuiz('lcr-night', 'one-message', {}, 1_000);
  for (let elapsed = 0; elapsed < 20_000; elapsed += 50) frames.paint(50);
  const { cursor, narratedRun, frame } = $view.get();
  expect([$guess.get()?.isPending, $playing.get()]).toEqual([false, false]);
  expect(cursor - (narratedRun.firstActionAt ?? 0)).toBe(1_000);
  expect(frame.copy).toMatchObject({ copyQueueLength: 0, atRisk: 1 });
});

test('pausing keeps a guess pending, and Reset clears it', () => {
  const simulation = startQuiz('scc-two-nodes', 'pull-the-plug');
  simulation.pause();
  expect(simulation.$guess.get()).toMatchObject({ at: null, isPending: true });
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
