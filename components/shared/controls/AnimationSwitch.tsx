import type { VNode } from 'preact';
import { $isAnimationOn, setAnimationOn } from '../../browser/animation.ts';
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';
import { useStore } from '../rendering/use-store.ts';

interface AnimationSwitchProps {
  /** Pauses the figure's run along with the traffic. */
  readonly pause?: () => void;
}

/** Pauses and resumes the traffic in every diagram. With reduced motion, there is nothing to pause. */
export function AnimationSwitch({ pause }: AnimationSwitchProps): VNode | null {
  const isOn = useStore($isAnimationOn);
  if (prefersReducedMotion()) return null;
  const toggle = (): void => {
    if (isOn) pause?.();
    setAnimationOn(!isOn);
  };
  return (
    <button type="button" class="tool" onClick={toggle}>
      {isOn ? 'Pause animation' : 'Play animation'}
    </button>
  );
}
