import {
  describeSearchResponse,
  prepareSearchIndex,
  search,
  fallbackSuggestions,
  type PreparedSearchIndex,
  type SearchResult,
  type SearchIndex,
} from '#search';
import { adoptStyles } from '../../shared/styles/adopt-styles.ts';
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

const field = element('input', {
  className: 'form-control',
  type: 'search',
  autocomplete: 'off',
  spellcheck: false,
});
field.setAttribute('enterkeyhint', 'search');
const closeButton = element('button', { className: 'button', type: 'button' }, 'Close');
const status = element('p', { role: 'status' });
const list = element('ol', {});
const shortcutCheckbox = element('input', { type: 'checkbox', checked: isSlashShortcutEnabled() });
const dialog = element(
  'dialog',
  { className: 'search-dialog', ariaLabel: 'Search' },
  element(
    'div',
    { className: 'search-field' },
    element('label', {}, element('span', {}, 'Search this site'), field),
    closeButton,
  ),
  status,
  list,
  element('label', { className: 'search-slash' }, shortcutCheckbox, ' Open search with the / key'),
);
dialog.setAttribute('closedby', 'any');

let siteRoot = new URL(document.baseURI);
let searchIndex: PreparedSearchIndex | undefined;
let announceTimer = 0;
let isLoading = false;
/** True if the reader pressed Enter while the index was loading, and has not typed since. */
let isEnterPending = false;

/** Opens the dialog and fetches the index on first use. The index is in the site's root. */
export function openSearch(indexUrl: URL): void {
  siteRoot = new URL('.', indexUrl);
  if (!dialog.isConnected) {
    adoptStyles(styles);
    document.body.append(dialog);
  }
  dialog.showModal();
  field.focus();
  field.select();
  isEnterPending = false;
  if (!searchIndex && !isLoading) void loadIndex(indexUrl);
}

async function loadIndex(indexUrl: URL): Promise<void> {
  isLoading = true;
  status.textContent = import.meta.env.IS_DEV_SERVER
    ? 'Indexing the pages. In the preview, this can take a minute…'
    : 'Loading the search index…';
  try {
    const response = await fetch(indexUrl);
    if (!response.ok) throw new Error(`status ${response.status}`);
    searchIndex = prepareSearchIndex((await response.json()) as SearchIndex);
    status.textContent = '';
    showResults();
    if (isEnterPending && dialog.open) openFirstResult();
  } catch {
    status.textContent =
      'The search index could not be loaded. Check your connection, then open search again.';
  }
  isLoading = false;
}

function openFirstResult(): void {
  isEnterPending = !searchIndex;
  list.querySelector('a')?.click();
}

function showResults(): void {
  if (!searchIndex) return;
  const response = search(searchIndex, field.value);
  const hasNoResults = response.count === 0 && field.value.trim() !== '';
  list.replaceChildren(
    ...(hasNoResults ? fallbackSuggestions(searchIndex) : response.results).map(resultItem),
  );
  list.scrollTop = 0;
  window.clearTimeout(announceTimer);
  announceTimer = window.setTimeout(() => {
    status.textContent =
      field.value.trim() === '' ? '' : describeSearchResponse(response, field.value);
  }, ANNOUNCE_DELAY_MS);
}

function resultItem({ address, heading, page, question, excerpt }: SearchResult): HTMLElement {
  const pieces = excerpt.map(({ text, marked }) => (marked ? element('mark', {}, text) : text));
  return element(
    'li',
    { dir: 'auto' },
    element(
      'a',
      { href: new URL(address, siteRoot).href },
      element('strong', {}, heading),
      ...(page === '' ? [] : [' ', element('small', {}, page)]),
      ...(question === undefined ? [] : [' ', element('em', {}, `Answers: ${question}`)]),
      ' ',
      element('span', {}, ...pieces),
    ),
  );
}

/** The arrow keys move between the field and the results. Enter opens the first result. */
function onKey(event: KeyboardEvent): void {
  // An input method editor (IME) uses these keys to choose and confirm characters.
  if (event.isComposing) return;
  const focusTargets = [field, ...list.querySelectorAll('a')];
  const focusedIndex = focusTargets.findIndex((target) => target === document.activeElement);
  if (event.key === 'Escape') dialog.close();
  else if (event.key === 'Enter' && document.activeElement === field) openFirstResult();
  else if (event.key === 'ArrowDown' && focusedIndex >= 0)
    focusTargets[Math.min(focusedIndex + 1, focusTargets.length - 1)]?.focus();
  else if (event.key === 'ArrowUp' && focusedIndex > 0) focusTargets[focusedIndex - 1]?.focus();
  else return;
  event.preventDefault();
}

field.addEventListener('input', () => {
  isEnterPending = false;
  showResults();
});
closeButton.addEventListener('click', () => dialog.close());
shortcutCheckbox.addEventListener('change', () =>
  setSlashShortcutEnabled(shortcutCheckbox.checked),
);
dialog.addEventListener('keydown', onKey);
// Close the dialog when a result is clicked. Otherwise it would cover a result on the current page.
list.addEventListener('click', (event) => {
  if (!event.ctrlKey && !event.metaKey && !event.shiftKey) dialog.close();
});
