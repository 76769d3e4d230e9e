export const selectedCell = (): HTMLElement | null =>
  document.querySelector('.result-link[aria-current="true"]');

/** Scrolls the selected result out from under its explanation, which is pinned below the tables. */
export function revealSelectedResult(): void {
  const panel = document.querySelector<HTMLElement>('.selected-result:not(:empty)');
  const cell = selectedCell();
  if (!panel || !cell) return;
  const { bottom, height } = cell.getBoundingClientRect();
  const overlap = bottom + height / 2 - panel.getBoundingClientRect().top;
  if (overlap > 0) scrollBy({ top: overlap });
}
