import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import {
  figureRootOf,
  giveControlToReader,
  runFromUrlFragment,
  showLinkedFigure,
} from '../../article/index.ts';
import { followFragment } from '../../browser/url-fragment.ts';

/**
 * Opens the share link `#<id>=…` of the widget whose `data-widget` is `id`, on load and whenever the
 * URL changes. Returns a message to display if `parse` rejects the link.
 */
export function useShareLink<State>(
  id: string,
  parse: (text: string) => State | null,
  open: (state: State) => void,
): VNode | null {
  const [isInvalid, setInvalid] = useState(false);
  const latest = useRef({ parse, open });
  latest.current = { parse, open };
  useEffect(() => {
    const openLinkFromUrl = (): void => {
      const text = runFromUrlFragment(id);
      if (text === undefined) return;
      const state = latest.current.parse(text);
      setInvalid(state === null);
      if (state !== null) latest.current.open(state);
      giveControlToReader(id);
      const widget = figureRootOf(id);
      if (widget) showLinkedFigure(widget);
    };
    return followFragment(openLinkFromUrl);
  }, [id]);
  if (!isInvalid) return null;
  return (
    <p class="notice" role="alert">
      The link that you opened is incomplete or invalid, so it was ignored. Check that you copied
      the whole link.
    </p>
  );
}
