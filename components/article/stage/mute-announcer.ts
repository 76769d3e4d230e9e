/** Long enough for a browser to report a change to a screen reader, in milliseconds. */
const REFRESH_MS = 200;

/** Turns a figure's announcements off or on. */
export function muteAnnouncer(figure: Element | null | undefined, isMuted: boolean): void {
  const announcer = figure?.querySelector('[role="status"]');
  if (!announcer) return;
  const wasMuted = announcer.ariaLive === 'off';
  announcer.ariaLive = isMuted ? 'off' : 'polite';
  // Orca keeps the value that it first read, until the element leaves the accessibility tree.
  // A focused control must stay in that tree.
  if (isMuted || !wasMuted || figure?.matches(':focus-within')) return;
  announcer.ariaHidden = 'true';
  setTimeout(() => (announcer.ariaHidden = null), REFRESH_MS);
}
