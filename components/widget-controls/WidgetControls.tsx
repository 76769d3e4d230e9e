import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { adoptStyles } from '../adopt-styles.ts';
import shareStyles from '../simulation/player/ActionList.css?inline';
import { Icon } from '../simulation/player/Icon.tsx';
import { ShareButton } from '../simulation/player/ShareButton.tsx';

/** The playback of a widget that runs in steps. A null handler disables its button. */
export interface WidgetPlayback {
  readonly isPlaying: boolean;
  readonly play: () => void;
  readonly pause: () => void;
  readonly previous: (() => void) | null;
  readonly next: (() => void) | null;
}

interface PlaybackButtonsProps extends WidgetPlayback {
  readonly ready: boolean;
}

/** Renders the playback buttons. They use `aria-disabled` so that they keep the focus. */
function PlaybackButtons(props: PlaybackButtonsProps): VNode {
  const { ready, isPlaying, play, pause, previous, next } = props;
  return (
    <div class="playback" role="group" aria-label="Playback">
      <button
        type="button"
        class="button"
        aria-label="Previous step"
        disabled={!ready}
        aria-disabled={!previous}
        onClick={() => previous?.()}
      >
        <Icon name="previous" />
      </button>
      <button
        type="button"
        class="button second-action"
        disabled={!ready}
        onClick={isPlaying ? pause : play}
      >
        <Icon name={isPlaying ? 'pause' : 'play'} />
        {isPlaying ? 'Pause' : 'Play'}
      </button>
      <button
        type="button"
        class="button main-action"
        disabled={!ready}
        aria-disabled={!next}
        onClick={() => next?.()}
      >
        Next step
        <Icon name="next" />
      </button>
    </div>
  );
}

interface WidgetControlsProps {
  readonly playback?: WidgetPlayback;
  /** The widget's own tools, which come before Reset. */
  readonly children?: ComponentChildren;
  readonly reset: () => void;
  /** Returns the URL fragment that restores the widget's state. Without it, there is no Share button. */
  readonly link?: () => string | null;
}

/** The control row of every widget. Its order and styles match the simulation player's row. */
export function WidgetControls({ playback, children, reset, link }: WidgetControlsProps): VNode {
  const [ready, setReady] = useState(false);
  useEffect(() => {
    adoptStyles(shareStyles);
    setReady(true);
  }, []);
  return (
    <div class="controls with-tools widget-controls">
      {playback && <PlaybackButtons ready={ready} {...playback} />}
      <div class="player-tools" role="group" aria-label="Simulation tools">
        {children}
        <button type="button" class="tool" disabled={!ready} onClick={reset}>
          Reset
        </button>
        {link && <ShareButton ready={ready} link={link} confirmation="Link copied" />}
      </div>
    </div>
  );
}
