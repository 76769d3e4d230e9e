import { useLayoutEffect, useRef } from 'preact/hooks';
import { actionButtonsOf } from '../article/action-links.ts';
import type { Figure } from '../article/article-store.ts';
import { $fullScreen } from '../article/full-screen.ts';
import { registerFigure } from '../article/register-figure.ts';
import type { PlaybackCommands } from './PlaybackRow.tsx';

interface WidgetFigure {
  /** Receives the state of the `StateLink` that the reader has scrolled to. */
  readonly show: Figure['show'];
  /** Receives the state of the `StateLink` that the reader has selected. Defaults to `show`. */
  readonly act?: (state: string) => void;
  /** The run on display, or null at rest. A selected link stays highlighted until this changes. */
  readonly run?: unknown;
  /** Is paused when the reader closes the full-screen widget. */
  readonly playback?: PlaybackCommands;
}

/** Lets the article's text control a widget. `id` is its `data-widget` and the ID of its `<figure>`. */
export function useFigure(id: string, figure: WidgetFigure): void {
  const latest = useRef(figure);
  latest.current = figure;
  /** The state of the link that was selected since the run last changed. */
  const selected = useRef<string | null>(null);
  useLayoutEffect(
    () =>
      registerFigure(id, {
        show: (state, transition) => latest.current.show(state, transition),
        act({ dataset: { do: state = '' } }) {
          const { act, show } = latest.current;
          selected.current = state;
          if (act) act(state);
          else show(state, 'cut');
        },
      }),
    [id],
  );
  useLayoutEffect(
    () =>
      $fullScreen.listen((opened) => {
        const { playback } = latest.current;
        if (!opened && playback?.isPlaying) playback.pause();
      }),
    [],
  );
  const { run = null } = figure;
  useLayoutEffect(() => {
    for (const { classList, dataset } of actionButtonsOf(id)) {
      const isDone = classList.toggle('done', dataset['do'] === selected.current);
      classList.toggle('restart', !isDone && run !== null);
    }
    selected.current = null;
  }, [id, run]);
}
