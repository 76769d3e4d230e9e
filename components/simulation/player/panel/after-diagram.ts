import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { NarratedRun } from '#presentation';
import { isSingleColumn } from '../../../article/index.ts';

/**
 * A focused button must disappear at once, so that the player can move the focus. In a single
 * column, the click also opens the panel, so its old contents would flash.
 */
const canPanelWait = (): boolean =>
  !document.activeElement?.closest('.player-panel') && !isSingleColumn();

/** When a new run starts playing, keeps the old panel for one paint, so that the diagram responds sooner. */
export function useAfterDiagram(panel: VNode, run: NarratedRun, isPlaying: boolean): VNode {
  const [, render] = useState({});
  const shown = useRef<{ readonly panel: VNode; readonly run: NarratedRun } | null>(null);
  const previous = shown.current;
  const isWaiting = isPlaying && previous !== null && previous.run !== run && canPanelWait();
  if (!isWaiting) shown.current = { panel, run };
  useLayoutEffect(() => {
    if (!isWaiting) return undefined;
    const catchUp = (): void => {
      shown.current = null;
      render({});
    };
    // The first callback runs before the diagram is painted.
    let frame = requestAnimationFrame(() => (frame = requestAnimationFrame(catchUp)));
    return () => cancelAnimationFrame(frame);
  }, [isWaiting]);
  return isWaiting ? previous.panel : panel;
}
