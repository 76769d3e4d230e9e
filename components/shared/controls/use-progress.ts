import { useEffect, useState } from 'preact/hooks';
import type { Fraction } from '#presentation';
import { $mayAnimate } from '../../browser/animation.ts';

/** Rises from 0 to 1 each time that `key` changes. It is 1 at first, and whenever animation is off. */
export function useProgress(key: unknown, durationMs: number): Fraction {
  const [shown, show] = useState({ key, progress: 1 });
  const isNew = key !== shown.key;
  const isRunning = isNew || shown.progress < 1;
  useEffect(() => {
    if (!isRunning) return undefined;
    if (durationMs === 0 || !$mayAnimate.get()) return show({ key, progress: 1 });
    const start = performance.now();
    let frame = requestAnimationFrame(function advance(): void {
      const progress = Math.min(1, (performance.now() - start) / durationMs);
      show({ key, progress });
      if (progress < 1) frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [key, durationMs, isRunning]);
  if (!isNew) return shown.progress;
  return durationMs > 0 && $mayAnimate.get() ? 0 : 1;
}
