import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { RefObject } from 'preact';

/** Focuses the Play button when the clicked or focused element is removed or hidden. Returns the player's root ref. */
export function useFocusRecovery(): RefObject<HTMLElement> {
  const root = useRef<HTMLElement>(null);
  const lastClicked = useRef<Element | null>(null);
  useEffect(() => {
    const rememberClick = ({ target }: Event): void => {
      lastClicked.current = target as Element;
    };
    const { current } = root;
    current?.addEventListener('click', rememberClick, { capture: true });
    return () => current?.removeEventListener('click', rememberClick, { capture: true });
  }, []);
  // This is read before the update, because playback can remove a button without a click.
  const focused = root.current?.contains(document.activeElement) ? document.activeElement : null;
  useLayoutEffect(() => {
    const wasRemoved = [lastClicked.current, focused].some(
      (element) => element?.isConnected === false,
    );
    if (focused?.closest('[hidden]') || (wasRemoved && document.activeElement === document.body))
      root.current?.querySelector<HTMLElement>('.playback .play')?.focus({ preventScroll: true });
    if (wasRemoved) lastClicked.current = null;
  });
  return root;
}
