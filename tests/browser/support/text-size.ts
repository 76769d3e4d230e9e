import type { Page } from '@playwright/test';

/** Changes the size of all text, as a browser setting does, and waits for the page to adapt. */
export const setTextSize = (page: Page, size: string): Promise<void> =>
  page.evaluate(async (value) => {
    document.documentElement.style.setProperty('font-size', value);
    // The timeline is measured after a layout. The panel fits itself a frame later, and can resize it again.
    for (let pass = 0; pass < 2; pass += 1) {
      await new Promise<void>((resolve) =>
        new ResizeObserver((_, observer) => resolve(observer.disconnect())).observe(document.body),
      );
      await new Promise(requestAnimationFrame);
    }
  }, size);
