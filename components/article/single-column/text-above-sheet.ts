/** The space between the text and the sheet, in pixels. */
const GAP_PX = 12;

/**
 * Scrolls the page behind an open figure, so that the control that opened it is in view above it.
 * Without such a control in the text, it shows the text that precedes the figure.
 */
export function showTextAboveSheet(sheet: Element, figure: Element, control?: Element): void {
  const room = sheet.getBoundingClientRect().top;
  if (room < GAP_PX) return;
  // On a phone, there is room for a command but not for its row of buttons as well.
  const command = control?.closest('.code')?.querySelector('pre');
  const block = command ?? control?.closest('figure, p, li, td');
  if (!control?.isConnected || !block || figure.contains(control))
    return window.scrollBy(0, figure.getBoundingClientRect().top - room);
  const text = block.getBoundingClientRect();
  const line = control.getBoundingClientRect();
  const toStart = text.top - GAP_PX;
  const toEnd = text.bottom + GAP_PX - room;
  const toControl = line.top + (line.height - room) / 2;
  // A block that fits moves as little as possible. A longer one shows the lines around the control.
  const distance =
    toEnd <= toStart
      ? Math.min(Math.max(0, toEnd), toStart)
      : Math.min(Math.max(toControl, text.top), text.bottom - room);
  window.scrollBy(0, distance);
}
