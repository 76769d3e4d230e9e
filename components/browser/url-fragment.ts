// The only module that reads the URL fragment and listens for changes to it.

/** Returns the fragment with its `#`, or an empty string if the URL has none. */
export const urlFragment = (): string => location.hash;

/** Calls `listener` whenever the reader goes to another fragment. Returns a cleanup function. */
export function onFragmentChange(listener: () => void): () => void {
  window.addEventListener('hashchange', listener);
  return () => window.removeEventListener('hashchange', listener);
}

/** Like {@link onFragmentChange}, but also calls `listener` now. */
export function followFragment(listener: () => void): () => void {
  listener();
  return onFragmentChange(listener);
}

/**
 * Replaces or removes the fragment without scrolling, adding a history entry or calling the
 * listeners. Returns the page's new URL.
 */
export function replaceUrlFragment(fragment: string): string {
  history.replaceState(history.state, '', location.pathname + location.search + fragment);
  return location.href;
}

/** Adds a history entry with the fragment, without scrolling or calling the listeners. */
export function pushUrlFragment(fragment: string): void {
  history.pushState(history.state, '', location.pathname + location.search + fragment);
}
