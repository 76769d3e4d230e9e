const STORAGE_KEY = 'pull-the-plug:slash';

/**
 * True if the / key opens the search. Readers who use voice control or have a tremor must be able
 * to turn off single-key shortcuts (WCAG 2.1.4).
 */
export function isSlashShortcutEnabled(): boolean {
  try {
    return localStorage.getItem(STORAGE_KEY) !== 'off';
  } catch {
    return true;
  }
}

/** Saves the preference, if local storage is available. */
export function setSlashShortcutEnabled(on: boolean): void {
  try {
    if (on) localStorage.removeItem(STORAGE_KEY);
    else localStorage.setItem(STORAGE_KEY, 'off');
  } catch {
    // Without storage, the shortcut stays enabled.
  }
}
