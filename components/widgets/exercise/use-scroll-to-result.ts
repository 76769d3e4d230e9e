import { useLayoutEffect, useState } from 'preact/hooks';
import { scrollAutomatically } from '../../article/index.ts';

/** Shows the latest output between the sticky bars. After an action, also shows as much of the diagram as fits. */
function scrollToResult(button: Element): void {
  const boxOf = (selector: string): DOMRect =>
    button.closest('.exercise-body')?.querySelector(selector)?.getBoundingClientRect() ??
    new DOMRect();
  const log = boxOf('.exercise-log');
  const { top } = button.closest('.exercise-choices') ? boxOf('.exercise-workbench') : log;
  const bottom = Math.min(log.bottom, boxOf('.exercise-log > :last-child').bottom);
  const visibleTop = boxOf('.exercise-headline').bottom;
  const visibleBottom = innerHeight - boxOf('.exercise-finish[data-suggested=true]').height;
  const distance = Math.max(Math.min(0, top - visibleTop), Math.ceil(bottom - visibleBottom));
  // Even at a distance of 0, this keeps a double tap from taking the step twice.
  scrollAutomatically(distance, true);
}

/** Returns a click handler that scrolls to a step's result once it has rendered. The keyboard keeps its place. */
export function useScrollToResult(): (click: MouseEvent) => void {
  const [click, setClick] = useState<MouseEvent>();
  useLayoutEffect(() => {
    if (click && click.detail > 0) scrollToResult(click.target as Element);
  }, [click]);
  return setClick;
}
