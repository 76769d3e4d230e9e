// The panel has a fixed height, and the length of its text depends on the run and the reader's font.
import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

/** The parts that give way when the message does not fit, in order. */
const CONCESSIONS = ['labels', 'timeline-row', 'cause', 'whole-explanation', 'fixed-height'];
/** The least room between the buttons in which the timeline is still usable, in pixels. */
const MIN_TIMELINE_PX = 130;

function isOverflowing(panel: HTMLElement): boolean {
  const text = panel.querySelector('.panel-text');
  // A button's touch target extends beyond its line, so the scroll height would be too large.
  const bottom = text?.getBoundingClientRect().bottom ?? 0;
  return [...panel.querySelectorAll('.panel-text > :not(.popover)')].some(
    (line) => line.clientHeight > 0 && line.getBoundingClientRect().bottom > bottom + 1,
  );
}

function hasRoomBetweenButtons(panel: HTMLElement): boolean {
  const widthOf = (selector: string): number => panel.querySelector(selector)?.clientWidth ?? 0;
  return panel.clientWidth - widthOf('.playback') - widthOf('.player-tools') >= MIN_TIMELINE_PX;
}

function fit(panel: HTMLElement, startsAgain: boolean): void {
  // The timeline must stay in place while it is dragged.
  if (panel.querySelector('input:active')) return;
  if (startsAgain) delete panel.dataset['without'];
  for (const part of CONCESSIONS) {
    const without = panel.dataset['without'] ?? '';
    if (!isOverflowing(panel)) return;
    if (panel.querySelector('.moment-labels :focus')) panel.querySelector('input')?.focus();
    if (!without.includes(part) && (part !== 'timeline-row' || hasRoomBetweenButtons(panel)))
      panel.dataset['without'] = `${without} ${part}`.trim();
  }
}

/** Waits for the other effects that change the player, so that the browser lays it out only once. */
function fitAfterRender(panel: RefObject<HTMLElement>, startsAgain: boolean): void {
  queueMicrotask(() => panel.current && fit(panel.current, startsAgain));
}

/**
 * Keeps a panel's message whole. Within one `phase`, a part that has given way stays away, so that
 * the timeline does not jump from one `message` to the next. Returns true if the panel is so narrow
 * that its key moments are a list.
 */
export function usePanelFit(
  panel: RefObject<HTMLElement>,
  phase: string,
  message: string,
): boolean {
  const [isNarrow, setNarrow] = useState(false);
  useLayoutEffect(() => {
    const { current } = panel;
    const rows = current?.firstElementChild;
    if (!current || !rows) return undefined;
    let frame = 0;
    const fitInNextFrame = (): void => {
      frame = requestAnimationFrame(() => fit(current, true));
    };
    const observer = new ResizeObserver(() => {
      setNarrow(getComputedStyle(rows).getPropertyValue('--moments') !== '');
      if (current.querySelector('.panel-text')) fitInNextFrame();
    });
    observer.observe(current);
    current.addEventListener('change', fitInNextFrame);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
      current.removeEventListener('change', fitInNextFrame);
    };
  }, [panel]);
  useLayoutEffect(() => fitAfterRender(panel, true), [panel, phase, isNarrow]);
  useLayoutEffect(() => fitAfterRender(panel, false), [panel, message]);
  return isNarrow;
}
