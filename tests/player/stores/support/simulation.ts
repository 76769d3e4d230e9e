import { loadScenario } from '#authoring';
import { createSimulation, type SimulationStore } from '#stores';

import { FakeFrameScheduler } from './fake-frame-scheduler.ts';

/** Creates a simulation store with a fake frame scheduler. */
export function createTestSimulation(
  scenario = 'scc-two-nodes',
): SimulationStore & { frames: FakeFrameScheduler } {
  const frames = new FakeFrameScheduler();
  return { ...createSimulation(loadScenario(scenario), frames), frames };
}

export function displayedEventKinds({ $view }: SimulationStore): readonly string[] {
  return $view.get().narratedRun.execution.occurrences.map(({ kind }) => kind);
}
