import type { TargetedPointerEvent } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { prefersReducedMotion } from '../../../../browser/reduced-motion.ts';
import { GRIP, LOOSE, makesContact, SEATED, withinReach, type Point } from './cord-geometry.ts';

/** A press that moves no further than this is a click, unless it has already switched the power. */
const CLICK_SLOP_PX = 16;
const SETTLE_MS = 220;

interface Drag {
  readonly pointerId: number;
  /** The pointer's position and the plug's pull at the start of the drag. */
  readonly press: Point;
  readonly pull: Point;
  readonly unitPx: number;
  hasContact: boolean;
}

type PlugPointerEvent = TargetedPointerEvent<SVGSVGElement>;

interface PlugDrag {
  readonly pull: Point;
  readonly isHeld: boolean;
  readonly handlers: {
    readonly onPointerDown: (event: PlugPointerEvent) => void;
    readonly onPointerMove: (event: PlugPointerEvent) => void;
    readonly onLostPointerCapture: (event: PlugPointerEvent) => void;
    readonly onClick: (event: MouseEvent) => void;
  };
}

/** Moves a plug to its resting position. Returns a function that stops it on the way. */
function settle(from: Point, to: Point, show: (pull: Point) => void): () => void {
  const start = performance.now();
  let request = 0;
  const step = (): void => {
    const elapsed = prefersReducedMotion() ? 1 : (performance.now() - start) / SETTLE_MS;
    if (elapsed >= 1) return show(to);
    const left = (1 - elapsed) ** 3;
    show({ x: to.x + (from.x - to.x) * left, y: to.y + (from.y - to.y) * left });
    request = requestAnimationFrame(step);
  };
  if (from !== to) step();
  return () => cancelAnimationFrame(request);
}

/**
 * Lets the pointer move a plug, which otherwise rests where the frame says. When the pins leave or
 * enter the socket, it clicks the plug's button, so a drag has exactly the effects of a click.
 * @param direction 1 if the plug comes out to the right, or -1 if to the left.
 */
export function usePlugDrag(isInSocket: boolean, direction: 1 | -1): PlugDrag {
  const rest = isInSocket ? SEATED : LOOSE;
  const [pull, setPull] = useState(rest);
  const [isHeld, setHeld] = useState(false);
  const drag = useRef<Drag | null>(null);
  const wasDragged = useRef(false);
  const latestPull = useRef(pull);
  latestPull.current = pull;
  useEffect(() => (isHeld ? undefined : settle(latestPull.current, rest, setPull)), [isHeld, rest]);

  const onPointerDown = (event: PlugPointerEvent): void => {
    const { currentTarget, pointerId, clientX: x, clientY: y } = event;
    if (event.button !== 0 || drag.current) return;
    currentTarget.setPointerCapture(pointerId);
    const unitPx = currentTarget.getBoundingClientRect().width / GRIP.width;
    // A plug that is still settling counts as at rest, or the first move could switch the power.
    drag.current = { pointerId, press: { x, y }, pull: rest, unitPx, hasContact: isInSocket };
    wasDragged.current = false;
  };
  const onPointerMove = (event: PlugPointerEvent): void => {
    const held = drag.current;
    if (held?.pointerId !== event.pointerId) return;
    // The plug's definition must not open again during the drag.
    event.stopPropagation();
    const dx = event.clientX - held.press.x;
    const dy = event.clientY - held.press.y;
    wasDragged.current ||= Math.hypot(dx, dy) > CLICK_SLOP_PX;
    const next = withinReach({
      x: held.pull.x + (direction * dx) / held.unitPx,
      y: held.pull.y + dy / held.unitPx,
    });
    setHeld(true);
    setPull(next);
    if (makesContact(next, held.hasContact) === held.hasContact) return;
    held.hasContact = !held.hasContact;
    wasDragged.current = true;
    // Playback may have switched the power already, and a server that was shut down has none to cut.
    const button = event.currentTarget.closest('button');
    if (button?.dataset['press']?.startsWith(held.hasContact ? 'power-on' : 'power-off'))
      button.click();
  };
  const onLostPointerCapture = ({ pointerId }: PlugPointerEvent): void => {
    if (drag.current?.pointerId !== pointerId) return;
    drag.current = null;
    setHeld(false);
  };
  // The browser ends a mouse drag with a click, which would switch the power again.
  const onClick = (event: MouseEvent): void => {
    if (wasDragged.current) event.stopPropagation();
  };
  return {
    pull,
    isHeld,
    handlers: { onPointerDown, onPointerMove, onLostPointerCapture, onClick },
  };
}
