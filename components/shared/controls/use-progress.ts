import { useEffect, useState } from 'preact/hooks';
import type { Fraction } from '#presentation';
import { $mayAnimate } from '../../browser/animation.ts';

/** Each of these ends a progress that is under way. */
const finishers = new Set<() => void>();

/** Skips to the end of every progress. Returns false if none was under way. */
export function finishProgress(): boolean {
  for (const finish of finishers) finish();
  return finishers.size > 0;
}

/** Rises from 0 to 1 each time that `key` changes. It is 1 at first, and whenever animation is off. */
export function useProgress(key: unknown, durationMs: number): Fraction {
  const [shown, show] = useState({ key, progress: 1 });
  const isNew = key !== shown.key;
  const isRunning = isNew || shown.progress < 1;
  useEffect(() => {
    if (!isRunning) return undefined;
    if (durationMs === 0 || !$mayAnimate.get()) return show({ key, progress: 1 });
    let start = performance.now();
    const finish = (): void => {
      start = -Infinity;
    };
    finishers.add(finish);
    let frame = requestAnimationFrame(function advance(): void {
      const progress = Math.min(1, (performance.now() - start) / durationMs);
      show({ key, progress });
      if (progress < 1) frame = requestAnimationFrame(advance);
    });
    return () => {
      finishers.delete(finish);
      cancelAnimationFrame(frame);
    };
  }, [key, durationMs, isRunning]);
  if (!isNew) return shown.progress;
  return durationMs > 0 && $mayAnimate.get() ? 0 : 1;
}
