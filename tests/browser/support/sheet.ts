import type { Locator, Page } from '@playwright/test';
import { nextFrame } from './scrolling.ts';
import { expect } from './test.ts';

export const sheetOf = (page: Page): Locator => page.locator('[data-full-screen]');
export const backButtonOf = (page: Page): Locator =>
  page.getByRole('button', { name: 'Back to the text' });
/** The first inline action of an article, which is far from its player. */
export const distantActionOf = (page: Page): Locator => page.locator('.scene-text .do').first();

/** Centres an element, and returns its distance from the top of the viewport. */
export async function centre(element: Locator): Promise<number> {
  const top = await element.evaluate((node) => {
    node.scrollIntoView({ block: 'center' });
    return node.isConnected ? node.getBoundingClientRect().top : null;
  });
  // Hydration can replace a link with a button after the locator has found it.
  return top ?? centre(element);
}

/** Closes the sheet, if one is open. The page returns to its place once more in the next frame. */
export async function leaveSheet(page: Page): Promise<void> {
  if ((await sheetOf(page).count()) === 0) return;
  await page.goBack();
  await expect(sheetOf(page)).toHaveCount(0);
  await nextFrame(page);
}

export async function expectBackAt(control: Locator, top: number): Promise<void> {
  await expect(sheetOf(control.page())).toHaveCount(0);
  await expect(control).toBeFocused();
  await expect
    .poll(async () => Math.abs(((await control.boundingBox())?.y ?? 0) - top))
    .toBeLessThan(1.5);
  // Closing restores the position again in the next frame, which would undo the test's next scroll.
  await nextFrame(control.page());
}

/** Expects a control to be covered by neither the site's header nor the open figure. */
export async function expectAboveSheet(control: Locator): Promise<void> {
  const coveredHeight = (): Promise<number> =>
    control.evaluate((element) => {
      const { top, bottom } = element.getBoundingClientRect();
      const header = document.querySelector('.site-header')?.getBoundingClientRect();
      const sheet = document.querySelector('[data-full-screen]')?.getBoundingClientRect();
      return Math.max(-top, (header?.bottom ?? 0) - top, bottom - (sheet?.top ?? 0));
    });
  await expect.poll(coveredHeight, await control.innerText()).toBeLessThan(1);
}
