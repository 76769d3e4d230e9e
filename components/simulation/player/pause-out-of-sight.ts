import type { RefObject } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { RunComparisonStore, SimulationStore, SimulationView } from '#stores';
import { $article, $sheet, isPinned } from '../../article/index.ts';

/**
 * Pauses a player when it scrolls out of view, leaves the stage or is closed. Returns false from then until
 * the player is used again, so that it announces nothing in the meantime.
 */
export function usePauseOutOfSight(
  id: string,
  root: RefObject<HTMLElement>,
  simulation: SimulationStore,
  comparison: RunComparisonStore,
): boolean {
  const [leftAt, setLeftAt] = useState<SimulationView | null>(null);
  useEffect(() => {
    const leave = (): void => {
      simulation.pause();
      comparison.pause();
      setLeftAt(simulation.$view.get());
    };
    let wasInSight = false;
    const observer = new IntersectionObserver((entries) => {
      const isInSight = entries.at(-1)?.isIntersecting === true;
      if (wasInSight && !isInSight) leave();
      wasInSight = isInSight;
    });
    if (root.current) observer.observe(root.current);
    const cleanups = [
      simulation.pause,
      () => observer.disconnect(),
      $article.listen(({ onStage }, before) => before?.onStage === id && onStage !== id && leave()),
      $sheet.listen((_, closed) => {
        if (closed !== root.current) return;
        // A pinned player has room for only one run.
        if (isPinned(closed) && comparison.$view.get()) comparison.showOnly(1);
        leave();
      }),
      comparison.$view.listen(() => setLeftAt(null)),
    ];
    return () => cleanups.forEach((cleanup) => cleanup());
  }, [id, root, simulation, comparison]);
  return leftAt !== simulation.$view.get();
}
