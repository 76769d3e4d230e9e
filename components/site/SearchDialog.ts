import { describeSearchResponse, prepareSearchIndex, search, fallbackSuggestions } from '#search';
import type { PreparedSearchIndex, SearchResult, SearchIndex } from '#search';
import { adoptStyles } from '../adopt-styles.ts';
import styles from './SearchDialog.css?inline';
import { isSlashShortcutEnabled, setSlashShortcutEnabled } from './SearchShortcut.ts';

/** Stops the result count from being announced on every keystroke. */
const ANNOUNCE_DELAY_MS = 300;

type ElementFields<Name extends keyof HTMLElementTagNameMap> = Partial<HTMLElementTagNameMap[Name]>;

function element<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  properties: ElementFields<Name>,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Name] {
  const created = Object.assign(document.createElement(name), properties);
  created.append(...children);
  return created;
}

const field = element('input', { type: 'search', autocomplete: 'off', spellcheck: false });
field.setAttribute('enterkeyhint', 'search');
const close = element('button', { type: 'button' }, 'Close');
const status = element('p', { role: 'status' });
const list = element('ol', {});
const slash = element('input', { type: 'checkbox', checked: isSlashShortcutEnabled() });
const dialog = element(
  'dialog',
  { className: 'search-dialog', ariaLabel: 'Search' },
  element(
    'div',
    { className: 'search-field' },
    element(
      'label',
      {},
      element('span', {}, 'Search articles, symptoms, event IDs and the glossary'),
      field,
    ),
    close,
  ),
  status,
  list,
  element('label', { className: 'search-slash' }, slash, ' Open search with the / key'),
);
dialog.setAttribute('closedby', 'any');

let root = new URL(document.baseURI);
let library: PreparedSearchIndex | undefined;
let announceTimer = 0;

/** Opens the dialog and fetches the index on first use. The index is in the site's root. */
export function openSearch(index: URL): void {
  root = new URL('.', index);
  if (!dialog.isConnected) {
    adoptStyles(styles);
    document.body.append(dialog);
  }
  dialog.showModal();
  field.focus();
  field.select();
  if (!library) void load(index);
}

async function load(index: URL): Promise<void> {
  try {
    const answer = await fetch(index);
    if (!answer.ok) throw new Error(`status ${answer.status}`);
    library = prepareSearchIndex((await answer.json()) as SearchIndex);
    show();
  } catch {
    status.textContent =
      'The search index could not be loaded. Check your connection, then open search again.';
  }
}

function show(): void {
  if (!library) return;
  const answer = search(library, field.value);
  const hasNoResults = answer.count === 0 && field.value.trim() !== '';
  list.replaceChildren(
    ...(hasNoResults ? fallbackSuggestions(library) : answer.results).map(resultItem),
  );
  list.scrollTop = 0;
  window.clearTimeout(announceTimer);
  announceTimer = window.setTimeout(() => {
    status.textContent =
      field.value.trim() === '' ? '' : describeSearchResponse(answer, field.value);
  }, ANNOUNCE_DELAY_MS);
}

function resultItem({ address, heading, page, excerpt }: SearchResult): HTMLElement {
  const pieces = excerpt.map(({ text, marked }) => (marked ? element('mark', {}, text) : text));
  return element(
    'li',
    { dir: 'auto' },
    element(
      'a',
      { href: new URL(address, root).href },
      element('strong', {}, heading),
      ...(page === '' ? [] : [' ', element('small', {}, page)]),
      ' ',
      element('span', {}, ...pieces),
    ),
  );
}

/** The arrow keys move between the field and the results. Enter opens the first result. */
function onKey(event: KeyboardEvent): void {
  // An input method editor (IME) uses these keys to choose and confirm characters.
  if (event.isComposing) return;
  const stops = [field, ...list.querySelectorAll('a')];
  const at = stops.findIndex((stop) => stop === document.activeElement);
  if (event.key === 'Escape') dialog.close();
  else if (event.key === 'Enter' && document.activeElement === field) stops[1]?.click();
  else if (event.key === 'ArrowDown' && at >= 0) stops[Math.min(at + 1, stops.length - 1)]?.focus();
  else if (event.key === 'ArrowUp' && at > 0) stops[at - 1]?.focus();
  else return;
  event.preventDefault();
}

field.addEventListener('input', show);
close.addEventListener('click', () => dialog.close());
slash.addEventListener('change', () => setSlashShortcutEnabled(slash.checked));
dialog.addEventListener('keydown', onKey);
// Close the dialog when a result is clicked. Otherwise it would cover a result on the current page.
list.addEventListener('click', (event) => {
  if (!event.ctrlKey && !event.metaKey && !event.shiftKey) dialog.close();
});
