import { readFromHistory, saveInHistory } from '../../browser/history-state.ts';
import { urlFragment } from '../../browser/url-fragment.ts';

function savePlace({ target, defaultPrevented }: Event): void {
  const link = (target as Element).closest('a');
  const isLeavingAnchor = link?.pathname === location.pathname && link.href !== location.href;
  if (isLeavingAnchor && !defaultPrevented && urlFragment())
    saveInHistory('scrollY', window.scrollY);
}

/**
 * On Back within a page, Chromium can jump to the URL's anchor instead of the place where the reader
 * followed a link. Call this on arriving at any fragment.
 */
export function returnToPlaceOnBack(): void {
  document.addEventListener('click', savePlace);
  const top = readFromHistory('scrollY');
  if (typeof top !== 'number') return;
  saveInHistory('scrollY', undefined);
  window.scrollTo({ top });
}
