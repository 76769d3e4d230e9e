import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { connectActionLinks } from '../simulation/page/action-links.ts';
import { scrollToPlayer } from '../simulation/page/scroll-to-player.ts';

/** Connects the article's action links to a widget, and highlights the link that was last applied. */
export function useActionLinks(
  root: RefObject<HTMLElement>,
  { state, isAtRest }: { readonly state: object; readonly isAtRest: boolean },
  onAction: (action: string) => void,
): void {
  const buttons = useRef<readonly HTMLElement[]>([]);
  /** The last action link that was clicked, and the state that it produced. */
  const lastAction = useRef<{ readonly action?: string | undefined; resultingState?: object }>({});
  const latestOnAction = useRef(onAction);
  latestOnAction.current = onAction;
  useEffect(() => {
    const links = connectActionLinks(root.current?.dataset['widget'] ?? '', ({ dataset }) => {
      lastAction.current = { action: dataset['do'] };
      latestOnAction.current(dataset['do'] ?? '');
      if (root.current) scrollToPlayer(root.current);
    });
    buttons.current = links.buttons;
    links.signalReady();
    return links.disconnect;
  }, [root]);
  useEffect(() => {
    const { action, resultingState } = (lastAction.current = {
      resultingState: state,
      ...lastAction.current,
    });
    for (const { classList, dataset } of buttons.current) {
      const isDone = resultingState === state && dataset['do'] === action;
      classList.toggle('done', isDone);
      classList.toggle('restart', !isDone && !isAtRest);
    }
  }, [state, isAtRest]);
}
