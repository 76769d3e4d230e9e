// The labels and the headline do not mention a layer that the author has hidden. "Why?" still does.
import { useMemo } from 'preact/hooks';
import { layersOfEvent, type DiagramLayer } from '#presentation';
import type { Episode } from '#stores';
import type { NarrationProps } from './narration-props.ts';

const isVisible = (layers: readonly DiagramLayer[], hidden: readonly string[]): boolean =>
  !layers.some((layer) => hidden.includes(layer));

export function useVisibleEpisode({
  view: { episode },
  hiddenLayers = [],
}: NarrationProps): Episode | null {
  // The list is new in every frame, and a new episode would lay out the timeline again.
  const hidden = hiddenLayers.join();
  return useMemo(
    () =>
      episode && {
        ...episode,
        moments: episode.moments.filter(({ layers }) => isVisible(layers, hidden.split(','))),
      },
    [episode, hidden],
  );
}

/** Returns the current caption or, if it is about a hidden layer, the last key moment that is not. */
export function visibleCaptionOf({ view, mode, hiddenLayers = [] }: NarrationProps): string {
  const { narratedRun, frame, episode, cursor } = view;
  const caption = frame.narratedEvent?.text ?? '';
  const event = frame.narratedEvent && narratedRun.execution.occurrences[frame.narratedEvent.id];
  if (
    !event ||
    mode === 'stepping' ||
    isVisible(layersOfEvent(narratedRun.plan, event), hiddenLayers)
  )
    return caption;
  const moment = episode?.moments.findLast(
    ({ at, layers }) => at <= cursor && isVisible(layers, hiddenLayers),
  );
  return moment?.headline ?? caption;
}
