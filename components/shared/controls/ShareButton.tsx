import type { ComponentChildren, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { MAX_LINK_LENGTH } from '#presentation';
import { copyText } from '../../browser/clipboard.ts';
import { $sheet } from '../../article/index.ts';
import { replaceUrlFragment } from '../../browser/url-fragment.ts';
import { TextToCopy } from './CopyButton.tsx';
import { Popover } from './Popover.tsx';

interface Notice {
  readonly text: string;
  /** A link for the reader to copy manually. */
  readonly url?: string;
}

/** Copies a link if it can be opened, and returns the message that reports the result. */
async function share(href: string | null, confirmation: string): Promise<Notice> {
  if (href === null)
    return {
      text: 'You cannot share this run because you changed a parameter. Shared links do not include parameter changes.',
    };
  if (href.length > MAX_LINK_LENGTH)
    return {
      text: `This simulation has too many actions to share. The link would be ${href.length.toLocaleString('en-GB')} characters long, and the limit is ${MAX_LINK_LENGTH.toLocaleString('en-GB')}. Select Reset, and then try again with fewer actions.`,
    };
  // Closing a sheet goes back in the history, which must not change the fragment.
  const url = $sheet.get() ? new URL(href, location.href).href : replaceUrlFragment(href);
  if (await copyText(url)) return { text: confirmation };
  return { text: 'The link could not be copied automatically. Copy it from here:', url };
}

interface ShareButtonProps {
  readonly ready: boolean;
  /** Returns the link to the playback position, or null if the reader has changed a parameter. */
  readonly link: () => string | null;
  /** Replaces the default message for a link that has been copied. */
  readonly confirmation?: string;
  /** Other ways to share the figure. */
  readonly children?: ComponentChildren;
}

/** Copies a link to the figure's current state, and opens a panel with the result. */
export function ShareButton(props: ShareButtonProps): VNode {
  const { ready, link, confirmation = 'Link copied', children } = props;
  const [notice, setNotice] = useState<Notice | null>(null);
  const close = (): void => setNotice(null);
  const open = (): void => void share(link(), confirmation).then(setNotice);
  return (
    <>
      <button
        type="button"
        class="tool"
        data-opens="share"
        aria-haspopup="dialog"
        aria-expanded={notice !== null}
        disabled={!ready}
        onClick={notice ? close : open}
      >
        Share
      </button>
      {notice && (
        <Popover name="Share" anchor="[data-opens=share]" close={close}>
          <p role="alert">{notice.text}</p>
          {notice.url && <TextToCopy text={notice.url} />}
          {children}
        </Popover>
      )}
    </>
  );
}
