import type { VNode } from 'preact';
import { endingOf, type Episode } from '#stores';
import { PlaybackRow } from '../../../shared/controls/PlaybackRow.tsx';
import type { NarrationProps } from '../panel/narration-props.ts';
import { visibleCaptionOf } from '../panel/visible-story.ts';
import { BreakButton } from './BreakButton.tsx';
import { playbackCommandsFor, useAnimationCommands } from './playback-commands.ts';

interface PinnedControlsProps extends NarrationProps {
  readonly ready: boolean;
  /** The Play button's handler before the first action, if the diagram has no traffic to pause. */
  readonly playAtRest?: (() => void) | undefined;
}

/** Counts key moments, because playback gives each about the same time. */
const progressOf = ({ moments, until }: Episode, cursor: number): number =>
  cursor >= until ? 1 : moments.filter(({ at }) => at <= cursor).length / (moments.length + 1);

/** Replaces the panel while a player is pinned above its text. Only the reader's own run has a caption. */
export function PinnedControls(props: PinnedControlsProps): VNode {
  const { simulation, view, mode, menu, ready, playAtRest } = props;
  const { episode, cursor, notice } = view;
  const animation = useAnimationCommands(simulation, ready);
  const isReadersRun = mode !== 'idle' && mode !== 'following';
  const caption = isReadersRun && (notice || (endingOf(view)?.headline ?? visibleCaptionOf(props)));
  return (
    <div class="pinned-controls" data-mode={mode}>
      <PlaybackRow
        ready={ready}
        playback={episode || playAtRest ? playbackCommandsFor(simulation, playAtRest) : animation}
        hasSteps={false}
      />
      {isReadersRun && episode && mode !== 'ending' && (
        <>
          <progress aria-label="Progress of the run" value={progressOf(episode, cursor)} />
          <button type="button" class="tool" onClick={simulation.skipToEnding}>
            Skip
          </button>
        </>
      )}
      <BreakButton {...{ menu, ready }} />
      {caption && <p class="pinned-caption">{caption}</p>}
    </div>
  );
}
