import type { DOMAttributes } from 'preact';
import { useRef } from 'preact/hooks';
import type { Point } from './cord-geometry.ts';

/** About the distance between the small plug's two positions. */
const PULL_PX = 10;

/** Returns the handlers for a plug's button. A small plug has no room to follow the pointer, so a drag clicks it. */
export function useSmallPlugDrag(): DOMAttributes<HTMLButtonElement> {
  const press = useRef<Point | null>(null);
  const hasSwitched = useRef(false);
  return {
    onPointerDown({ target, currentTarget, button, pointerId, clientX: x, clientY: y }) {
      hasSwitched.current = false;
      if (button !== 0 || (target as Element).closest('.power-cord')) return;
      // A mouse then clicks the plug wherever it is released.
      currentTarget.setPointerCapture(pointerId);
      press.current = { x, y };
    },
    onPointerMove({ currentTarget, clientX, clientY }) {
      if (!press.current || hasSwitched.current) return;
      const { x, y } = press.current;
      // A finger that moves up or down is scrolling the page.
      if (Math.abs(clientX - x) <= Math.max(PULL_PX, Math.abs(clientY - y))) return;
      hasSwitched.current = true;
      currentTarget.click();
    },
    onLostPointerCapture() {
      press.current = null;
    },
    onClick(event) {
      // The click that ends a drag would switch the power again. The keyboard's has a `detail` of 0.
      if (hasSwitched.current && event.detail > 0) event.stopPropagation();
    },
  };
}
