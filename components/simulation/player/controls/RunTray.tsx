import type { VNode } from 'preact';
import type { DetailLevel } from '#presentation';
import { PlaybackRow } from '../../../shared/controls/PlaybackRow.tsx';
import { Popover } from '../../../shared/controls/Popover.tsx';
import { RunMessage } from '../panel/RunMessage.tsx';
import type { NarrationProps } from '../panel/narration-props.ts';
import { useVisibleEpisode } from '../panel/visible-story.ts';
import { MomentList } from '../timeline/KeyMoments.tsx';
import { BreakButton } from './RowButtons.tsx';
import { playbackCommandsFor } from './playback-commands.ts';

interface RunTrayProps extends NarrationProps {
  readonly detail: DetailLevel;
  readonly close: () => void;
}

/** Tells a run in the tray's space below a pinned player: its key moments, and then its ending. */
export function RunTray(props: RunTrayProps): VNode {
  const { simulation, view, mode, menu, close } = props;
  const episode = useVisibleEpisode(props);
  const bar =
    mode === 'stepping' ? (
      <PlaybackRow ready playback={playbackCommandsFor(simulation)} />
    ) : (
      <BreakButton menu={menu} ready />
    );
  return (
    <Popover
      name="Your run"
      class="tray run-tray"
      anchor=".pinned-controls"
      bar={bar}
      close={close}
    >
      {mode === 'playing' ? (
        <MomentList view={{ ...view, episode }} />
      ) : (
        // A pinned player has room for only one run.
        <RunMessage {...props} comparison={undefined} />
      )}
    </Popover>
  );
}
