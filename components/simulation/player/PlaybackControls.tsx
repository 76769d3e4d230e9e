import type { ComponentChildren, VNode } from 'preact';
import type { SimulationStore } from '#stores';
import { Icon } from './Icon.tsx';
import type { IconName } from './Icon.tsx';
import { SpeedSelect } from './SpeedSelect.tsx';

/** A playback button's current label and click handler. A null handler disables the button. */
export interface PlaybackButton {
  readonly label: string;
  readonly icon?: IconName;
  readonly onClick: (() => void) | null;
}

interface PlaybackControlsProps {
  readonly simulation: SimulationStore;
  readonly ready: boolean;
  readonly buttons: Readonly<Record<'back' | 'middle' | 'right', PlaybackButton>>;
  /** Additional buttons, such as Reset and Share, shown after the playback buttons. */
  readonly children: ComponentChildren;
}

/** Renders the playback buttons. They use `aria-disabled` so that they keep the focus. */
export function PlaybackControls(props: PlaybackControlsProps): VNode {
  const { simulation, ready, buttons, children } = props;
  const { back, middle, right } = buttons;
  return (
    <div class="controls with-tools">
      <div class="playback" role="group" aria-label="Playback">
        <button
          type="button"
          class="button"
          aria-label={back.label}
          disabled={!ready}
          aria-disabled={!back.onClick}
          onClick={() => back.onClick?.()}
        >
          <Icon name="previous" />
        </button>
        <button
          type="button"
          class="button second-action"
          disabled={!ready}
          onClick={() => middle.onClick?.()}
        >
          {middle.icon && <Icon name={middle.icon} />}
          {middle.label}
        </button>
        <button
          type="button"
          class="button main-action"
          disabled={!ready}
          aria-disabled={!right.onClick}
          onClick={() => right.onClick?.()}
        >
          {right.label}
          {right.icon && <Icon name={right.icon} />}
        </button>
        <SpeedSelect simulation={simulation} />
      </div>
      {children}
    </div>
  );
}
