import type { Locator } from '@playwright/test';

/** Lists the ways in which a player's message is not whole within its panel, or its buttons overlap. */
export function messageProblemsOf(panel: Element): string[] {
  const bottomOf = (element: Element | null): number =>
    element?.getBoundingClientRect().bottom ?? 0;
  // A button that has taken the place of the timeline's labels must end above the controls.
  const limitOf = (line: Element): number =>
    line.matches('[data-without~="button-column"] .panel-actions')
      ? (panel.querySelector('.playback')?.getBoundingClientRect().top ?? 0)
      : bottomOf(line.parentElement);
  const cut = [...panel.querySelectorAll('.panel-text > *, .panel-actions')].filter(
    (line) => bottomOf(line) > limitOf(line) + 1,
  );
  const buttons = [...panel.querySelectorAll('.panel-message button:not(.popover *)')];
  const overlapping = buttons.filter((button, index) =>
    buttons.slice(0, index).some((other) => {
      const [a, b] = [button.getBoundingClientRect(), other.getBoundingClientRect()];
      const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      return across > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    }),
  );
  return [
    ...overlapping.map(({ textContent }) => `overlaps another button: ${textContent}`),
    ...cut.map(({ textContent }) => `cut off: ${textContent}`),
    ...(panel.matches('[data-without~="fixed-height"]')
      ? [`grown: ${(panel as HTMLElement).innerText}`]
      : []),
  ];
}

export const panelProblemsOf = (player: Locator): Promise<readonly string[]> =>
  player.locator('.player-panel').evaluate(messageProblemsOf);
