import { useLayoutEffect, useRef } from 'preact/hooks';
import {
  $article,
  $sheet,
  REPLAY_MS,
  actionButtonsOf,
  controlOf,
  registerFigure,
  stateBefore,
  type Figure,
  type Transition,
} from '../../article/index.ts';
import { inputAt } from './figure-input.ts';
import type { PlaybackCommands } from './PlaybackRow.tsx';
import { finishProgress } from './use-progress.ts';

interface WidgetFigure extends Pick<Figure, 'save' | 'finish'> {
  /** Receives the state of the `StateLink` that the reader has scrolled to. */
  readonly show: (state: string | null, transition: Transition) => void;
  /** True if only the text decides the state, so that the figure's own controls never take it over. */
  readonly isLedByText?: boolean;
  /** Receives the state of the `StateLink` that the reader has selected. Defaults to `show`. */
  readonly act?: (state: string) => void;
  /** Shows the start of a replay of `state`. Without `act`, it defaults to the state before the link's paragraph. */
  readonly rewind?: (state: string) => void;
  /** The run on display, or null at rest. A selected link stays highlighted until this changes. */
  readonly run?: unknown;
  /** Is paused when the reader closes the widget’s sheet. */
  readonly playback?: PlaybackCommands;
}

/** Registers a widget. A link whose state is already on display replays the change that led to it. */
function connectWidget(
  id: string,
  widget: () => WidgetFigure,
  onSelect: (state: string) => void,
): () => void {
  let shown: string | null = null;
  let replay = 0;
  /** Ends the pause at the start of a replay. */
  let resume: (() => void) | undefined;
  const cancelReplay = (): void => {
    window.clearTimeout(replay);
    resume = undefined;
  };
  const show: Figure['show'] = (state, transition) => {
    cancelReplay();
    shown = state as string | null;
    widget().show(shown, transition);
  };
  const unregister = registerFigure(id, {
    show,
    inputAt: (...input) => (widget().isLedByText ? undefined : inputAt(...input)),
    save: () => widget().save?.(),
    finish() {
      const wasPaused = resume !== undefined;
      resume?.();
      return (widget().finish?.() ?? finishProgress()) || wasPaused;
    },
    act(button) {
      const state = button.dataset['do'] ?? '';
      const { act, rewind } = widget();
      const select = (): void => {
        cancelReplay();
        onSelect(state);
        if (act) act(state);
        else show(state, 'cut');
      };
      if ((act && !rewind) || state !== shown) return select();
      cancelReplay();
      if (rewind) rewind(state);
      else widget().show(stateBefore(button) as string | null, 'cut');
      resume = select;
      replay = window.setTimeout(select, REPLAY_MS);
    },
  });
  // A replay must not overwrite a change that the reader makes in the meantime.
  const unsubscribe = $article.listen((state, previous) => {
    if (previous && controlOf(state, id) !== controlOf(previous, id)) cancelReplay();
  });
  return () => {
    cancelReplay();
    unsubscribe();
    unregister();
  };
}

/** Lets the article's text control a widget. `id` is its `data-widget` and the ID of its `<figure>`. */
export function useFigure(id: string, figure: WidgetFigure): void {
  const latest = useRef(figure);
  latest.current = figure;
  /** The state of the link that was selected since the run last changed. */
  const selected = useRef<string | null>(null);
  useLayoutEffect(
    () =>
      connectWidget(
        id,
        () => latest.current,
        (state) => (selected.current = state),
      ),
    [id],
  );
  useLayoutEffect(
    () =>
      $sheet.listen((opened) => {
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
