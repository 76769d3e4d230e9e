/** The URL fragment that fills the troubleshooting page's field: `#events=1135,1177` or `#q=split+brain`. */
export function formatLookupUrlFragment(text: string): string {
  const typed = text.trim();
  if (typed === '') return '';
  if (/^\d+(?:[\s,]+\d+)*$/.test(typed)) return `#events=${typed.replaceAll(/\D+/g, ',')}`;
  return `#${new URLSearchParams({ q: typed }).toString()}`;
}

/** The text that a URL fragment puts into the field, or undefined if the fragment is not a lookup. */
export function parseLookupUrlFragment(fragment: string): string | undefined {
  const values = new URLSearchParams(fragment.slice(1));
  const events = values.get('events') ?? '';
  return /^[\d,]+$/.test(events) ? events.replaceAll(',', ' ') : (values.get('q') ?? undefined);
}
