import { readFromHistory, saveInHistory } from '../../browser/history-state.ts';

const HISTORY_KEY = 'failure:compare';

function showFailure(fault: string): void {
  const explorer = document.querySelector('.failure-explorer');
  const list = explorer?.querySelector('select');
  if (!explorer || !list) return;
  list.value = fault;
  for (const radio of explorer.querySelectorAll('input')) radio.checked = radio.value === fault;
  for (const { dataset } of explorer.querySelectorAll<HTMLElement>('.failure-panel'))
    dataset['selected'] = String(dataset['failure'] === fault);
}

export function selectFailure(fault: string): void {
  showFailure(fault);
  saveInHistory(HISTORY_KEY, fault);
}

export const hasSavedFailure = (): boolean => typeof readFromHistory(HISTORY_KEY) === 'string';

/** Shows the pictures of the failure that the reader selects, also after a return to the page. */
export function initFailureExplorer(): void {
  const explorer = document.querySelector<HTMLElement>('.failure-explorer');
  const list = explorer?.querySelector('select');
  const panels = explorer?.querySelector('.failure-panels');
  const status = explorer?.querySelector('[role="status"]');
  if (!explorer || !list || !panels || !status) return;

  explorer.addEventListener('change', ({ target }) => {
    selectFailure((target as HTMLInputElement | HTMLSelectElement).value);
    status.textContent = panels.querySelector('[data-selected="true"] header p')?.textContent ?? '';
  });
  // A link within the page starts a history entry that has no selection yet.
  panels.addEventListener('click', () => saveInHistory(HISTORY_KEY, list.value));
  for (const cell of explorer.querySelectorAll('td'))
    cell.addEventListener('click', () => cell.parentElement?.querySelector('label')?.click());
  new ResizeObserver(() => {
    explorer.style.setProperty('--pictures-height', `${panels.clientHeight}px`);
  }).observe(panels);

  const saved = readFromHistory(HISTORY_KEY);
  if (typeof saved === 'string') showFailure(saved);
}
