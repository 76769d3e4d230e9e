import type { ComponentChildren, VNode } from 'preact';
import { announceRunStart } from '../../article/index.ts';
import { Icon } from './Icon.tsx';

/** The state and commands of anything that plays in steps. A null command disables its button. */
export interface PlaybackCommands {
  readonly isPlaying: boolean;
  readonly play: () => void;
  readonly pause: () => void;
  readonly previous: (() => void) | null;
  readonly next: (() => void) | null;
  /** True if Play would start the run again. */
  readonly isOver?: boolean;
  /** True if there is no run, and Play and Pause switch the diagram's animation. */
  readonly isIdle?: boolean;
}

interface PlaybackRowProps {
  readonly playback: PlaybackCommands;
  readonly ready: boolean;
  /** The unit that the previous and next buttons move by. */
  readonly stepName?: string;
  /** False to leave out the previous and next buttons. */
  readonly hasSteps?: boolean;
  /** Content after the buttons, such as a timeline. */
  readonly children?: ComponentChildren;
}

const PLAY_LABELS = { play: 'Play', pause: 'Pause', replay: 'Replay' } as const;

/** The playback row of every figure. Play comes first, so that it stays in place when a run starts. */
export function PlaybackRow(props: PlaybackRowProps): VNode {
  const { playback, ready, stepName = 'step', hasSteps = true, children } = props;
  const { isPlaying, isOver, isIdle = false, play, pause } = playback;
  const startIcon = isOver ? 'replay' : 'play';
  const icon = isPlaying ? 'pause' : startIcon;
  const playLabel = `${PLAY_LABELS[icon]}${isIdle ? ' animation' : ''}`;
  const start = (button: HTMLElement, command: (() => void) | null): void => {
    if (command && !isIdle) announceRunStart(button);
    command?.();
  };
  const stepButton = (direction: 'previous' | 'next', label: string): VNode => (
    <button
      type="button"
      class="round-button"
      aria-label={label}
      title={label}
      disabled={!ready}
      // Unlike `disabled`, this attribute lets the button keep the focus.
      aria-disabled={!playback[direction]}
      onClick={({ currentTarget }) => start(currentTarget, playback[direction])}
    >
      <Icon name={direction} />
    </button>
  );
  return (
    <div class="playback" role="group" aria-label="Playback">
      <button
        type="button"
        class="round-button play"
        title={playLabel}
        data-idle={isIdle}
        disabled={!ready}
        onClick={({ currentTarget }) => (isPlaying ? pause() : start(currentTarget, play))}
      >
        <Icon name={icon} />
        <span class="visually-hidden">{playLabel}</span>
      </button>
      {hasSteps && (
        <>
          {stepButton('previous', `Previous ${stepName}`)}
          {stepButton('next', `Next ${stepName}`)}
          {children}
        </>
      )}
    </div>
  );
}
