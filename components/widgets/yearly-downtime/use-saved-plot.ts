import { useEffect, useRef } from 'preact/hooks';
import { readFromHistory, saveInHistory } from '../../browser/history-state.ts';
import { parseDowntimePlotLink, type DowntimePlotLinkState } from './share-link.ts';

/** Browsers limit how often a page may update its history, and a held arrow key would exceed that. */
const SAVE_DELAY_MS = 400;

/**
 * Keeps `link`, the plot's state in share link format, in the page's history entry and restores it
 * when the reader returns. Returns a function that saves immediately, for use before a navigation.
 */
export function useSavedPlot(
  link: string,
  open: (state: DowntimePlotLinkState) => void,
): () => void {
  const previous = useRef(link);
  const restore = useRef(open);
  useEffect(() => {
    const savedLink = readFromHistory('years');
    const saved = typeof savedLink === 'string' && parseDowntimePlotLink(savedLink);
    if (saved) restore.current(saved);
  }, []);
  useEffect(() => {
    if (link === previous.current) return undefined;
    previous.current = link;
    const timer = setTimeout(() => saveInHistory('years', link), SAVE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [link]);
  return () => saveInHistory('years', link);
}
