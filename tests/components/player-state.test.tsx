import { afterEach, expect, test, vi } from 'vitest';
import { restoreRunOnBackNavigation } from '#components/simulation/page/restore-run.ts';
import { createTestSimulation } from './support/test-simulation.ts';

afterEach(() => vi.restoreAllMocks());

test('a saved run is restored on going back, but not in a player that replaces the first', () => {
  const openPlayer = () => {
    const simulation = createTestSimulation();
    const close = restoreRunOnBackNavigation('test', simulation);
    return { simulation, close, actions: simulation.$view.get().narratedRun.execution.run.actions };
  };
  openPlayer().simulation.act('power-off NODE1');
  window.dispatchEvent(new Event('pagehide'));
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([
    { type: 'back_forward' } as PerformanceNavigationTiming,
  ]);
  const restored = openPlayer();
  expect(restored.actions).toHaveLength(1);
  restored.close();
  expect(openPlayer().actions).toEqual([]);
});
