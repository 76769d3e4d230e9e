import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { MAX_LINK_LENGTH } from '#presentation';
import { setAndCopyUrl } from './CopyLink.tsx';

/** The display time of the confirmation. Other notices stay until the reader's next action. */
const CONFIRMATION_MS = 3_000;

interface Notice {
  readonly text: string;
  /** A link for the reader to copy manually. */
  readonly href?: string;
}

const COPIED: Notice = { text: 'Link copied. It opens the simulation at this point.' };

/** Copies a link if it can be opened, and returns the message that reports the result. */
async function share(href: string | null): Promise<Notice> {
  if (href === null)
    return {
      text: 'You cannot share this run because you changed a parameter. Shared links do not include parameter changes.',
    };
  if (href.length > MAX_LINK_LENGTH)
    return {
      text: `This simulation has too many actions to share. The link would be ${href.length.toLocaleString('en-GB')} characters long, and the limit is ${MAX_LINK_LENGTH.toLocaleString('en-GB')}. Select Reset, and then try again with fewer actions.`,
    };
  if (await setAndCopyUrl(href)) return COPIED;
  return { text: 'The link could not be copied automatically. Copy it from here:', href };
}

/** True for input outside the notice. A key counts only if it is the focused control's shortcut. */
function mayChangeRun(event: Event): boolean {
  const target = event.target as Element;
  return event instanceof KeyboardEvent
    ? event.key.toUpperCase() === target.getAttribute('aria-keyshortcuts')
    : !target.closest('.share-notice');
}

interface ShareButtonProps {
  readonly ready: boolean;
  /** Returns the link to the playback position, or null if the reader has changed a parameter. */
  readonly link: () => string | null;
  /** Replaces the default message for a link that has been copied. */
  readonly confirmation?: string;
}

/** Copies a link to the playback position, and reports the result above the controls. */
export function ShareButton({ ready, link, confirmation }: ShareButtonProps): VNode {
  const [notice, setNotice] = useState<Notice | null>(null);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => {
    setNotice(null);
    button.current?.focus();
  };
  useEffect(() => {
    if (notice !== COPIED) return undefined;
    const timer = setTimeout(() => setNotice(null), CONFIRMATION_MS);
    return () => clearTimeout(timer);
  }, [notice]);
  // The notice and its link are out of date once the run changes.
  useEffect(() => {
    if (!notice) return undefined;
    const listeners = new AbortController();
    const dismiss = (event: Event): void => {
      if (mayChangeRun(event)) setNotice(null);
    };
    // A drag can end without a click.
    for (const type of ['click', 'input', 'pointerup', 'keydown'])
      document.addEventListener(type, dismiss, { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, [notice]);
  return (
    <>
      <button
        ref={button}
        type="button"
        class="tool"
        disabled={!ready}
        onClick={() => void share(link()).then(setNotice)}
      >
        Share
      </button>
      <div class="share-notice" aria-live="polite">
        {notice && (
          <p>
            {(notice === COPIED && confirmation) || notice.text}
            {notice.href && (
              <a class="moment-link" href={notice.href}>
                Link to this point in the simulation
              </a>
            )}
            {notice !== COPIED && (
              <button type="button" class="small" onClick={close}>
                Close
              </button>
            )}
          </p>
        )}
      </div>
    </>
  );
}
