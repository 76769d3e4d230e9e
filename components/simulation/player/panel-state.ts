import type { RefObject } from 'preact';
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import type { SimulationStore } from '#stores';
import { scrollToPlayer } from '../page/scroll-to-player.ts';
import type { PlayerCommands } from './commands.ts';
import type { PanelName } from './PlayerToolbar.tsx';

interface SelectedPart {
  /** The ID of the selected element, or an empty string. */
  readonly part: string;
  readonly choose: (part: string) => void;
  /** Performs an action and clears the selection. */
  readonly act: PlayerCommands['act'];
  readonly close: () => void;
}

interface PanelState {
  readonly panel: PanelName;
  readonly open: (panel: PanelName) => void;
  readonly marker: RefObject<HTMLSpanElement>;
}

/** Tracks the selected diagram element. The selection clears when the playback position changes. */
export function useSelectedPart(
  simulation: SimulationStore,
  commands: PlayerCommands,
): SelectedPart {
  const [{ id, at }, setSelection] = useState({ id: '', at: 0 });
  const setSelectedPart = useCallback(
    (partId: string) => setSelection({ id: partId, at: simulation.$view.get().cursor }),
    [simulation],
  );
  const part = at === simulation.$view.get().cursor ? id : '';
  if (part !== id) setSelectedPart('');
  const choose = useCallback(
    (partId: string) => {
      simulation.pause();
      setSelectedPart(partId);
    },
    [simulation, setSelectedPart],
  );
  const act = useCallback<PlayerCommands['act']>(
    (action) => {
      setSelectedPart('');
      commands.act(action);
    },
    [commands, setSelectedPart],
  );
  return { part, choose, act, close: () => setSelectedPart('') };
}

/**
 * Tracks which panel is open. Selecting a diagram element closes the panel, which would hide
 * that element's menu. Attach the returned `marker` ref to an element in the player.
 */
export function usePanel(part: string, initial: PanelName = null): PanelState {
  const [panel, open] = useState(initial);
  const marker = useRef<HTMLSpanElement>(null);
  const wasOpen = useRef(false);
  useEffect(() => {
    if (part !== '') open(null);
  }, [part]);
  useEffect(() => {
    // Opening a panel can scroll the top of the player out of view.
    const player = marker.current?.closest('.simulation');
    if (player && wasOpen.current && panel === null) scrollToPlayer(player);
    wasOpen.current = panel !== null;
  }, [panel]);
  return { panel, open, marker };
}

/**
 * Calls `close` when the reader presses Escape in the player that contains `marker`. If the focus
 * is inside the open panel or menu, it returns to the control that opened it.
 */
export function useCloseOnEscape(marker: RefObject<HTMLElement>, close: () => void): void {
  const latestClose = useRef(close);
  latestClose.current = close;
  useEffect(() => {
    const player = marker.current?.closest<HTMLElement>('.simulation');
    const onKeyDown = ({ key, target }: KeyboardEvent): void => {
      if (key !== 'Escape') return;
      const openPanel = (target as Element).closest('.log, .panel, .part-menu');
      const openerSelector = openPanel?.matches('.part-menu')
        ? '.diagram-area'
        : '[data-opens][aria-expanded="true"]';
      if (openPanel)
        player?.querySelector<HTMLElement>(openerSelector)?.focus({ preventScroll: true });
      latestClose.current();
    };
    player?.addEventListener('keydown', onKeyDown);
    return () => player?.removeEventListener('keydown', onKeyDown);
  }, [marker]);
}
