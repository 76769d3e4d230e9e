import { isSlashShortcutEnabled } from './SearchShortcut.ts';

/** Button labels for a failed search load. `old` means that the site has since been redeployed. */
const LOAD_FAILURE_LABELS = {
  old: 'Search failed to load. Reload the page',
  offline: 'Search needs an internet connection',
} as const;

async function diagnoseLoadFailure(indexUrl: URL): Promise<keyof typeof LOAD_FAILURE_LABELS> {
  const response = await fetch(indexUrl, { method: 'HEAD', cache: 'no-store' }).catch(() => null);
  return response?.ok ? 'old' : 'offline';
}

async function open(button: HTMLButtonElement): Promise<void> {
  if (button.dataset['failed'] === 'old') {
    location.reload();
    return;
  }
  const label = button.querySelector('span') ?? button;
  const indexUrl = new URL(button.dataset['index'] ?? '', document.baseURI);
  try {
    const { openSearch } = await import('./SearchDialog.ts');
    label.textContent = 'Search';
    delete button.dataset['failed'];
    openSearch(indexUrl);
  } catch {
    const reason = await diagnoseLoadFailure(indexUrl);
    label.textContent = LOAD_FAILURE_LABELS[reason];
    // This attribute also reveals the label on narrow screens, where it is normally hidden.
    button.dataset['failed'] = reason;
  }
}

/** True if the key press belongs to a focused field or dialog. */
function isTyping(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('input, select, textarea, dialog') !== null;
}

/** Opens the search when the button is clicked or the / key is pressed. */
export function initSearchButton(button: HTMLButtonElement): void {
  button.addEventListener('click', () => void open(button));
  document.addEventListener('keydown', (event) => {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (event.key !== '/' || hasModifier || event.defaultPrevented || isTyping(event.target))
      return;
    if (!isSlashShortcutEnabled()) return;
    event.preventDefault();
    void open(button);
  });
}
