import type { Frame } from '#presentation';
import { isAtEnding, type SimulationView } from '#stores';

/** Returns the frame to draw. When playback stops, nothing is left in mid-air to contradict the text. */
export function displayedFrameOf(view: SimulationView, isPlaying: boolean): Frame {
  const { frame } = view;
  const { mail, groupMove, copy } = frame;
  if (isAtEnding(view))
    return {
      ...frame,
      groupMove: null,
      mail: mail && { ...mail, delivery: null },
      copy: copy && { ...copy, logShipping: { ...copy.logShipping, transit: null } },
    };
  return !isPlaying && groupMove?.progress === 0
    ? { ...frame, groupMove: { ...groupMove, progress: 1 } }
    : frame;
}
