import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { $mayAnimate } from '../../browser/animation.ts';

const GLIDE_MS = 700;

/** Returns a value that moves smoothly to `target`, or jumps there if animation is off. */
export function useGlide(target: number, isImmediate: boolean): number {
  const [value, setValue] = useState(target);
  const latest = useRef(value);
  latest.current = value;
  useLayoutEffect(() => {
    const from = latest.current;
    if (isImmediate || from === target || !$mayAnimate.get()) return setValue(target);
    const start = performance.now();
    let frame = requestAnimationFrame(function advance(): void {
      const remaining = Math.max(0, 1 - (performance.now() - start) / GLIDE_MS);
      setValue(target - (target - from) * remaining);
      if (remaining > 0) frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [target, isImmediate]);
  return value;
}
