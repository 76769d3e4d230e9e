import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Frame } from '#presentation';
import {
  ELEMENTS_WITH_DEFINITIONS_SELECTOR,
  getTermDefinition,
  termIdOfDiagramElement,
} from './term-definitions.ts';

const ARROW_STEPS: Readonly<Partial<Record<string, number>>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
};

/** The distance in pixels between the tooltip and its part, or the edge of the diagram. */
const GAP = 6;

/** Returns the visible parts of a diagram in document order, with one element for each term. */
function visiblePartsIn(area: HTMLElement): readonly Element[] {
  const parts = [...area.querySelectorAll(ELEMENTS_WITH_DEFINITIONS_SELECTOR)].filter(
    (part) => part.getBoundingClientRect().width > 0,
  );
  const terms = parts.map(
    (part) => `${termIdOfDiagramElement(part)} ${part.getAttribute('data-part')}`,
  );
  return parts.filter((_, index) => terms.indexOf(terms[index] ?? '') === index);
}

/**
 * Reports the part that the reader points at, taps or reaches with the arrow keys. The diagram is
 * a single tab stop. Returns a function that removes the listeners.
 */
function trackPart(area: HTMLElement, show: (part: Element | null) => void): () => void {
  area.ariaDescription =
    'Use the arrow keys to move between the components and read their definitions.';
  const controller = new AbortController();
  const on = <Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (event: HTMLElementEventMap[Type]) => void,
  ): void => area.addEventListener(type, listener, { signal: controller.signal });
  const partAt = ({ target }: Event): Element | null =>
    (target as Element).closest(ELEMENTS_WITH_DEFINITIONS_SELECTOR);
  let current: Element | null = null;
  const select = (part: Element | null = null): void => show((current = part));

  // Only a move to another part counts, so a dismissed tooltip stays hidden under a resting pointer.
  on('pointermove', (event) => {
    // A tooltip would cover the server while its plug is dragged.
    const part = event.buttons === 0 ? partAt(event) : null;
    if (event.pointerType !== 'touch' && part !== current) select(part);
  });
  on('pointerleave', () => select());
  // While a part has the focus, Shift+Tab must leave the diagram instead of stopping on its container.
  on('focusin', ({ target }) => (area.tabIndex = target === area ? 0 : -1));
  on('focusout', ({ relatedTarget }) => {
    if (area.contains(relatedTarget as Node | null)) return;
    area.tabIndex = 0;
    select();
  });
  // A plug acts at once, and its tooltip would cover the result.
  on('click', (event) =>
    select((event.target as Element).closest('[data-plug]') ? null : partAt(event)),
  );
  on('focus', () => area.matches(':focus-visible') && select(visiblePartsIn(area)[0]));
  on('keydown', (event) => {
    const step = ARROW_STEPS[event.key];
    if (event.key === 'Enter' && event.target === area)
      area
        .querySelector('[data-defined]')
        ?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    if (!step || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const parts = visiblePartsIn(area);
    const index = parts.indexOf(current ?? (event.target as Element));
    const next = parts.at(index < 0 ? 0 : (index + step) % parts.length);
    (next?.closest('button') ?? area).focus({ preventScroll: true });
    // A diagram of eight nodes can be taller than the window.
    next?.scrollIntoView({ block: 'nearest' });
    select(next);
  });
  // Escape also dismisses a tooltip that the pointer opened while the focus is elsewhere.
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && show(null), {
    signal: controller.signal,
  });
  return () => controller.abort();
}

/** Places the tooltip below its part, or above it if there is no room, inside the diagram. */
function placeTooltip(tooltip: HTMLElement, part: Element): void {
  const area = (tooltip.parentElement as HTMLElement).getBoundingClientRect();
  const { left, width, top, bottom } = part.getBoundingClientRect();
  const { offsetWidth, offsetHeight } = tooltip;
  const clampToPx = (position: number, limit: number): string =>
    `${Math.max(GAP, Math.min(position, limit - GAP))}px`;
  const fitsAbove = top - offsetHeight - GAP >= area.top;
  const fitsBelow = bottom + offsetHeight + GAP <= area.bottom;
  const y = fitsBelow || !fitsAbove ? bottom + GAP : top - offsetHeight - GAP;
  tooltip.style.top = clampToPx(y - area.top, area.height - offsetHeight);
  tooltip.style.left = clampToPx(
    left + (width - offsetWidth) / 2 - area.left,
    area.width - offsetWidth,
  );
}

interface DiagramElementDefinitionProps {
  readonly frame: Pick<Frame, 'definitions' | 'narratedEvent'>;
  /** The ID of the component whose menu is open. The menu already shows its definition. */
  readonly selected: string;
}

/** Highlights and defines one part of the diagram. Render it in the diagram's focusable container. */
export function DiagramElementDefinition({
  frame,
  selected,
}: DiagramElementDefinitionProps): VNode {
  const tooltip = useRef<HTMLParagraphElement>(null);
  const [part, setPart] = useState<Element | null>(null);
  useEffect(() => trackPart(tooltip.current?.parentElement as HTMLElement, setPart), []);
  // Hides the tooltip on each new event and after a menu, so that it does not cover what changed.
  useEffect(() => setPart(null), [frame.narratedEvent?.id, selected]);
  useLayoutEffect(() => {
    const diagram = part?.closest('.cluster-diagram');
    const mark = (isDefined: boolean): void => {
      part?.toggleAttribute('data-defined', isDefined);
      diagram?.toggleAttribute('data-defining', isDefined);
    };
    mark(true);
    return () => mark(false);
  }, [part]);
  const definition =
    part?.isConnected && !selected
      ? getTermDefinition(frame, termIdOfDiagramElement(part))
      : undefined;
  useLayoutEffect(() => {
    if (part && definition && tooltip.current) placeTooltip(tooltip.current, part);
  }, [part, definition]);
  return (
    <p ref={tooltip} class="part-definition" aria-live="polite">
      {definition}
    </p>
  );
}
