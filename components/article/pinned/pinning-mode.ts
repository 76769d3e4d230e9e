/**
 * Sets `data-pinning` on the root element while the window has room for a figure above its text. A
 * media query would switch layouts in the middle of a scroll, when a phone's toolbar collapses.
 * This function is inlined in the page, so it cannot use imports.
 * @param singleColumn the media query for a window without a stage
 */
export function followWindowSize(singleColumn: string): void {
  const MIN_WIDTH_REM = 22;
  const MIN_HEIGHT_REM = 38.5;
  const MAX_TOOLBARS_PX = 128;
  const root = document.documentElement;
  let lastWidth = 0;
  let lastHeight = 0;
  const update = (): void => {
    if (matchMedia('print').matches) return;
    if (!matchMedia(singleColumn).matches) {
      lastWidth = 0;
      return root.removeAttribute('data-pinning');
    }
    const rem = Number.parseFloat(getComputedStyle(root).fontSize);
    const width = root.clientWidth / rem;
    const height = root.clientHeight / rem;
    const mayBeToolbars = Math.abs(height - lastHeight) * rem <= MAX_TOOLBARS_PX;
    const mayBeKeyboard = document.activeElement?.matches(':read-write');
    if (width === lastWidth && (mayBeToolbars || mayBeKeyboard)) return;
    [lastWidth, lastHeight] = [width, height];
    root.style.setProperty('--half-window', `${height / 2}rem`);
    const hasRoom = width >= MIN_WIDTH_REM && height >= Math.max(MIN_HEIGHT_REM, width);
    root.toggleAttribute('data-pinning', hasRoom);
  };
  update();
  addEventListener('resize', update);
  // The header grows with the reader's text size, which has no event.
  const header = document.querySelector('.site-header');
  if (header) new ResizeObserver(() => requestAnimationFrame(update)).observe(header);
}
