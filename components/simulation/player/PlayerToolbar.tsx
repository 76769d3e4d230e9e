import type { VNode } from 'preact';
import { buildShareLinkFragment } from '#presentation';
import type { SimulationStore } from '#stores';
import { hasChangedParameters } from './current-run-queries.ts';
import { ShareButton } from './ShareButton.tsx';

/** The panel that is open, or null if none is. */
export type PanelName = 'events' | 'actions' | null;

interface PlayerToolbarProps {
  readonly simulation: SimulationStore;
  readonly ready: boolean;
  /** The number of rows that the event log lists by default. */
  readonly eventCount: number;
  /** The name that identifies this simulation in a URL fragment. */
  readonly linkName: string;
  readonly panel: PanelName;
  readonly setPanel: (panel: PanelName) => void;
}

/** Renders the buttons that are always available: Events, Break something, Reset and Share. */
export function PlayerToolbar(props: PlayerToolbarProps): VNode {
  const { simulation, ready, eventCount, linkName, panel, setPanel } = props;
  const link = (): string | null => {
    const { narratedRun, cursor } = simulation.$view.get();
    if (hasChangedParameters(simulation)) return null;
    return buildShareLinkFragment(narratedRun.execution.run, cursor, linkName);
  };
  const panelButton = (name: NonNullable<PanelName>, label: string): VNode => (
    <button
      type="button"
      class="tool"
      data-opens={name}
      aria-expanded={panel === name}
      disabled={!ready}
      onClick={() => setPanel(panel === name ? null : name)}
    >
      {label}
    </button>
  );
  return (
    <div class="player-tools" role="group" aria-label="Simulation tools">
      {panelButton('events', `Events (${eventCount})`)}
      {panelButton('actions', 'Break something')}
      <button type="button" class="tool" disabled={!ready} onClick={simulation.startOver}>
        Reset
      </button>
      <ShareButton ready={ready} link={link} />
    </div>
  );
}
