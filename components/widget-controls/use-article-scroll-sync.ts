import { useEffect, useRef } from 'preact/hooks';

/**
 * The page dispatches this event on the link that the reader has scrolled to, or on the widget
 * itself if the reader has not reached the first link.
 */
const SHOW_STATE_EVENT = 'show-state';

/**
 * Makes a widget follow the article text. `show` receives the `data-do` text of the link that the
 * reader has scrolled to, or null for the initial state. `id` is the ID of the widget's figure.
 */
export function useArticleScrollSync(id: string, show: (state: string | null) => void): void {
  const latestShow = useRef(show);
  latestShow.current = show;
  useEffect(() => {
    const linkSelector = `[data-names-state="${CSS.escape(id)}"]`;
    const onShowState = ({ target }: Event): void => {
      if (!(target instanceof HTMLElement)) return;
      if (target.matches(linkSelector)) latestShow.current(target.dataset['do'] ?? null);
      else if (target.id === id || target.dataset['widget'] === id) latestShow.current(null);
    };
    const current = document.querySelector<HTMLElement>(`${linkSelector}[data-current]`);
    if (current) latestShow.current(current.dataset['do'] ?? null);
    document.addEventListener(SHOW_STATE_EVENT, onShowState, { capture: true });
    return () => document.removeEventListener(SHOW_STATE_EVENT, onShowState, { capture: true });
  }, [id]);
}
