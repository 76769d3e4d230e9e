import type { SiteLocation } from '#widgets/quorum-votes/index.ts';

/** A pointer that moves less than this still counts as a click. */
const DRAG_THRESHOLD_PX = 8;

function siteElementUnder({ clientX, clientY }: PointerEvent): HTMLElement | undefined {
  const found = document.elementsFromPoint(clientX, clientY);
  return found.find(
    (element): element is HTMLElement => 'site' in (element as HTMLElement).dataset,
  );
}

/** Handles dragging a node or the witness to another site. A very short drag counts as a click. */
export function startDrag(
  start: PointerEvent,
  handle: HTMLElement,
  onDrop: (site: SiteLocation) => void,
): void {
  const dragged = handle.closest<HTMLElement>('.server-box') ?? handle;
  if (start.button !== 0 || !start.isPrimary) return;
  // Without capture, a fast pointer would leave the button before the first move event.
  handle.setPointerCapture(start.pointerId);
  const listeners = new AbortController();
  const { signal } = listeners;
  let dropTarget: HTMLElement | undefined;
  const highlight = (siteElement: HTMLElement | undefined): void => {
    dropTarget?.removeAttribute('data-over');
    siteElement?.setAttribute('data-over', '');
    dropTarget = siteElement;
  };
  const end = (): void => {
    listeners.abort();
    highlight(undefined);
    dragged.removeAttribute('data-dragging');
    dragged.style.transform = '';
  };
  const move = (event: PointerEvent): void => {
    const x = event.clientX - start.clientX;
    const y = event.clientY - start.clientY;
    if (!('dragging' in dragged.dataset) && Math.hypot(x, y) < DRAG_THRESHOLD_PX) return;
    dragged.dataset['dragging'] = '';
    dragged.style.transform = `translate(${x}px, ${y}px)`;
    highlight(siteElementUnder(event));
  };
  const release = (event: PointerEvent): void => {
    const isDragged = 'dragging' in dragged.dataset;
    const site = siteElementUnder(event)?.dataset['site'] as SiteLocation | undefined;
    end();
    if (!isDragged) return;
    // The browser fires a click at the end of a drag.
    const suppressClick = (click: Event): void => click.stopPropagation();
    handle.addEventListener('click', suppressClick, { capture: true, once: true });
    setTimeout(() => handle.removeEventListener('click', suppressClick, { capture: true }));
    if (site) onDrop(site);
  };
  handle.addEventListener('pointermove', move, { signal });
  handle.addEventListener('pointerup', release, { signal });
  handle.addEventListener('pointercancel', end, { signal });
}
