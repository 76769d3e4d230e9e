import { isEventId, type LogEvidenceKey } from '#log-analyzer';
import { copyText } from '../../browser/clipboard.ts';

/**
 * Makes a link copy its URL, because following it would replace the reader's logs with their event
 * IDs. Returns a function that sets the IDs.
 */
export function connectEventIdLink(
  link: HTMLAnchorElement,
): (evidence: readonly LogEvidenceKey[]) => void {
  const copy = async (event: Event): Promise<void> => {
    event.preventDefault();
    const isCopied = await copyText(link.href);
    link.textContent = isCopied ? 'Link copied' : `Copy this link manually: ${link.href}`;
  };
  link.addEventListener('click', (event) => void copy(event));
  return (evidence) => {
    const eventIds = evidence.filter(isEventId);
    link.href = `#events=${eventIds.join(',')}`;
    link.hidden = eventIds.length === 0;
    link.textContent = 'Copy a link to these event IDs';
  };
}
